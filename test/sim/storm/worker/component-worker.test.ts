/**
 * Checks that a component that runs as a subprocess reads the generation of its state from ZooKeeper when it starts.
 */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { Handshake } from "../../../../src/platform/wire/multilang/index.ts";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { stateKeys, TopologyBuilder } from "../../../../src/storm/topology/index.ts";
import { openComponentWorker } from "../../../../src/storm/worker/component-worker.ts";
import { SimulatedZooKeeper } from "../../../../src/teaching/simulation/index.ts";
import { ListRecord, listSpout } from "../../../kit/list-spout.ts";

it("a subprocess waits longer for ZooKeeper than the classroom's connection timeout", async () => {
  const world = new SimulatedWorld({ seed: 1 });
  new SimulatedZooKeeper(world);
  world.partition(["node"], ["zk1"]);
  world.at(20_000, () => world.heal());
  const builder = new TopologyBuilder();
  builder.setSpout("say", listSpout([], new ListRecord()));
  const conf = {
    "storm.cluster.mode": "distributed",
    "storm.local.dir": "/local",
    "storm.zookeeper.servers": ["zk1"],
    "storm.zookeeper.connection.timeout": 3000,
    "topology.name": "wc",
    [stateKeys.kind]: "keyed",
    "topology.state.provider": "sqlite",
  };
  const handshake = { conf, context: { componentid: "say" }, pidDir: "/pids" } as unknown as Handshake;
  const { runtime } = world.start({ host: "node" });
  await world.finish(openComponentWorker(runtime, handshake, builder.createTopology().description, "node"), {
    what: "it starts",
  });
  assert.ok(world.nowMs > 20_000, "it has asked ZooKeeper");
});
