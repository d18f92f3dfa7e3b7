/** Checks that a supervisor keeps its slots equal to the assignment, whatever dies, hangs or is away meanwhile. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { type DesiredWorker, ports, SupervisorFixture } from "./supervisor-fixture.ts";

const executors = [
  [1, 1],
  [2, 3],
] as const;

function describeDesired(wanted: ReadonlyMap<string, readonly DesiredWorker[]>): string[] {
  return [...wanted].flatMap(([id, slots]) => slots.map(({ host, port }) => `${id} on ${host}:${port}`)).sort();
}

function describeRunning(stage: SupervisorFixture): string[] {
  return stage
    .listWorkers()
    .map(({ process, port, topologyId }) => `${topologyId} on ${process.host.name}:${port}`)
    .sort();
}

async function waitUntilRunning(
  stage: SupervisorFixture,
  wanted: ReadonlyMap<string, readonly DesiredWorker[]>,
): Promise<void> {
  const expected = describeDesired(wanted).join();
  await stage.world
    .until(() => describeRunning(stage).join() === expected, {
      what: "the slots hold what is wanted",
      deadlineMs: 120_000,
    })
    .catch((error: unknown) => {
      throw new Error(
        `wanted: ${expected}\nruns: ${describeRunning(stage).join()}\n${stage.logs.slice(-30).join("\n")}`,
        {
          cause: error,
        },
      );
    });
}

async function begin(seed: number, hosts: readonly string[], zooKeepers = 1): Promise<SupervisorFixture> {
  const stage = new SupervisorFixture(seed, zooKeepers);
  await stage.zk.waitUntilHealthy();
  for (const host of hosts) stage.startSupervisor(host);
  const waitForSupervisors = async () => {
    while ((await stage.state.listSupervisorIds()).length < hosts.length)
      await new Promise<void>((resolve) => stage.world.at(stage.world.nowMs + 100, resolve));
  };
  await stage.finish(waitForSupervisors(), "the supervisors have registered");
  await stage.finish(stage.rememberSupervisors(), "their ids");
  return stage;
}

describe("a supervisor", () => {
  const wc = new Map([["wc-1-1", [{ host: "s1", port: 6700, executors }]]]);

  it("fetches code, launches a worker, reports it, and stops it when it is unassigned", async () => {
    const stage = await begin(1, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    await stage.world.until(() => stage.heartbeats.length > 0, { what: "nimbus hears of the worker" });
    const [beat] = stage.heartbeats.at(-1)?.worker_heartbeats ?? [];
    assert.equal(beat?.storm_id, "wc-1-1");
    assert.deepEqual(
      beat?.executors.map(({ task_start, task_end }) => [task_start, task_end]),
      executors.map((range) => [...range]),
    );
    await stage.finish(stage.unassign("wc-1-1"), "unassigned");
    await waitUntilRunning(stage, new Map());
  });

  it("gives a Java worker more time to shut down than other workers", async () => {
    for (const isJava of [false, true]) {
      const stage = await begin(1, ["s1"]);
      await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
      await stage.world.until(() => stage.heartbeats.length > 0, { what: "the worker runs" });
      const { fs, processes } = stage.listWorkers()[0]!.process.runtime;
      processes.onSignal("SIGTERM", () => {});
      const [id] = await stage.finish(fs.list("/storm-local/workers"), "its id");
      if (isJava) await stage.finish(fs.writeFile(`/storm-local/workers/${id}/storm.yaml`, Buffer.from("{}")), "Java");
      const sinceMs = stage.world.nowMs;
      await stage.finish(stage.unassign("wc-1-1"), "unassigned");
      await waitUntilRunning(stage, new Map());
      assert.equal(stage.world.nowMs - sinceMs >= 8000, isJava);
    }
  });

  it("downloads a topology's code once, however many of its slots want it at once", async () => {
    const stage = await begin(7, ["s1"]);
    const slots = ports.map((port, index) => ({
      host: "s1",
      port,
      executors: [[index + 1, index + 1]] as const,
    }));
    await stage.finish(stage.assign("wc-1-1", slots), "assigned");
    await waitUntilRunning(stage, new Map([["wc-1-1", slots]]));
    const countLogs = (fragment: string) => stage.logs.filter((line) => line.includes(fragment)).length;
    assert.deepEqual([countLogs("Downloading code"), countLogs("Could not download")], [1, 0]);
  });

  it("relaunches a worker that has died or has stopped sending heartbeats", async () => {
    const stage = await begin(2, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    const [first] = stage.listWorkers();
    const [node = ""] = await stage.finish(stage.state.listSupervisorIds(), "its id");
    const lastBeat = { storm_id: "wc-1-1", executor_stats: [], time_secs: 1, uptime_secs: 1 };
    await stage.finish(stage.state.setWorkerBeat("wc-1-1", node, 6700, lastBeat), "the worker has told of itself");
    stage.world.kill(first?.process.pid ?? 0);
    await stage.world.until(() => stage.listWorkers().some(({ process }) => process !== first?.process), {
      what: "another worker",
    });
    assert.equal(await stage.finish(stage.state.getWorkerBeat("wc-1-1", node, 6700), "what is left of it"), null);
    const [second] = stage.listWorkers();
    stage.world.pause(second?.process.pid ?? 0);
    await stage.world.until(() => second?.process.alive === false, { what: "the frozen one is killed" });
    await waitUntilRunning(stage, wc);
  });

  it("starts a topology without backoff in a slot where another one has failed repeatedly", async () => {
    const stage = await begin(12, ["s1"]);
    const slots = wc.get("wc-1-1") ?? [];
    await stage.finish(stage.assign("wc-1-1", slots), "assigned");
    for (let death = 0; death < 5; death++) {
      await waitUntilRunning(stage, wc);
      stage.world.kill(stage.listWorkers()[0]?.process.pid ?? 0);
    }
    await stage.finish(stage.unassign("wc-1-1"), "unassigned");
    await stage.finish(stage.assign("good-2-1", slots), "another one is assigned");
    const startMs = stage.world.nowMs;
    await waitUntilRunning(stage, new Map([["good-2-1", slots]]));
    assert.ok(stage.world.nowMs - startMs < 1000, `${stage.world.nowMs - startMs} ms`);
  });

  it("honours topology.worker.timeout.secs for a silent worker, also across its own restart", async () => {
    const stage = await begin(9, ["s1"]);
    stage.topologyConf = { "topology.worker.timeout.secs": 300 };
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    await stage.world.until(() => stage.heartbeats.length > 0, { what: "the worker has beaten" });
    const [worker] = stage.listWorkers();
    stage.world.pause(worker?.process.pid ?? 0);
    await stage.world.run({ forMs: 120_000 });
    stage.world.kill(stage.getSupervisor("s1").pid);
    stage.startSupervisor("s1");
    await stage.world.run({ forMs: 120_000 });
    assert.equal(worker?.process.alive, true);
    await stage.world.until(() => worker?.process.alive === false, { what: "it is killed", deadlineMs: 400_000 });
    await waitUntilRunning(stage, wc);
  });

  it("restarts a worker exactly once when its topology's conf changes", async () => {
    const stage = await begin(10, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    await stage.world.until(() => stage.heartbeats.length > 0, { what: "the worker has beaten" });
    const [first] = stage.listWorkers();
    stage.topologyConf = { "topology.max.spout.pending": 10 };
    await stage.world.until(() => first?.process.alive === false, { what: "it is ended", deadlineMs: 90_000 });
    await waitUntilRunning(stage, wc);
    const [second] = stage.listWorkers();
    await stage.world.run({ forMs: 120_000 });
    assert.equal(second?.process.alive, true);
    const logged = stage.logs.filter((line) => line.includes("Updated the blob"));
    assert.equal(logged.length, 1, logged.join("; "));
  });

  it("leaves its workers alone while it cannot open files", async () => {
    const stage = await begin(11, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    const [worker] = stage.listWorkers();
    const supervisor = stage.getSupervisor("s1");
    for (const share of [0.5, 1, 0.2, 0]) {
      stage.world.failToOpen(supervisor.pid, share);
      await stage.world.run({ forMs: 30_000 });
      assert.equal(worker?.process.alive, true, `${share} of all calls fail`);
    }
    assert.equal(supervisor.alive, true);
  });

  it("keeps its workers when the wall clock jumps", async () => {
    const stage = await begin(8, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    const [worker] = stage.listWorkers();
    // Tries many moments between two heartbeats.
    for (let times = 1; times <= 30; times++) {
      stage.world.setClockSkew("s1", times % 10 === 0 ? 0 : times * 60_000);
      await stage.world.run({ forMs: 370 });
      assert.equal(worker?.process.alive, true, `set ${times} times`);
    }
  });

  it("adopts its running workers after a restart, and does not relaunch them", async () => {
    const stage = await begin(3, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    await stage.world.run({ forMs: 3000 });
    const [worker] = stage.listWorkers();
    stage.world.kill(stage.getSupervisor("s1").pid);
    await stage.world.run({ forMs: 2000 });
    stage.startSupervisor("s1");
    await stage.world.run({ forMs: 30_000 });
    assert.deepEqual(
      stage.listWorkers().map(({ process }) => process.pid),
      [worker?.process.pid],
    );
  });

  it("stops, after a restart, the workers that were unassigned while it was down", async () => {
    const stage = await begin(4, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    stage.world.kill(stage.getSupervisor("s1").pid);
    await stage.finish(stage.unassign("wc-1-1"), "unassigned");
    stage.startSupervisor("s1");
    await waitUntilRunning(stage, new Map());
  });

  it("keeps its workers while ZooKeeper is down", async () => {
    const stage = await begin(5, ["s1"]);
    await stage.finish(stage.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(stage, wc);
    await stage.world.run({ forMs: 3000 });
    const [worker] = stage.listWorkers();
    stage.zk.kill("zk1");
    stage.world.kill(stage.getSupervisor("s1").pid);
    stage.startSupervisor("s1");
    await stage.world.run({ forMs: 20_000 });
    assert.equal(worker?.process.alive, true);
    stage.zk.start("zk1");
    await stage.world.run({ forMs: 20_000 });
    await waitUntilRunning(stage, wc);
  });

  it("refuses to start with the id of another supervisor", async () => {
    const stage = await begin(6, ["s1"]);
    const [id = ""] = await stage.finish(stage.state.listSupervisorIds(), "the id");
    const copy = stage.world.start({ host: "s2", name: "copy" }).runtime;
    const original = stage.world.start({ host: "s1", name: "reader" }).runtime;
    await stage.finish(
      (async () => {
        const folder = "/storm-local/supervisor/localstate";
        await copy.fs.makeDirectory(folder);
        for (const name of await original.fs.list(folder))
          await copy.fs.writeFile(`${folder}/${name}`, await original.fs.readFile(`${folder}/${name}`));
      })(),
      "the folder is copied",
    );
    const world = stage.world;
    const failed = assert.rejects(
      (async () => {
        stage.startSupervisor("s2");
        await world.run({ forMs: 20_000 });
      })(),
      /SL-SIM-UNCAUGHT|has the same id/,
    );
    await failed;
    assert.ok(id.length > 0);
  });
});

describe("supervisors under seeded crashes, pauses and reassignments", () => {
  it("converge to the assignments, with one worker per slot and no orphans", async () => {
    for (const seed of generateSeeds({ smoke: 15 })) await runSeed(seed);
  });
});

/** Runs a few dozen events without faults at the end. Then everything must be right. */
async function runSeed(seed: number): Promise<void> {
  const random = new SeededRandom(seed);
  const hosts = ["s1", "s2", "s3"];
  const stage = await begin(seed, hosts);
  const wanted = new Map<string, readonly DesiredWorker[]>();
  for (let event = 0; event < 25; event++) {
    await injectFaults(stage, random, hosts, wanted);
    await stage.world.run({ forMs: random.below(4000) });
  }
  stage.world.heal();
  stage.zk.start("zk1");
  for (const { process } of stage.listWorkers()) stage.world.resume(process.pid);
  for (const host of hosts) {
    stage.startSupervisor(host);
    // From now on the supervisor is no longer killed.
    stage.world.killAtOperation(stage.getSupervisor(host).pid, Number.MAX_SAFE_INTEGER);
  }
  // A change may have been lost with a dead ensemble, so the last assignment is written again.
  for (const id of ["a-1-1", "b-2-1", "c-3-1"]) {
    const slots = wanted.get(id);
    await stage.finish(slots === undefined ? stage.unassign(id) : stage.assign(id, slots), `the last word on ${id}`);
  }
  await waitUntilRunning(stage, wanted);
  await stage.world.run({ forMs: 15_000 });
  assert.deepEqual(describeRunning(stage), describeDesired(wanted), `seed ${seed}: it does not stay so`);
  assert.deepEqual(stage.violations, [], `seed ${seed}`);
}

async function injectFaults(
  stage: SupervisorFixture,
  random: SeededRandom,
  hosts: readonly string[],
  wanted: Map<string, readonly DesiredWorker[]>,
): Promise<void> {
  const host = hosts[random.below(hosts.length)] as string;
  const workers = stage.listWorkers();
  const worker = workers.length === 0 ? undefined : workers[random.below(workers.length)];
  switch (random.below(8)) {
    case 0:
      if (worker !== undefined) stage.world.kill(worker.process.pid);
      return;
    case 1:
      if (worker !== undefined) stage.world.pause(worker.process.pid);
      return;
    case 2:
      stage.world.kill(stage.getSupervisor(host).pid);
      return;
    case 3:
      stage.startSupervisor(host);
      // The kill comes during the next operation, or a little later.
      if (random.below(2) === 0) stage.world.killAtOperation(stage.getSupervisor(host).pid, random.below(200));
      return;
    case 4:
      stage.world.partition([host], ["zk1", "nimbus"]);
      return;
    case 5:
      stage.world.heal();
      return;
    default:
      return reassign(stage, random, hosts, wanted);
  }
}

/** Gives a topology other slots that no other topology has. */
async function reassign(
  stage: SupervisorFixture,
  random: SeededRandom,
  hosts: readonly string[],
  wanted: Map<string, readonly DesiredWorker[]>,
): Promise<void> {
  const id = ["a-1-1", "b-2-1", "c-3-1"][random.below(3)] as string;
  wanted.delete(id);
  const taken = new Set([...wanted.values()].flat().map(({ host, port }) => `${host}:${port}`));
  const free = hosts
    .flatMap((host) => ports.map((port) => ({ host, port })))
    .filter(({ host, port }) => !taken.has(`${host}:${port}`));
  const slots = free
    .filter(() => random.below(3) === 0)
    .map((slot, index) => ({ ...slot, executors: [[index + 1, index + 1 + random.below(2)]] as const }));
  if (slots.length > 0) wanted.set(id, slots);
  // When a slot changes its topology, nimbus writes the other assignments first. Here each is written as a whole.
  await stage.finish(slots.length > 0 ? stage.assign(id, slots) : stage.unassign(id), `assigning ${id}`, 300_000);
}
