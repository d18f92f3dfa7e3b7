/**
 * Tests a stateful bolt with a Redis that holds the keys of storm-redis 2.8.3: `COMPONENT-TASK` and
 * `COMPONENT-TASK$txid`.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  BaseStatefulBolt,
  type Conf,
  type KeyValueState,
  LocalCluster,
  type OutputCollector,
  TopologyBuilder,
  type TopologyContext,
  type Tuple,
} from "../../../src/index.ts";
import { createRealHarness } from "../../contract/runtime/harness.ts";
import { findFreePort } from "../../kit/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { interopSkipped } from "../interop.ts";
import { RedisServer } from "./redis-server.ts";

class Count extends BaseStatefulBolt<KeyValueState<string, number>> {
  private collector!: OutputCollector;
  private state!: KeyValueState<string, number>;

  override prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector): void {
    this.collector = collector;
  }

  initState(state: KeyValueState<string, number>): void {
    this.state = state;
  }

  execute(tuple: Tuple): void {
    this.state.put("all", this.state.get("all", 0) + 1);
    this.collector.ack(tuple);
  }
}

test(
  "a stateful bolt that starts empty reports an existing storm-redis state, and leaves it intact",
  { skip: interopSkipped },
  () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using server = new RedisServer(directory, await findFreePort());
      await server.start();
      await server.call("HSET", "count-7$txid", "commit", "12");
      const conf = {
        "topology.state.provider": "org.apache.storm.redis.state.RedisKeyValueStateProvider",
        "topology.state.provider.config": JSON.stringify({ jedisPoolConfig: { port: server.port } }),
        "topology.state.checkpoint.interval.ms": 100,
      };
      const collectErrors = async (): Promise<string[]> => {
        const errors: string[] = [];
        const builder = new TopologyBuilder();
        builder.setSpout("words", listSpout([["a"]], new ListRecord()));
        for (const name of ["count", "other"]) builder.setBolt(name, new Count()).shuffleGrouping("words");
        await using cluster = new LocalCluster({ runtime, onError: ({ message }) => errors.push(message) });
        await (await cluster.submitTopology("words", conf, builder.createTopology())).waitForCompletion();
        return errors;
      };
      const errors = await collectErrors();
      assert.equal(errors.length, 1, errors.join("\n"));
      assert.match(errors.join(), /"count".* storm-redis .*count-\*/);
      assert.deepEqual(await collectErrors(), [], "now it has a state of its own");
      assert.equal(await server.call("HGET", "count-7$txid", "commit"), "12");
    }),
);
