import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { RunningCluster } from "./running-cluster.ts";

async function readSupervisors({ world, nimbus }: RunningCluster) {
  const { supervisors } = await world.finish(nimbus.calls.getClusterInfo(), { what: "nimbus answers" });
  return Object.fromEntries(supervisors.map(({ host, num_workers, problem }) => [host, problem ?? num_workers]));
}

describe("a supervisor whose disk is full", () => {
  it("offers no slots and reports why, even when it is idle, until there is space again", async () => {
    const running = new RunningCluster(1, 3);
    await running.startDaemons();
    running.world.setDisk("node2", { full: true });
    await running.world.run({ forMs: 6000 });
    assert.deepEqual(await readSupervisors(running), { node1: 4, node2: "the disk is full: /storm-local", node3: 4 });
    running.world.setDisk("node2", { full: false });
    await running.world.run({ forMs: 6000 });
    assert.deepEqual(await readSupervisors(running), { node1: 4, node2: 4, node3: 4 });
  });

  for (const moment of ["before the submit", "while its worker runs"]) {
    it(`leaves its work to other hosts, if the disk fills ${moment}`, async () => {
      const running = new RunningCluster(2, 3);
      await running.startDaemons();
      if (moment === "before the submit") running.world.setDisk("node2", { full: true });
      await running.submit();
      if (moment === "while its worker runs") await running.waitForAcks();
      running.world.setDisk("node2", { full: true });
      await running.world.run({ forMs: 25_000 });
      assert.equal(running.slots.filter((slot) => !slot.startsWith("node2")).length, 3);
      await running.waitForAcks(10_000);
    });
  }
});
