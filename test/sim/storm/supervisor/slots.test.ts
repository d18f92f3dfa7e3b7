/**
 * Checks that a supervisor keeps its workers in line with the assignment, whichever process dies, hangs or is
 * unreachable.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { SeededRandom } from "../../../../src/runtime/index.ts";
import { generateSeeds } from "../../../kit/index.ts";
import { type DesiredWorker, ports, SupervisorFixture } from "./supervisor-fixture.ts";

const executors = [
  [1, 1],
  [2, 3],
] as const;

function describeDesired(desired: ReadonlyMap<string, readonly DesiredWorker[]>): string[] {
  return [...desired].flatMap(([id, slots]) => slots.map(({ host, port }) => `${id} on ${host}:${port}`)).sort();
}

function describeRunning(fixture: SupervisorFixture): string[] {
  return fixture
    .listWorkers()
    .map(({ process, port, topologyId }) => `${topologyId} on ${process.host.name}:${port}`)
    .sort();
}

async function waitUntilRunning(
  fixture: SupervisorFixture,
  desired: ReadonlyMap<string, readonly DesiredWorker[]>,
): Promise<void> {
  const expected = describeDesired(desired).join();
  await fixture.world
    .until(() => describeRunning(fixture).join() === expected, {
      what: "the slots hold what is wanted",
      deadlineMs: 120_000,
    })
    .catch((error: unknown) => {
      throw new Error(
        `wanted: ${expected}\nruns: ${describeRunning(fixture).join()}\n${fixture.logs.slice(-30).join("\n")}`,
        {
          cause: error,
        },
      );
    });
}

async function begin(seed: number, hosts: readonly string[], zooKeepers = 1): Promise<SupervisorFixture> {
  const fixture = new SupervisorFixture(seed, zooKeepers);
  await fixture.zk.waitUntilHealthy();
  for (const host of hosts) fixture.startSupervisor(host);
  const waitForSupervisors = async () => {
    while ((await fixture.state.listSupervisorIds()).length < hosts.length)
      await new Promise<void>((resolve) => fixture.world.at(fixture.world.nowMs + 100, resolve));
  };
  await fixture.finish(waitForSupervisors(), "the supervisors have registered");
  await fixture.finish(fixture.rememberSupervisors(), "their ids");
  return fixture;
}

describe("a supervisor", () => {
  const wc = new Map([["wc-1-1", [{ host: "s1", port: 6700, executors }]]]);

  it("fetches code, launches a worker, reports it, and stops it when it is unassigned", async () => {
    const fixture = await begin(1, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    await fixture.world.until(() => fixture.heartbeats.length > 0, { what: "nimbus hears of the worker" });
    const [heartbeat] = fixture.heartbeats.at(-1)?.worker_heartbeats ?? [];
    assert.equal(heartbeat?.storm_id, "wc-1-1");
    assert.deepEqual(
      heartbeat?.executors.map(({ task_start, task_end }) => [task_start, task_end]),
      executors.map((range) => [...range]),
    );
    await fixture.finish(fixture.unassign("wc-1-1"), "unassigned");
    await waitUntilRunning(fixture, new Map());
  });

  it("gives a Java worker more time to shut down than other workers", async () => {
    for (const isJava of [false, true]) {
      const fixture = await begin(1, ["s1"]);
      await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
      await fixture.world.until(() => fixture.heartbeats.length > 0, { what: "the worker runs" });
      const { fs, processes } = fixture.listWorkers()[0]!.process.runtime;
      processes.onSignal("SIGTERM", () => {});
      const [id] = await fixture.finish(fs.list("/storm-local/workers"), "its id");
      if (isJava)
        await fixture.finish(fs.writeFile(`/storm-local/workers/${id}/storm.yaml`, Buffer.from("{}")), "Java");
      const sinceMs = fixture.world.nowMs;
      await fixture.finish(fixture.unassign("wc-1-1"), "unassigned");
      await waitUntilRunning(fixture, new Map());
      assert.equal(fixture.world.nowMs - sinceMs >= 8000, isJava);
    }
  });

  it("gives a Java worker two minutes for its first heartbeat, and other workers the start timeout", async () => {
    for (const isJava of [false, true]) {
      const fixture = await begin(1, ["s1"]);
      fixture.world.registerProgram("storm-lab", async ({ fs }, args) => {
        if (isJava) await fs.writeFile(`/storm-local/workers/${args.at(-1)}/storm.yaml`, Buffer.from("{}"));
        return new Promise(() => {});
      });
      await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
      const findEnd = () => fixture.logs.find((line) => line.includes("ending worker"));
      await fixture.world.until(() => findEnd() !== undefined, { what: "the worker's end", deadlineMs: 200_000 });
      assert.match(findEnd() ?? "", new RegExp(`no heartbeat within ${isJava ? 120 : 10} s of starting$`));
    }
  });

  it("downloads a topology's code once, however many of its slots want it at once", async () => {
    const fixture = await begin(7, ["s1"]);
    const slots = ports.map((port, index) => ({
      host: "s1",
      port,
      executors: [[index + 1, index + 1]] as const,
    }));
    await fixture.finish(fixture.assign("wc-1-1", slots), "assigned");
    await waitUntilRunning(fixture, new Map([["wc-1-1", slots]]));
    const countLogs = (fragment: string) => fixture.logs.filter((line) => line.includes(fragment)).length;
    assert.deepEqual([countLogs("Downloading code"), countLogs("Could not download")], [1, 0]);
  });

  it("relaunches a worker that has died or has stopped sending heartbeats", async () => {
    const fixture = await begin(2, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    const [first] = fixture.listWorkers();
    const [node = ""] = await fixture.finish(fixture.state.listSupervisorIds(), "its id");
    const lastBeat = { storm_id: "wc-1-1", executor_stats: [], time_secs: 1, uptime_secs: 1 };
    await fixture.finish(
      fixture.state.setWorkerHeartbeat("wc-1-1", node, 6700, lastBeat),
      "the worker has told of itself",
    );
    fixture.world.kill(first?.process.pid ?? 0);
    await fixture.world.until(() => fixture.listWorkers().some(({ process }) => process !== first?.process), {
      what: "another worker",
    });
    assert.equal(
      await fixture.finish(fixture.state.getWorkerHeartbeat("wc-1-1", node, 6700), "what is left of it"),
      null,
    );
    const [second] = fixture.listWorkers();
    fixture.world.pause(second?.process.pid ?? 0);
    await fixture.world.until(() => second?.process.alive === false, { what: "the frozen one is killed" });
    await waitUntilRunning(fixture, wc);
  });

  it("starts a topology without backoff in a slot where another one has failed repeatedly", async () => {
    const fixture = await begin(12, ["s1"]);
    const slots = wc.get("wc-1-1") ?? [];
    await fixture.finish(fixture.assign("wc-1-1", slots), "assigned");
    for (let death = 0; death < 5; death++) {
      await waitUntilRunning(fixture, wc);
      fixture.world.kill(fixture.listWorkers()[0]?.process.pid ?? 0);
    }
    await fixture.finish(fixture.unassign("wc-1-1"), "unassigned");
    await fixture.finish(fixture.assign("good-2-1", slots), "another one is assigned");
    const startMs = fixture.world.nowMs;
    await waitUntilRunning(fixture, new Map([["good-2-1", slots]]));
    assert.ok(fixture.world.nowMs - startMs < 1000, `${fixture.world.nowMs - startMs} ms`);
  });

  it("honours topology.worker.timeout.secs for a silent worker, also across its own restart", async () => {
    const fixture = await begin(9, ["s1"]);
    fixture.topologyConf = { "topology.worker.timeout.secs": 300 };
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    await fixture.world.until(() => fixture.heartbeats.length > 0, { what: "the worker has sent a heartbeat" });
    const [worker] = fixture.listWorkers();
    fixture.world.pause(worker?.process.pid ?? 0);
    await fixture.world.run({ forMs: 120_000 });
    fixture.world.kill(fixture.getSupervisor("s1").pid);
    fixture.startSupervisor("s1");
    await fixture.world.run({ forMs: 120_000 });
    assert.equal(worker?.process.alive, true);
    await fixture.world.until(() => worker?.process.alive === false, { what: "it is killed", deadlineMs: 400_000 });
    await waitUntilRunning(fixture, wc);
  });

  it("restarts a worker exactly once when its topology's conf changes", async () => {
    const fixture = await begin(10, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    await fixture.world.until(() => fixture.heartbeats.length > 0, { what: "the worker has sent a heartbeat" });
    const [first] = fixture.listWorkers();
    fixture.topologyConf = { "topology.max.spout.pending": 10 };
    await fixture.world.until(() => first?.process.alive === false, { what: "it is ended", deadlineMs: 90_000 });
    await waitUntilRunning(fixture, wc);
    const [second] = fixture.listWorkers();
    await fixture.world.run({ forMs: 120_000 });
    assert.equal(second?.process.alive, true);
    const logged = fixture.logs.filter((line) => line.includes("Updated the blob"));
    assert.equal(logged.length, 1, logged.join("; "));
  });

  it("leaves its workers alone while it cannot open files", async () => {
    const fixture = await begin(11, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    const [worker] = fixture.listWorkers();
    const supervisor = fixture.getSupervisor("s1");
    for (const share of [0.5, 1, 0.2, 0]) {
      fixture.world.failToOpen(supervisor.pid, share);
      await fixture.world.run({ forMs: 30_000 });
      assert.equal(worker?.process.alive, true, `${share} of all calls fail`);
    }
    assert.equal(supervisor.alive, true);
  });

  it("keeps its workers when the wall clock jumps", async () => {
    const fixture = await begin(8, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    const [worker] = fixture.listWorkers();
    // Repeat, so that the clock jumps at many different points between two heartbeats.
    for (let times = 1; times <= 30; times++) {
      fixture.world.setClockSkew("s1", times % 10 === 0 ? 0 : times * 60_000);
      await fixture.world.run({ forMs: 370 });
      assert.equal(worker?.process.alive, true, `set ${times} times`);
    }
  });

  it("adopts its running workers after a restart, and does not relaunch them", async () => {
    const fixture = await begin(3, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    await fixture.world.run({ forMs: 3000 });
    const [worker] = fixture.listWorkers();
    fixture.world.kill(fixture.getSupervisor("s1").pid);
    await fixture.world.run({ forMs: 2000 });
    fixture.startSupervisor("s1");
    await fixture.world.run({ forMs: 30_000 });
    assert.deepEqual(
      fixture.listWorkers().map(({ process }) => process.pid),
      [worker?.process.pid],
    );
  });

  it("stops, after a restart, the workers that were unassigned while it was down", async () => {
    const fixture = await begin(4, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    fixture.world.kill(fixture.getSupervisor("s1").pid);
    await fixture.finish(fixture.unassign("wc-1-1"), "unassigned");
    fixture.startSupervisor("s1");
    await waitUntilRunning(fixture, new Map());
  });

  it("keeps its workers while ZooKeeper is down", async () => {
    const fixture = await begin(5, ["s1"]);
    await fixture.finish(fixture.assign("wc-1-1", wc.get("wc-1-1") ?? []), "assigned");
    await waitUntilRunning(fixture, wc);
    await fixture.world.run({ forMs: 3000 });
    const [worker] = fixture.listWorkers();
    fixture.zk.kill("zk1");
    fixture.world.kill(fixture.getSupervisor("s1").pid);
    fixture.startSupervisor("s1");
    await fixture.world.run({ forMs: 20_000 });
    assert.equal(worker?.process.alive, true);
    fixture.zk.start("zk1");
    await fixture.world.run({ forMs: 20_000 });
    await waitUntilRunning(fixture, wc);
  });

  /** Gives s2 the id of s1. */
  async function copyLocalState(fixture: SupervisorFixture): Promise<void> {
    const copy = fixture.world.start({ host: "s2", name: "copy" }).runtime;
    const original = fixture.world.start({ host: "s1", name: "reader" }).runtime;
    await fixture.finish(
      (async () => {
        const folder = "/storm-local/supervisor/localstate";
        await copy.fs.makeDirectory(folder);
        for (const name of await original.fs.list(folder))
          await copy.fs.writeFile(`${folder}/${name}`, await original.fs.readFile(`${folder}/${name}`));
      })(),
      "the folder is copied",
    );
  }

  it("starts under a new address while its registration from before a crash is still there", async () => {
    const fixture = await begin(6, ["s1"]);
    await copyLocalState(fixture);
    fixture.world.kill(fixture.getSupervisor("s1").pid);
    fixture.startSupervisor("s2");
    await fixture.world.run({ forMs: 30_000 });
    const infos = await fixture.finish(fixture.state.getSupervisorInfos(), "the supervisors");
    assert.deepEqual(
      [...infos.values()].map(({ hostname }) => hostname),
      ["s2"],
    );
  });

  it("refuses to start with the id of another supervisor", async () => {
    const fixture = await begin(6, ["s1"]);
    const [id = ""] = await fixture.finish(fixture.state.listSupervisorIds(), "the id");
    await copyLocalState(fixture);
    const world = fixture.world;
    const failed = assert.rejects(
      (async () => {
        fixture.startSupervisor("s2");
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

/** Runs a few dozen random events, then stops the faults and checks the final state. */
async function runSeed(seed: number): Promise<void> {
  const random = new SeededRandom(seed);
  const hosts = ["s1", "s2", "s3"];
  const fixture = await begin(seed, hosts);
  const desired = new Map<string, readonly DesiredWorker[]>();
  for (let event = 0; event < 25; event++) {
    await injectFaults(fixture, random, hosts, desired);
    await fixture.world.run({ forMs: random.below(4000) });
  }
  fixture.world.heal();
  fixture.zk.start("zk1");
  for (const { process } of fixture.listWorkers()) fixture.world.resume(process.pid);
  for (const host of hosts) {
    fixture.startSupervisor(host);
    // Cancel any kill that is still scheduled.
    fixture.world.killAtOperation(fixture.getSupervisor(host).pid, Number.MAX_SAFE_INTEGER);
  }
  // Write the final assignments again, because a write may have been lost while ZooKeeper was down.
  for (const id of ["a-1-1", "b-2-1", "c-3-1"]) {
    const slots = desired.get(id);
    await fixture.finish(
      slots === undefined ? fixture.unassign(id) : fixture.assign(id, slots),
      `the last word on ${id}`,
    );
  }
  await waitUntilRunning(fixture, desired);
  await fixture.world.run({ forMs: 15_000 });
  assert.deepEqual(describeRunning(fixture), describeDesired(desired), `seed ${seed}: it does not stay so`);
  assert.deepEqual(fixture.violations, [], `seed ${seed}`);
}

async function injectFaults(
  fixture: SupervisorFixture,
  random: SeededRandom,
  hosts: readonly string[],
  desired: Map<string, readonly DesiredWorker[]>,
): Promise<void> {
  const host = hosts[random.below(hosts.length)] as string;
  const workers = fixture.listWorkers();
  const worker = workers.length === 0 ? undefined : workers[random.below(workers.length)];
  switch (random.below(8)) {
    case 0:
      if (worker !== undefined) fixture.world.kill(worker.process.pid);
      return;
    case 1:
      if (worker !== undefined) fixture.world.pause(worker.process.pid);
      return;
    case 2:
      fixture.world.kill(fixture.getSupervisor(host).pid);
      return;
    case 3:
      fixture.startSupervisor(host);
      // The kill comes during the next operation, or a little later.
      if (random.below(2) === 0) fixture.world.killAtOperation(fixture.getSupervisor(host).pid, random.below(200));
      return;
    case 4:
      fixture.world.partition([host], ["zk1", "nimbus"]);
      return;
    case 5:
      fixture.world.heal();
      return;
    default:
      return reassign(fixture, random, hosts, desired);
  }
}

/** Moves a topology to random slots that no other topology uses. */
async function reassign(
  fixture: SupervisorFixture,
  random: SeededRandom,
  hosts: readonly string[],
  desired: Map<string, readonly DesiredWorker[]>,
): Promise<void> {
  const id = ["a-1-1", "b-2-1", "c-3-1"][random.below(3)] as string;
  desired.delete(id);
  const taken = new Set([...desired.values()].flat().map(({ host, port }) => `${host}:${port}`));
  const free = hosts
    .flatMap((host) => ports.map((port) => ({ host, port })))
    .filter(({ host, port }) => !taken.has(`${host}:${port}`));
  const slots = free
    .filter(() => random.below(3) === 0)
    .map((slot, index) => ({ ...slot, executors: [[index + 1, index + 1 + random.below(2)]] as const }));
  if (slots.length > 0) desired.set(id, slots);
  await fixture.finish(slots.length > 0 ? fixture.assign(id, slots) : fixture.unassign(id), `assigning ${id}`, 300_000);
}
