/** Tests calls that nimbus must refuse, and its responses to supervisors and about resources. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { buildWordCountThrift } from "../../../kit/word-count-thrift.ts";
import { NimbusFixture, submit } from "./nimbus-fixture.ts";

async function startNimbus(): Promise<NimbusFixture> {
  const fixture = new NimbusFixture(1);
  const nimbus = fixture.startNimbus();
  fixture.startSupervisor("s1");
  await fixture.until(() => nimbus.leads, "nimbus leads");
  return fixture;
}

describe("nimbus", () => {
  it("accepts exactly one of several concurrent submits with the same name", async () => {
    const fixture = await startNimbus();
    const submits = [1, 2, 3].map(() => fixture.callFrom((calls) => submit(calls, "wc", buildWordCountThrift()), "n1"));
    const results = await fixture.finish(Promise.allSettled(submits));
    assert.deepEqual(results.map(({ status }) => status).sort(), ["fulfilled", "rejected", "rejected"]);
    assert.equal((await fixture.finish(fixture.state.listTopologyIds())).length, 1);
  });

  it("closes the connections of in-flight calls when it stops, and fails none with an internal error", async () => {
    const fixture = await startNimbus();
    const stop = () => void fixture.nimbuses.get("n1")?.running?.stop();
    const calling = fixture.call(async (calls) => {
      for (let count = 0; count < 1000; count++) {
        if (count === 3) stop();
        await calls.getTopologySummaries();
      }
    });
    await assert.rejects(calling, { code: "SL-RPC-LOST" });
  });

  it("refuses a rebalance to zero workers or zero executors", async () => {
    const fixture = await startNimbus();
    await fixture.submit("wc", buildWordCountThrift());
    for (const options of [{ num_workers: 0 }, { num_executors: new Map([["split", 0]]) }]) {
      const rebalance = fixture.call((calls) => calls.rebalance({ name: "wc", options }));
      await assert.rejects(rebalance, /must be greater than 0, and is 0/);
    }
  });

  it("returns to a supervisor only the assignments of its own node", async () => {
    const fixture = await startNimbus();
    await fixture.submit("wc", buildWordCountThrift());
    const [id = ""] = await fixture.finish(fixture.state.listTopologyIds());
    await fixture.eventually(() => fixture.state.getAssignment(id), "it is assigned");
    const listIds = async (node: string) => {
      const response = await fixture.call((calls) => calls.getSupervisorAssignments({ node }));
      return [...(response?.storm_assignment.keys() ?? [])];
    };
    assert.deepEqual([await listIds("s1"), await listIds("s2")], [[id], []]);
  });

  it("sums the memory and CPU that a topology's executors request", async () => {
    const fixture = await startNimbus();
    await fixture.submit("wc", buildWordCountThrift({ split: 2, count: 2 }), {
      "topology.acker.executors": 0,
      "topology.component.resources.onheap.memory.mb": 100,
      "topology.component.resources.offheap.memory.mb": 20,
      "topology.component.cpu.pcore.percent": 3,
    });
    const [summary] = await fixture.call((calls) => calls.getTopologySummaries());
    assert.deepEqual(
      [summary?.requested_memonheap, summary?.requested_memoffheap, summary?.requested_cpu],
      [500, 100, 15],
    );
  });
});
