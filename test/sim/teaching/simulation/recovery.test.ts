import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { RunningCluster } from "./running-cluster.ts";

async function startWordCount(seed: number, nimbuses = 1): Promise<RunningCluster> {
  const running = new RunningCluster(seed, 4, nimbuses);
  await running.startDaemons();
  await running.submit();
  await running.world.run({ forMs: 20_000 });
  await running.waitForAcks();
  return running;
}

describe("a cluster that has not run for a while", () => {
  for (const seed of [1, 2, 3]) {
    it(`keeps every worker after all processes were paused for three minutes (seed ${seed})`, async () => {
      const running = await startWordCount(seed);
      const { world, cluster } = running;
      const listPids = () => cluster.workers.map(({ process }) => process.pid);
      const before = listPids();
      const processes = world.processes;
      for (const { pid } of processes) world.pause(pid);
      await world.run({ forMs: 180_000 });
      // The daemons resume first, so they check liveness before any worker has sent a heartbeat.
      for (const { pid } of processes) if (!before.includes(pid)) world.resume(pid);
      await world.run({ forMs: 1000 });
      for (const pid of before) world.resume(pid);
      await world.run({ forMs: 30_000 });
      assert.deepEqual(listPids(), before);
      await running.waitForAcks();
    });
  }

  it("keeps every worker in its slot when nimbus starts ten seconds before the last supervisors", async () => {
    const running = await startWordCount(4);
    const { world, cluster, slots } = running;
    for (const host of [...cluster.nimbusHosts, ...cluster.supervisorHosts]) world.crashHost(host);
    await world.run({ forMs: 60_000 });
    for (const host of ["nimbus1", "node1"]) cluster.start(host);
    await world.run({ forMs: 10_000 });
    await running.startDaemons();
    await world.run({ forMs: 20_000 });
    assert.deepEqual(running.slots, slots);
    await running.waitForAcks();
  });
});

describe("the successor of a paused leader nimbus", () => {
  for (const hasSupervisors of [true, false])
    it(`keeps every worker ${hasSupervisors ? "with" : "without"} a supervisor`, async () => {
      const { world, cluster } = await startWordCount(5, 2);
      const getPid = (host = "") => cluster.findDaemon(host)?.pid ?? assert.fail(`${host} runs no daemon`);
      const listPids = () => cluster.workers.map(({ process }) => process.pid);
      const before = listPids();
      if (!hasSupervisors) world.kill(getPid("node1"));
      // Both take a turn, because a client asks the seeds in order.
      for (const _ of cluster.nimbusHosts) {
        await world.run({ forMs: 6000 });
        const leader = getPid(cluster.leaders[0]);
        world.pause(leader);
        await world.run({ forMs: 22_000 });
        assert.deepEqual(listPids(), before);
        world.resume(leader);
      }
    });
});
