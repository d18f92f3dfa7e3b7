import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { parseClusterFile } from "../../../../provision/index.ts";
import { findSizeError, findSlotShortage } from "../../../../src/teaching/lab-engine/capacity.ts";

const lab = { number: 6, needs: { cluster: true, supervisors: 2, freeSlots: 5 }, topologies: ["own"] } as const;
const topology = (name: string, workersTotal: number, status = "ACTIVE") => ({ name, status, workersTotal });
const findShortage = (...topologies: ReturnType<typeof topology>[]) =>
  findSlotShortage(lab, { supervisors: 2, slotsTotal: 8, topologies });

describe("a lab's slots", () => {
  it("include those of its own topologies", () => {
    assert.equal(findShortage(topology("own", 5), topology("other", 3)), null);
  });

  it("are held by the other topologies, including one that waits for a slot", () => {
    const shortage = findShortage(topology("own", 1), topology("waiting", 0), topology("large", 7));
    assert.deepEqual([shortage?.holders, shortage?.isTemporary], [["large", "waiting"], false]);
    assert.equal(shortage?.what.en, "lab 6 needs 5 free slots, but the cluster has only 1 free (of 8)");
  });

  it("are worth waiting for only if the killed topologies hold enough of them", () => {
    assert.equal(findShortage(topology("a", 2, "KILLED"), topology("b", 3))?.isTemporary, true);
    assert.equal(findShortage(topology("a", 2, "KILLED"), topology("b", 4))?.isTemporary, false);
  });
});

describe("the advice for a cluster that is too small for a lab", () => {
  const advise = async (yaml: string, supervisors: number, slotsTotal: number) =>
    findSizeError(lab, await parseClusterFile(yaml, null), { supervisors, slotsTotal, topologies: [] })?.hint ?? "";

  it("adds slots to the existing hosts", async () => {
    const hint = await advise("target: ssh\nhosts: [a, b, c]\nsupervisors: { slots: 1 }", 2, 2);
    assert.match(hint, /`storm-lab scale slots=3 --cluster classroom/);
  });

  it("adds a supervisor only where there is a machine for it", async () => {
    assert.match(await advise("supervisors: { count: 1 }", 1, 4), /`storm-lab scale supervisor=2 --cluster/);
    assert.match(await advise("target: ssh\nhosts: [a, b, c]\nsupervisors: { count: 1 }", 1, 4), /`storm-lab scale/);
    assert.match(
      await advise("target: ssh\nhosts: [a, b]\nzookeeper: { servers: 1 }", 1, 4),
      /add 1 machine to "hosts" in cluster\.yaml, then/,
    );
  });

  it("does not scale a cluster whose supervisor is down", async () => {
    assert.match(await advise("target: ssh\nhosts: [a, b, c]", 1, 4), /`storm-lab status/);
  });
});
