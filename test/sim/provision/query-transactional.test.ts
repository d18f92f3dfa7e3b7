/** Checks that `status`, `doctor` and plans get a response within their short timeout while a ZooKeeper host hangs. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { StormConf } from "../../../src/storm/conf/index.ts";
import { queryTransactional } from "../../../src/storm/health/index.ts";
import { getTiming, SimulatedCluster } from "../../../src/teaching/simulation/index.ts";
import { createContext } from "./migrate/fixtures.ts";

// Preload this lazily imported module, because virtual time does not wait for imports.
await import("../../../src/storm/cluster-state/index.ts");

it("a query gets a response, whichever server it tries first", async () => {
  const cluster = new SimulatedCluster({ seed: 1, nodes: 1, nimbuses: 1, zooKeepers: 3, timing: getTiming(1) });
  const { world } = cluster;
  const { runtime } = createContext(world);
  const [silent = "", ...others] = cluster.zooKeeper.hosts;
  for (const host of others) cluster.zooKeeper.start(host);
  world.powerOff(silent);
  await world.run({ forMs: 20_000 });
  // This is the timeout of a real cluster.
  const conf = new StormConf({ ...cluster.createConf("laptop").values, "storm.zookeeper.session.timeout": 10_000 });
  for (let attempt = 0; attempt < 12; attempt++) {
    const query = queryTransactional(runtime, conf, (state) => state.list("nothing"));
    assert.deepEqual(await world.finish(query, { what: "the query ends" }), [], `attempt ${attempt}`);
  }
});
