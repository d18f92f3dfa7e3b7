/** Tests calls that nimbus must refuse, and its responses to supervisors and about resources. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { wordCountThrift } from "../../kit/word-count-thrift.ts";
import { Stage, submit } from "./stage.ts";

async function startNimbus(): Promise<Stage> {
  const stage = new Stage(1);
  const nimbus = stage.nimbus();
  stage.supervisor("s1");
  await stage.until(() => nimbus.leads, "nimbus leads");
  return stage;
}

describe("nimbus", () => {
  it("accepts exactly one of several concurrent submits with the same name", async () => {
    const stage = await startNimbus();
    const submits = [1, 2, 3].map(() => stage.callFrom((calls) => submit(calls, "wc", wordCountThrift()), "n1"));
    const results = await stage.do(Promise.allSettled(submits));
    assert.deepEqual(results.map(({ status }) => status).sort(), ["fulfilled", "rejected", "rejected"]);
    assert.equal((await stage.do(stage.state.topologies())).length, 1);
  });

  it("refuses a rebalance to zero workers or zero executors", async () => {
    const stage = await startNimbus();
    await stage.submit("wc", wordCountThrift());
    for (const options of [{ num_workers: 0 }, { num_executors: new Map([["split", 0]]) }]) {
      const rebalance = stage.call((calls) => calls.rebalance({ name: "wc", options }));
      await assert.rejects(rebalance, /must be greater than 0, and is 0/);
    }
  });

  it("returns to a supervisor only the assignments of its own node", async () => {
    const stage = await startNimbus();
    await stage.submit("wc", wordCountThrift());
    const [id = ""] = await stage.do(stage.state.topologies());
    await stage.eventually(() => stage.state.assignment(id), "it is assigned");
    const idsOn = async (node: string) => {
      const response = await stage.call((calls) => calls.getSupervisorAssignments({ node }));
      return [...(response?.storm_assignment.keys() ?? [])];
    };
    assert.deepEqual([await idsOn("s1"), await idsOn("s2")], [[id], []]);
  });

  it("sums the memory and CPU that a topology's executors request", async () => {
    const stage = await startNimbus();
    await stage.submit("wc", wordCountThrift({ split: 2, count: 2 }), {
      "topology.acker.executors": 0,
      "topology.component.resources.onheap.memory.mb": 100,
      "topology.component.resources.offheap.memory.mb": 20,
      "topology.component.cpu.pcore.percent": 3,
    });
    const [summary] = await stage.call((calls) => calls.getTopologySummaries());
    assert.deepEqual(
      [summary?.requested_memonheap, summary?.requested_memoffheap, summary?.requested_cpu],
      [500, 100, 15],
    );
  });
});
