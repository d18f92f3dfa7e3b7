/** Tests how a changed conf affects a worker: that of a rebalance despite faults, and the supervisor's own. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { startNode } from "./single-node.ts";

const conf = { "supervisor.localizer.update.blob.interval.secs": 1 };

describe("a worker", () => {
  it("that keeps dying gets a changed conf, without waiting for its backoff", async () => {
    const node = await startNode({ conf });
    node.world.registerProgram("storm-lab", async () => 13);
    await node.run(25_000);
    node.fixture.topologyConf = { "topology.environment": { FIXED: "yes" } };
    await node.run(2000);
    assert.deepEqual(node.listSpawns().at(-1)?.env, { FIXED: "yes" });
  });

  it("restarts with a changed conf even if the rest of that update fails", async () => {
    const node = await startNode({ conf });
    await node.waitForWorker();
    node.failNextSync();
    node.fixture.topologyConf = { "topology.environment": { FIXED: "yes" } };
    await node.run(5000);
    assert.deepEqual(node.listSpawns().at(-1)?.env, { FIXED: "yes" });
  });

  it("restarts with a changed conf even if its supervisor crashes just after the download", async () => {
    const node = await startNode({ conf });
    const { worker } = await node.waitForWorker();
    node.fixture.topologyConf = { "topology.environment": { FIXED: "yes" } };
    await node.stopAfterRename(/stormconf\.ser$/);
    const restart = async () => {
      node.restart();
      await node.run(10_000);
      return node.fixture.listWorkers().map(({ process }) => process.pid);
    };
    const pids = await restart();
    assert.equal(pids.length, 1);
    assert.notEqual(pids[0], worker.pid);
    assert.deepEqual(await restart(), pids, "an up-to-date worker keeps running");
  });

  it("that has died is not restarted on a port that is no longer one of its slots", async () => {
    const node = await startNode();
    const { worker } = await node.waitForWorker();
    node.world.kill(worker.pid);
    node.restart({ "supervisor.slots.ports": [21_100] });
    await node.run(10_000);
    assert.deepEqual([node.fixture.listWorkers(), await node.list("/storm-local/workers")], [[], []]);
  });
});
