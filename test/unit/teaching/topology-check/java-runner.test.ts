import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { TaskStatus } from "../../../../src/teaching/topology-check/java/messages.ts";
import { chooseNextStep, type IdleRun } from "../../../../src/teaching/topology-check/java/next-step.ts";
import {
  listOutside,
  reachesKafka,
  usesOnlyJedis,
} from "../../../../src/teaching/topology-check/java/outside-calls.ts";

const task: TaskStatus = {
  ...{ id: 1, component: "bolt", isSpout: false, isInternal: false, pending: 0, held: 0 },
  ...{ hasThreads: false, hasTicks: false, isClosed: false, isBlocked: false },
};

function choose(spout: Partial<TaskStatus>, bolt: Partial<TaskStatus>, run: Partial<IdleRun> = {}) {
  return chooseNextStep({
    tasks: [
      { ...task, isSpout: true, ...spout },
      { ...task, ...bolt },
    ],
    ...{ isDisturbed: true, isSlow: false, hasSteadySpouts: true, readsClock: true, flow: ["bolt"] },
    ...{ silentMs: 500, waitedMs: 500, idleMs: 500, messageTimeoutMs: 30_000 },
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

  it("does not wait for a spout that was polled without result, unless time can affect it", () => {
    const run = { readsClock: false, silentMs: 0 };
    assert.equal(choose({ isExhausted: true }, {}, run), "complete");
    assert.equal(choose({}, {}, run), "wait");
    assert.equal(choose({ isExhausted: true, hasThreads: true }, {}, run), "wait");
    assert.equal(choose({ isExhausted: true }, {}, { ...run, readsClock: true }), "wait");
  });

  it("immediately times out a tuple that can no longer be acked", () => {
    assert.equal(choose({ pending: 1 }, {}), "expire");
    assert.equal(choose({ pending: 1 }, { pending: 1 }), "expire");
  });

  it("gives a bolt with threads or ticks the whole timeout of its topology", () => {
    for (const bolt of [{ hasThreads: true }, { hasTicks: true }]) {
      const after = (waitedMs: number) => choose({ pending: 1 }, { pending: 1, ...bolt }, { waitedMs, sent: ["tick"] });
      assert.deepEqual([after(29_999), after(30_000)], ["wait", "expire"]);
    }
  });

  it("waits until a stateful bolt has its state", () => assert.equal(choose({}, { awaitsState: true }), "wait"));

  it("waits at most 30 s for a checkpoint, even if the message timeout is much longer", () => {
    const spout = { ...task, isSpout: true };
    const tasks = [
      { ...spout, pending: 1 },
      { ...spout, isInternal: true },
      { ...task, pending: 1 },
    ];
    const after = (waitedMs: number) => choose({}, {}, { tasks, waitedMs, messageTimeoutMs: 7_200_000 });
    assert.deepEqual([after(29_999), after(30_000)], ["wait", "expire"]);
  });

  it("sends a tick before it ends", () => {
    assert.equal(choose({}, { hasTicks: true }), "tick");
    assert.equal(choose({}, { hasTicks: true }, { sent: ["tick"] }), "complete");
  });

  it("does not replay tuples that time out when no fault was injected", () => {
    const after = (...sent: IdleRun["sent"]) => choose({ pending: 1 }, { pending: 1 }, { isDisturbed: false, sent });
    assert.deepEqual([after(), after("stop"), after("stop", "expire")], ["stop", "expire", "unfinished"]);
  });

  it("releases delayed tuples only after their timeout", () => {
    assert.equal(choose({ pending: 1 }, { held: 1 }), "expire");
    assert.equal(choose({ pending: 1 }, { held: 2 }, { hasExpiredHeld: true }), "release");
  });
});

describe("a Java run at a pause", () => {
  const isAtPause = true;

  it("is at rest at once, unless a replay is due", () => {
    assert.equal(choose({ isAtPause }, {}, { silentMs: 0, hasSteadySpouts: false }), "rest");
    assert.equal(choose({ isAtPause, awaitsReplay: true }, {}), "wait");
  });

  it("lets a lost tuple time out only if no bolt holds others", () => {
    assert.equal(choose({ isAtPause, pending: 1 }, {}), "expire");
    assert.equal(choose({ isAtPause, pending: 2 }, { pending: 1 }), "rest");
  });

  it("advances the watermark, but closes no window", () => {
    const after = (run: Partial<IdleRun>) => choose({ isAtPause, pending: 1 }, { pending: 1, inWindows: 1 }, run);
    assert.deepEqual([after({}), after({ sent: ["advance-watermarks"] })], ["advance-watermarks", "rest"]);
    assert.equal(after({ isSlow: true }), "advance-time");
  });

  it("waits for a thread that holds a tuple, but not for the whole timeout", () => {
    const after = (waitedMs: number) =>
      choose({ isAtPause, pending: 1 }, { pending: 1, hasThreads: true }, { waitedMs });
    assert.deepEqual([after(2999), after(3000)], ["wait", "rest"]);
  });
});

describe("a Java run with open windows", () => {
  const open = { pending: 1, inWindows: 1 };

  it("closes them before tuples time out, the upstream ones first", () => {
    const tasks = [
      { ...task, isSpout: true, pending: 2 },
      ...["a", "b"].map((component) => ({ ...task, ...open, component })),
    ];
    assert.equal(choose({}, {}, { tasks, flow: ["b", "a"] }), "close-windows b");
  });

  it("closes them only once for untracked tuples", () => {
    assert.equal(choose({}, { inWindows: 1 }), "close-windows bolt");
    assert.equal(choose({}, { inWindows: 1 }, { sent: ["close-windows bolt"] }), "complete");
  });

  it("sends a further tick after they have closed", () => {
    assert.equal(choose({}, { hasTicks: true }, { sent: ["tick", "close-windows bolt"] }), "tick");
  });

  it("advances time instead of closing them while more input is waiting", () => {
    for (const [spout, bolt] of [
      [{ isThrottled: true }, {}],
      [{}, { held: 1 }],
    ]) {
      const after = (...sent: IdleRun["sent"]) => choose({ pending: 1, ...spout }, { ...open, ...bolt }, { sent });
      assert.deepEqual([after(), after("advance-time")], ["advance-time", "expire"]);
    }
  });
});

describe("the external resources of a Java program", () => {
  const list = (own: string[], libraries: string[] = [], conf = {}) =>
    listOutside({ own: new Set(own), libraries: new Set(libraries) }, conf);

  it("include databases, sockets, processes and written files", () => {
    const calls = {
      "java/sql/DriverManager.getConnection:(Ljava/lang/String;)Ljava/sql/Connection;": "java.sql",
      "redis/clients/jedis/Jedis.<init>:(Ljava/lang/String;I)V": "Redis",
      "org/apache/storm/kafka/bolt/KafkaBolt.<init>:()V": "Kafka",
      "org/apache/kafka/clients/consumer/KafkaConsumer.<init>:(Ljava/util/Properties;)V": "Kafka",
      "kafka/javaapi/producer/Producer.<init>:(Lkafka/producer/ProducerConfig;)V": "Kafka",
      "java/net/Socket.<init>:(Ljava/lang/String;I)V": "java.net",
      "org/apache/storm/task/ShellBolt.<init>:([Ljava/lang/String;)V": "child processes",
      "java/io/PrintWriter.<init>:(Ljava/lang/String;)V": "file writes",
    };
    for (const [call, name] of Object.entries(calls)) assert.deepEqual(list([call]), [name]);
  });

  it("include a Kafka spout unless the agent replaces it", () => {
    const own = new Set(["storm/kafka/KafkaSpout.<init>:(Lstorm/kafka/SpoutConfig;)V"]);
    const calls = { own, libraries: new Set<string>() };
    const kafka = { brokers: "localhost:9092", topics: ["lines"], isolationLevel: "read_uncommitted" } as const;
    assert.equal(reachesKafka(calls, [{ kafka }, { kafka: null }]), false);
    assert.equal(reachesKafka(calls, [{ kafka }, { kafka: "unknown" }]), true);
    assert.equal(reachesKafka(calls, [{ kafka: null }]), true);
  });

  it("allow a private Redis only if all clients are Jedis for one server", () => {
    const jedis = "redis/clients/jedis/Jedis.<init>:()V";
    const judge = (own: string[], libraries: string[] = []) =>
      usesOnlyJedis({ own: new Set(own), libraries: new Set(libraries) });
    assert.deepEqual([judge([jedis]), judge([], [jedis]), judge([])], [true, true, false]);
    for (const other of ["redis/clients/jedis/JedisCluster.get:()V", "io/lettuce/core/RedisClient.create:()V"])
      assert.equal(judge([jedis, other]), false);
  });

  it("exclude files that are only read, and in-memory writers", () => {
    const calls = ["FileReader.<init>:(Ljava/lang/String;)V", "PrintWriter.<init>:(Ljava/io/Writer;)V"];
    assert.deepEqual(list(calls.map((call) => `java/io/${call}`)), []);
  });

  it("include a library's sockets, but not its files", () => {
    const calls = ["java/net/Socket.<init>:()V", "java/io/FileOutputStream.<init>:(Ljava/io/File;)V"];
    assert.deepEqual(list([], calls), ["java.net"]);
  });

  it("include a state store that is named only in the conf", () => {
    const conf = { "topology.state.provider": "org.apache.storm.redis.state.RedisKeyValueStateProvider" };
    assert.deepEqual(list([], [], conf), ["Redis"]);
  });
});
