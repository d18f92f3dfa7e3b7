/**
 * Checks that a supervisor which was often down is avoided until its slots are needed, as in Storm's
 * BlacklistScheduler.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture } from "./nimbus-fixture.ts";

describe("a supervisor that was missing in too many rounds", () => {
  it("is blacklisted, and gets new workers only when no other slot is free", async () => {
    const fixture = new NimbusFixture(1);
    fixture.startNimbus("n1", { "blacklist.scheduler.resume.time.secs": 120 });
    const [, s2] = ["s1", "s2"].map((id) => fixture.startSupervisor(id));
    await fixture.eventually(async () => (await fixture.state.listLeaderQueue()).length > 0, "nimbus leads");
    const countRegistered = async () => (await fixture.state.listSupervisorIds()).length;
    await fixture.eventually(async () => (await countRegistered()) === 2, "the supervisors are there");
    await fixture.world.run({ forMs: 2000 });
    s2?.kill();
    await fixture.eventually(async () => (await countRegistered()) === 1, "one of them is gone");
    await fixture.world.run({ forMs: 4000 });
    s2?.start();
    await fixture.eventually(async () => (await countRegistered()) === 2, "it is back");
    await fixture.world.run({ forMs: 1500 });
    const summary = await fixture.call((calls) => calls.getClusterInfo());
    assert.deepEqual(summary.supervisors.map(({ supervisor_id, blacklisted }) => [supervisor_id, blacklisted]).sort(), [
      ["s1", false],
      ["s2", true],
    ]);
    await fixture.submit("two", buildWordCountThrift(), { "topology.workers": 2 });
    assert.deepEqual(await listNodes(fixture, "two"), ["s1"]);
    await fixture.submit("more", buildWordCountThrift(), { "topology.workers": 1 });
    assert.deepEqual(await listNodes(fixture, "more"), ["s2"]);
    assert.ok(
      fixture.logs.some((line) => line.includes("Supervisor s2 was missing, or missed slots, in 3 of the last 300")),
    );
  });
});

async function listNodes(fixture: NimbusFixture, name: string): Promise<string[]> {
  const topologies = await fixture.finish(fixture.state.listTopologyIds());
  const id = topologies.find((one) => one.startsWith(`${name}-`)) ?? "";
  const assignment = await fixture.eventually(() => fixture.state.getAssignment(id), `${name} is assigned`);
  return [...assignment.node_host.keys()].sort();
}
