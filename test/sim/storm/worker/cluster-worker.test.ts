/** Tests the lifecycle of a cluster's worker: it joins, is moved, is told to stop, or fails. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { serveThrift } from "../../../../src/network/rpc/index.ts";
import { StormLabError } from "../../../../src/platform/base/index.ts";
import { Supervisor, type SupervisorWorkerHeartbeat } from "../../../../src/platform/wire/thrift/index.ts";
import type { SimulatedProcess } from "../../../../src/runtime/simulated/index.ts";
import { savingFile } from "../../../../src/storm/cluster-state/index.ts";
import { TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import type { ResultsFileContent } from "../../../../src/storm/worker/results-file.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";
import { bolt } from "../../../kit/scripted-components.ts";
import { topologyId, WorkerFixture } from "./worker-fixture.ts";

/** The time that the bolt takes for each tuple. All tuples of a test take a second and a half. */
const countMs = 10;

/** Tasks: __acker 1, count 2 and 3, say 4. */
class Counting {
  readonly record = new ListRecord();
  readonly counted: string[] = [];
  readonly closed: string[] = [];
  /** The value that the bolt throws. */
  poison: unknown = null;
  /** A value to publish instead of the count. */
  published: Map<string, number> | null = null;
  readonly fixture: WorkerFixture;

  constructor(items = 300, conf = {}) {
    const sentences = Array.from({ length: items }, (_, index) => [`sentence ${index}`]);
    const life = { "topology.message.timeout.secs": 3, "topology.max.spout.pending": 20 };
    this.fixture = new WorkerFixture({ conf: { ...life, ...conf } }, (process) =>
      this.#buildTopology(process, sentences),
    );
  }

  get allAcked(): boolean {
    return new Set(this.record.acks).size === 300;
  }

  #buildTopology(process: SimulatedProcess, sentences: readonly (readonly string[])[]) {
    const builder = new TopologyBuilder();
    builder.setSpout("say", listSpout(sentences, this.record));
    builder
      .setBolt(
        "count",
        bolt({
          execute: async (tuple, out) => {
            if (this.poison !== null) throw this.poison;
            await new Promise<void>((resolve) => process.runtime.timers.after(countMs, resolve));
            if (process.alive) this.counted.push(`${process.host.name} ${tuple.getValue(0)}`);
            out.ack(tuple);
          },
          prepare: (_collector, context) => context.publish("counted", () => this.published ?? this.counted.length),
          cleanup: () => void this.closed.push(process.host.name),
        }),
        2,
      )
      .shuffleGrouping("say");
    return builder.createTopology();
  }
}

const here = [
  [1, 1, "s1", 6700],
  [4, 4, "s1", 6700],
] as const;
const together = [...here, [2, 3, "s1", 6700] as const];
const apart = [...here, [2, 2, "s2", 6700], [3, 3, "s2", 6701]] as const;

describe("a worker of a cluster", () => {
  it("waits for the other workers, then runs its share of the topology to the last ack", async () => {
    const { fixture, record, counted } = new Counting();
    await fixture.begin(apart);
    await fixture.start(1, 6700);
    await fixture.until(() => fixture.hasLogged("Waiting for the other workers to start"), "it waits");
    await fixture.start(2, 6700);
    await fixture.world.run({ forMs: 3000 });
    assert.deepEqual(record.emits, [], "one is still missing");
    await fixture.start(2, 6701);
    await fixture.until(() => new Set(record.acks).size === 300, "every sentence is acked");
    assert.ok(counted.length >= 300 && counted.every((each) => each.startsWith("node2 ")));
    assert.deepEqual(record.fails, []);
  });

  it("starts without a peer worker that never appears, and logs that it cannot be reached", async () => {
    const { fixture, record } = new Counting();
    await fixture.begin([...here, [2, 2, "s2", 6700], [3, 3, "s3", 6700]]);
    await fixture.start(1, 6700);
    await fixture.start(2, 6700);
    await fixture.until(() => fixture.hasLogged("cannot be reached"), "it gives up waiting", 30_000);
    await fixture.until(() => record.emits.length > 0, "it begins");
  });

  it("sends to a task's new location, and loses no tracked tuple of a worker that died", async () => {
    const counting = new Counting();
    const { fixture, counted } = counting;
    await fixture.begin(apart);
    const dies = await fixture.start(2, 6700);
    await fixture.start(2, 6701);
    const stays = await fixture.start(1, 6700);
    await fixture.until(() => counted.length > 30, "it counts");
    fixture.world.kill(dies.process.pid);
    await fixture.nimbus.assign(topologyId, [...here, [2, 2, "s3", 6700], [3, 3, "s2", 6701]]);
    await fixture.start(3, 6700);
    await fixture.until(() => counting.allAcked, "every sentence is acked");
    assert.ok(counted.some((each) => each.startsWith("node3 ")));
    assert.equal(stays.outcome, null, "its own executors are the same: it goes on");
  });

  it("keeps running while ZooKeeper is down", async () => {
    const counting = new Counting();
    const { fixture, counted } = counting;
    await fixture.begin(together);
    const worker = await fixture.start(1, 6700);
    await fixture.until(() => counted.length > 10, "it counts");
    fixture.zk.kill("zk1");
    await fixture.until(() => counting.allAcked, "every sentence is acked");
    await fixture.world.run({ forMs: 20_000 });
    assert.equal(worker.outcome, null);
  });

  for (const [what, placed] of [
    ["its executors have changed", [...here, [2, 2, "s1", 6700], [3, 3, "s2", 6700]] as const],
    ["its slot has gone", [[1, 4, "s2", 6700]] as const],
  ] as const) {
    it(`shuts down gracefully when ${what}`, async () => {
      const { fixture, counted, closed } = new Counting();
      await fixture.begin(together);
      const worker = await fixture.start(1, 6700);
      await fixture.until(() => counted.length > 10, "it counts");
      await fixture.nimbus.assign(topologyId, placed);
      await fixture.until(() => worker.outcome !== null, "it ends", 5000);
      assert.equal(worker.outcome, "ended");
      assert.ok(fixture.hasLogged("Found conflicting assignments. We shouldn't be alive!"));
      assert.deepEqual(closed, ["node1", "node1"]);
    });
  }

  it("stops emitting when its topology is killed, and exits on its removal without a supervisor", async () => {
    const { fixture, counted, record, closed } = new Counting();
    await fixture.begin(together);
    const worker = await fixture.start(1, 6700);
    await fixture.until(() => counted.length > 10, "it counts");
    await fixture.nimbus.setStatus(topologyId, "KILLED");
    await fixture.world.run({ forMs: 500 });
    const emits = record.emits.length;
    await fixture.world.run({ forMs: 4000 });
    assert.equal(record.emits.length, emits, "its spouts emit no more");
    assert.equal(new Set(record.acks).size, new Set(record.emits).size, "what was under way has come to its end");
    assert.equal(worker.outcome, null, "the wait of the kill is not over");
    await fixture.nimbus.remove(topologyId);
    await fixture.until(() => worker.outcome !== null, "it ends", 5000);
    assert.equal(worker.outcome, "ended");
    assert.deepEqual(closed, ["node1", "node1"]);
  });

  it("emits nothing while its topology is inactive, and follows activate and deactivate", async () => {
    const { fixture, record } = new Counting();
    await fixture.begin(together, "INACTIVE");
    await fixture.start(1, 6700);
    await fixture.world.run({ forMs: 5000 });
    assert.deepEqual(record.emits, []);
    await fixture.nimbus.setStatus(topologyId, "ACTIVE");
    await fixture.until(() => record.acks.length > 10, "it runs");
    await fixture.nimbus.setStatus(topologyId, "INACTIVE");
    await fixture.world.run({ forMs: 500 });
    const emits = record.emits.length;
    await fixture.world.run({ forMs: 1000 });
    assert.equal(record.emits.length, emits);
    await fixture.nimbus.setStatus(topologyId, "ACTIVE");
    await fixture.until(() => record.emits.length > emits, "it runs again");
  });

  it("exits when a component throws, and reports the error with host and port to ZooKeeper", async () => {
    const counting = new Counting();
    const { fixture, counted } = counting;
    await fixture.begin(together);
    const worker = await fixture.start(1, 6700);
    await fixture.until(() => counted.length > 10, "it counts");
    counting.poison = new TypeError("no such word");
    await fixture.until(() => worker.outcome !== null, "it ends", 5000);
    assert.ok(worker.outcome instanceof StormLabError && worker.outcome.code === "SL-COMPONENT-FAILED");
    const [error] = await fixture.finish(fixture.nimbus.state.listErrors(topologyId, "count"));
    assert.match(error?.error ?? "", /^TypeError: no such word\n.*\(in the author's words\)$/s);
    assert.deepEqual([error?.host, error?.port], [fixture.world.host("node1").address, 6700]);
  });

  it("reports a port conflict and an uncaught error to ZooKeeper", async () => {
    const { fixture, counted } = new Counting();
    await fixture.begin(together);
    const first = await fixture.start(1, 6700);
    await fixture.until(() => counted.length > 0, "it counts");
    const second = await fixture.start(1, 6700);
    await fixture.until(() => second.outcome !== null, "it ends");
    const readErrors = async () =>
      (await fixture.finish(fixture.nimbus.state.listErrors(topologyId, "__system"))).map((one) => one.error);
    assert.match((await readErrors()).join(), /^port 6700 .* by the holder of 0\.0\.0\.0:6700: /);
    first.running.handleUncaught(new ReferenceError("dictionary is not defined"));
    await fixture.until(() => first.outcome !== null, "it ends, too");
    assert.ok((await readErrors()).some((text) => text.startsWith("ReferenceError: dictionary is not defined")));
  });

  it("sends heartbeats to a file and to its supervisor, and to nimbus while the supervisor is down", async () => {
    const { fixture } = new Counting();
    await fixture.begin(together);
    const received: SupervisorWorkerHeartbeat[] = [];
    const supervisor = fixture.world.start({ host: "node1", name: "supervisor" });
    await fixture.finish(
      serveThrift({
        runtime: supervisor.runtime,
        port: 6628,
        service: Supervisor,
        handlers: {
          sendSupervisorWorkerHeartbeat: ({ heartbeat }) => {
            received.push(heartbeat);
            return null;
          },
        },
      }),
    );
    const worker = await fixture.start(1, 6700);
    const executors = [
      [1, 1],
      [2, 3],
      [4, 4],
    ].map(([task_start, task_end]) => ({ task_start, task_end }));
    await fixture.until(
      () => received.some((heartbeat) => heartbeat.executors.length === 3),
      "a heartbeat with its executors",
    );
    assert.deepEqual(received.at(-1)?.executors, executors);
    assert.equal(received.at(-1)?.storm_id, topologyId);
    await fixture.world.run({ forMs: 100 });
    const before = await fixture.readHeartbeat(worker);
    assert.deepEqual(before?.executors, executors);
    assert.equal(before?.port, 6700);
    await fixture.world.run({ forMs: 3000 });
    const after = await fixture.readHeartbeat(worker);
    assert.ok((after?.time_secs ?? 0) >= (before?.time_secs ?? 0) + 2);
    assert.equal(fixture.nimbus.heartbeats.length, 0);
    fixture.world.kill(supervisor.pid);
    await fixture.until(() => fixture.nimbus.heartbeats.length > 2, "nimbus hears it");
    assert.deepEqual(fixture.nimbus.heartbeats.at(-1)?.executors, executors);
  });

  it("exits with SL-WORKER-UNWANTED when its worker folder is removed", async () => {
    const { fixture, counted } = new Counting();
    await fixture.begin(together);
    const worker = await fixture.start(1, 6700);
    await fixture.until(() => counted.length > 10, "it counts");
    await fixture.finish(worker.process.runtime.fs.remove(fixture.paths.worker(worker.workerId)));
    await fixture.until(() => worker.outcome !== null, "it ends", 5000);
    assert.ok(worker.outcome instanceof StormLabError && worker.outcome.code === "SL-WORKER-UNWANTED");
  });

  it("reports executor statistics to ZooKeeper, and removes them on graceful shutdown", async () => {
    const { fixture, record } = new Counting();
    await fixture.begin(together);
    const worker = await fixture.start(1, 6700);
    await fixture.until(() => new Set(record.acks).size === 300, "every sentence is acked");
    await fixture.world.run({ forMs: 4000 });
    const heartbeat = await fixture.finish(fixture.nimbus.state.getWorkerHeartbeat(topologyId, "s1", 6700));
    const findStats = (first: number) =>
      heartbeat?.executor_stats.find(([{ task_start }]) => task_start === first)?.[1];
    assert.equal(findStats(4)?.emitted.get(":all-time")?.get("default"), 300);
    assert.equal(findStats(4)?.specific.spout?.acked.get("600")?.get("default"), 300);
    assert.deepEqual(findStats(2)?.specific.bolt?.executed.get("86400"), [
      [{ componentId: "say", streamId: "default" }, 300],
    ]);
    assert.ok(findStats(1) !== undefined, "the acker is there");
    assert.ok((heartbeat?.uptime_secs ?? 0) >= 2);
    await fixture.finish(worker.running.stop());
    assert.equal(worker.outcome, "ended");
    assert.equal(await fixture.finish(fixture.nimbus.state.getWorkerHeartbeat(topologyId, "s1", 6700)), null);
  });

  it("gets its assignment from its supervisor while ZooKeeper is down, and runs when it is back", async () => {
    const { fixture, record } = new Counting();
    await fixture.begin(together);
    const assignment = await fixture.finish(fixture.nimbus.state.getAssignment(topologyId));
    fixture.zk.kill("zk1");
    const supervisor = fixture.world.start({ host: "node1", name: "supervisor" });
    const handlers = { getLocalAssignmentForStorm: () => assignment, sendSupervisorWorkerHeartbeat: () => null };
    await fixture.finish(serveThrift({ runtime: supervisor.runtime, port: 6628, service: Supervisor, handlers }));
    const worker = await fixture.start(1, 6700);
    await fixture.world.run({ forMs: 3000 });
    assert.equal((await fixture.readHeartbeat(worker))?.executors.length, 3);
    assert.deepEqual(record.emits, [], "nobody has told whether the topology is active");
    fixture.zk.start("zk1");
    await fixture.until(() => record.acks.length > 10, "it runs");
    assert.equal(worker.outcome, null);
  });

  it("writes what its components publish, when it has changed and at the end", async () => {
    const { fixture, record } = new Counting();
    await fixture.begin(together);
    const worker = await fixture.start(1, 6700);
    const { fs } = worker.process.runtime;
    const path = `${fixture.paths.artifacts(topologyId, 6700)}/results.json`;
    const read = async () =>
      JSON.parse(Buffer.from(await fixture.finish(fs.readFile(path))).toString()) as ResultsFileContent;
    await fixture.until(() => record.acks.length > 10, "it counts");
    await fixture.world.run({ forMs: 6000 });
    const before = await read();
    assert.deepEqual([before.v, before.quiet, before.sent, before.received], [1, true, 0, 0]);
    assert.equal(before.pid, worker.process.runtime.processes.pid);
    assert.equal(before.report.results.counted?.length, 2, "one value a task");
    const { modifiedMs } = (await fixture.finish(fs.stat(path))) ?? {};
    await fixture.world.run({ forMs: 10_000 });
    assert.equal((await fixture.finish(fs.stat(path)))?.modifiedMs, modifiedMs, "nothing has changed");
    await fixture.finish(worker.running.stop());
    assert.deepEqual(await read(), before);
    const bolts = before.report.tasks.filter(({ componentId }) => componentId === "count");
    assert.equal(
      bolts.reduce((sum, { executed }) => sum + executed, 0),
      record.emits.length,
    );
  });

  it("takes longer than the shutdown timeout to save large results, and tells its supervisor", async () => {
    const counting = new Counting();
    const { fixture } = counting;
    counting.published = new Map(Array.from({ length: 10_001 }, (_, key) => [`${key}`, key]));
    await fixture.begin(together);
    const { running, process, workerId } = await fixture.start(1, 6700);
    await fixture.until(() => counting.allAcked, "it has counted");
    await fixture.world.run({ forMs: 2500 });
    const savingPath = `${fixture.paths.worker(workerId)}/${savingFile}`;
    const readSaving = async () =>
      Buffer.from(await fixture.finish(process.runtime.fs.readFile(savingPath))).toString();
    fixture.world.setDisk("node1", { writeMs: { min: 800, max: 800 } });
    const stopped = running.stop();
    await fixture.world.run({ forMs: 1000 });
    assert.equal(await readSaving(), "");
    await fixture.finish(stopped);
    assert.equal(counting.closed.length, 2);
    assert.equal(Math.round(Number(await readSaving()) / 800), 3, "the time of three writes");
    const path = `${fixture.paths.artifacts(topologyId, 6700)}/results-all.json`;
    assert.notEqual(await fixture.finish(process.runtime.fs.stat(path)), null);
  });

  it("stops within the shutdown timeout while ZooKeeper is down", async () => {
    const { fixture, counted } = new Counting();
    await fixture.begin(together);
    const worker = await fixture.start(1, 6700);
    await fixture.until(() => counted.length > 10, "it counts");
    fixture.zk.kill("zk1");
    await fixture.world.run({ forMs: 100 });
    const stoppedMs = fixture.world.nowMs;
    await fixture.finish(worker.running.stop());
    assert.ok(fixture.world.nowMs - stoppedMs <= 1100, "supervisor.worker.shutdown.sleep.secs");
  });
});
