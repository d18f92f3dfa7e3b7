import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { TaskStatus } from "../../../../src/teaching/topology-check/java/messages.ts";
import { chooseNextStep, type IdleRun } from "../../../../src/teaching/topology-check/java/next-step.ts";
import { listOutside } from "../../../../src/teaching/topology-check/java/outside-calls.ts";

const task: TaskStatus = {
  ...{ id: 1, isSpout: false, isInternal: false, pending: 0, held: 0 },
  ...{ hasThreads: false, hasTicks: false, isClosed: false, isBlocked: false },
};

function choose(spout: Partial<TaskStatus>, bolt: Partial<TaskStatus>, run: Partial<IdleRun> = {}) {
  return chooseNextStep({
    tasks: [
      { ...task, isSpout: true, ...spout },
      { ...task, ...bolt },
    ],
    ...{ hasFaults: true, hasSteadySpouts: true, silentMs: 500, idleMs: 500, messageTimeoutMs: 30_000 },
    ...{ sent: [], hasExpiredHeld: false, ...run },
  });
}

describe("a run whose Java workers are idle", () => {
  it("is complete when nothing is pending", () => assert.equal(choose({}, {}), "complete"));

  it("waits longer for a spout that may emit again", () => {
    for (const spout of [{ hasPaused: true }, { hasThreads: true }, { awaitsReplay: true, isLimited: true }]) {
      assert.equal(choose(spout, {}), "wait");
      assert.equal(choose(spout, {}, { silentMs: 2000 }), "complete");
    }
    assert.equal(choose({}, {}, { hasSteadySpouts: false }), "wait");
  });

  it("lets a tuple time out at once that nobody can ack any more", () => {
    assert.equal(choose({ pending: 1 }, {}), "expire");
    assert.equal(choose({ pending: 1 }, { pending: 1 }), "expire");
  });

  it("gives a bolt with threads or ticks the whole timeout of its topology", () => {
    for (const bolt of [{ hasThreads: true }, { hasTicks: true }]) {
      const after = (silentMs: number) => choose({ pending: 1 }, { pending: 1, ...bolt }, { silentMs, sent: ["tick"] });
      assert.deepEqual([after(29_999), after(30_000)], ["wait", "expire"]);
    }
  });

  it("sends a tick before it ends", () => {
    assert.equal(choose({}, { hasTicks: true }), "tick");
    assert.equal(choose({}, { hasTicks: true }, { sent: ["tick"] }), "complete");
  });

  it("replays nothing that times out without a fault", () => {
    const after = (...sent: IdleRun["sent"]) => choose({ pending: 1 }, { pending: 1 }, { hasFaults: false, sent });
    assert.deepEqual([after(), after("stop"), after("stop", "expire")], ["stop", "expire", "unfinished"]);
  });

  it("releases delayed tuples only after their timeout", () => {
    assert.equal(choose({ pending: 1 }, { held: 1 }), "expire");
    assert.equal(choose({ pending: 1 }, { held: 2 }, { hasExpiredHeld: true }), "release");
  });
});

describe("what a Java program reaches outside", () => {
  const list = (own: string[], libraries: string[] = [], conf = {}) =>
    listOutside({ own: new Set(own), libraries: new Set(libraries) }, conf);

  it("has databases, sockets, processes and written files", () => {
    const calls = {
      "java/sql/DriverManager.getConnection:(Ljava/lang/String;)Ljava/sql/Connection;": "java.sql",
      "redis/clients/jedis/Jedis.<init>:(Ljava/lang/String;I)V": "Redis",
      "org/apache/storm/kafka/spout/KafkaSpout.<init>:(Lorg/apache/storm/kafka/spout/KafkaSpoutConfig;)V": "Kafka",
      "java/net/Socket.<init>:(Ljava/lang/String;I)V": "java.net",
      "org/apache/storm/task/ShellBolt.<init>:([Ljava/lang/String;)V": "child processes",
      "java/io/PrintWriter.<init>:(Ljava/lang/String;)V": "file writes",
    };
    for (const [call, name] of Object.entries(calls)) assert.deepEqual(list([call]), [name]);
  });

  it("has no file that is only read, and no writer in memory", () => {
    const calls = ["FileReader.<init>:(Ljava/lang/String;)V", "PrintWriter.<init>:(Ljava/io/Writer;)V"];
    assert.deepEqual(list(calls.map((call) => `java/io/${call}`)), []);
  });

  it("has a library's sockets, but not its files", () => {
    const calls = ["java/net/Socket.<init>:()V", "java/io/FileOutputStream.<init>:(Ljava/io/File;)V"];
    assert.deepEqual(list([], calls), ["java.net"]);
  });

  it("has a store for states that only the conf names", () => {
    const conf = { "topology.state.provider": "org.apache.storm.redis.state.RedisKeyValueStateProvider" };
    assert.deepEqual(list([], [], conf), ["Redis"]);
  });
});
