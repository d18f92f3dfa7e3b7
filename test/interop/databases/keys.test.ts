/** Keys are equal by value in a real Redis and a real SQLite file, from one topology to the next. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { DatabaseMapStateFactory } from "../../../src/extensions/trident/index.ts";
import {
  BaseStatefulBolt,
  type Conf,
  completeTopology,
  type KeyValueState,
  type OutputCollector,
  type StateKey,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "../../../src/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory, findFreePort } from "../../kit/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { equalKeys } from "../../unit/storm/topology/equal-keys.ts";
import { interopSkipped } from "../interop.ts";
import { RedisServer } from "./redis-server.ts";

const keys = equalKeys.flat() as StateKey[];
const expected = equalKeys.flatMap((row) => row.map(() => 2 * row.length));

class CountKeys extends BaseStatefulBolt<KeyValueState<StateKey, number>> {
  state!: KeyValueState<StateKey, number>;
  collector!: OutputCollector;

  override prepare(_conf: Conf, context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
    context.publish("counts", () => keys.map((key) => this.state.get(key, 0)));
  }

  override initState(state: KeyValueState<StateKey, number>): void {
    this.state = state;
  }

  override execute(tuple: Tuple): void {
    for (const key of keys) this.state.put(key, this.state.get(key, 0) + 1);
    this.collector.ack(tuple);
  }
}

/** Runs a topology that counts each key once more. Returns the counts. */
async function countInBolt(address: string): Promise<unknown> {
  const builder = new TopologyBuilder();
  builder.setSpout("once", listSpout([[1]], new ListRecord()));
  builder.setBolt("count", () => new CountKeys()).shuffleGrouping("once");
  const conf = { "topology.state.provider": address.split(":")[0], "topology.state.provider.config": address };
  const { report } = await completeTopology(builder.createTopology(), { mockSources: {}, conf });
  return report.results.counts;
}

it("a bolt's state and a Trident state find their keys again in real databases", { skip: interopSkipped }, async () => {
  await using folder = await createTemporaryDirectory();
  await using redis = new RedisServer(folder.path, await findFreePort());
  await redis.start();
  const runtime = createRealRuntime({ name: "keys", self: { command: [] } });
  const context = {
    runtime,
    conf: {},
    host: null,
    getComponentTasks: () => [1],
    thisTaskIndex: 0,
    addFailureCleanup: () => {},
  } as unknown as TopologyContext;
  for (const address of [`redis://127.0.0.1:${redis.port}/0`, `sqlite:${folder.join("keys.db")}`]) {
    for (const txid of [1, 2]) {
      const bolt = await countInBolt(address);
      const map = await new DatabaseMapStateFactory<number>(address, "trident").makeState({}, context);
      const mapKeys = keys.map((key) => [key]);
      await map.beginCommit(txid);
      await map.multiUpdate(mapKeys, keys, (count = 0) => count + 1);
      await map.commit(txid);
      const counts = { bolt, trident: await map.multiGet(mapKeys) };
      await map.close?.();
      if (txid === 2) assert.deepEqual(counts, { bolt: expected, trident: expected }, address);
    }
  }
});
