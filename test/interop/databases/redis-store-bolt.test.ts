import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import {
  LocalCluster,
  type RedisDataType,
  RedisDataTypeDescription,
  RedisStoreBolt,
  type RedisStoreMapper,
  TopologyBuilder,
  type Tuple,
} from "../../../src/index.ts";
import type { Statement } from "../../../src/runtime/index.ts";
import { createRealHarness } from "../../contract/runtime/harness.ts";
import { assertFirstError } from "../../e2e/first-error.ts";
import { findFreePort } from "../../kit/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { interopSkipped } from "../interop.ts";
import { DelayingProxy } from "./delaying-proxy.ts";
import { RedisServer } from "./redis-server.ts";

class Mapper implements RedisStoreMapper {
  private readonly description: RedisDataTypeDescription;

  constructor(dataType: RedisDataType) {
    this.description = new RedisDataTypeDescription(dataType, `all of ${dataType}`);
  }

  getDataTypeDescription(): RedisDataTypeDescription {
    return this.description;
  }

  getKeyFromTuple(tuple: Tuple): string {
    return `${this.description.dataType} ${tuple.getString(0)}`;
  }

  getValueFromTuple(tuple: Tuple): string {
    return tuple.getString(1);
  }
}

/** For each data type: the value in the tuple `["a", value]`, a Redis query, and its expected response. */
const cases: readonly (readonly [RedisDataType, value: string, question: Statement, answer: unknown])[] = [
  ["STRING", "1", ["GET", "STRING a"], "1"],
  ["HASH", "2", ["HGETALL", "all of HASH"], ["HASH a", "2"]],
  ["LIST", "3", ["LRANGE", "LIST a", 0, -1], ["3"]],
  ["SET", "4", ["SMEMBERS", "SET a"], ["4"]],
  ["SORTED_SET", "5.5", ["ZRANGE", "all of SORTED_SET", 0, -1, "WITHSCORES"], ["SORTED_SET a", "5.5"]],
  ["HYPER_LOG_LOG", "6", ["PFCOUNT", "HYPER_LOG_LOG a"], 1],
  ["GEO", "13.361389:38.115556", ["GEOHASH", "all of GEO", "GEO a"], ["sqc8b49rny0"]],
];

function createListTopology(port: number, items: readonly string[][], record: ListRecord, Bolt = RedisStoreBolt) {
  const builder = new TopologyBuilder();
  builder.setSpout("items", listSpout(items, record, { fields: ["key", "value"], replay: false }));
  builder.setBolt("store", () => new Bolt(`redis://127.0.0.1:${port}`, new Mapper("LIST"))).shuffleGrouping("items");
  return builder.createTopology();
}

describe("RedisStoreBolt", { skip: interopSkipped }, () => {
  it("writes every data type as Storm's bolt does, and fails the tuples that Redis refuses", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using server = new RedisServer(directory, await findFreePort());
      await server.start();
      const address = `redis://127.0.0.1:${server.port}/0`;
      const record = new ListRecord();
      const errors: string[] = [];
      const builder = new TopologyBuilder();
      const fields = ["key", "value"];
      for (const [type, value] of cases) {
        builder.setSpout(`of ${type}`, listSpout([["a", value]], record, { fields }));
        builder.setBolt(type, new RedisStoreBolt(address, new Mapper(type))).shuffleGrouping(`of ${type}`);
      }
      const scores = [
        ["b", "8"],
        ["c", "no number"],
        ["d", "9"],
      ];
      const scored = new ListRecord();
      builder.setSpout("scores", listSpout(scores, scored, { fields, replay: false }));
      builder.setBolt("ranks", new RedisStoreBolt(address, new Mapper("SORTED_SET"))).shuffleGrouping("scores");
      await using cluster = new LocalCluster({ runtime, onError: ({ message }) => errors.push(message) });
      const running = await cluster.submitTopology("store", {}, builder.createTopology());
      await running.waitForCompletion();
      assert.deepEqual([record.acks.length, record.fails.length], [cases.length, 0]);
      assert.deepEqual([scored.acks.length, scored.fails], [2, [1]]);
      assert.match(errors.join(), /not a valid float/);
      const database = await runtime.databases.open(address);
      const answers = await database.run(cases.map(([, , question]) => question));
      await database.close();
      const expected = cases.map(([, , , answer]) => answer);
      expected[4] = ["SORTED_SET a", "5.5", "SORTED_SET b", "8", "SORTED_SET d", "9"];
      assert.deepEqual(answers, expected);
    }));

  it("pushes each tuple to a LIST once, although Redis refuses another tuple of the batch", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using server = new RedisServer(directory, await findFreePort());
      await server.start();
      await server.call("SET", "LIST text", "no list");
      const items = Array.from({ length: 64 }, (_, index) => [index === 40 ? "text" : "a", String(index)]);
      const record = new ListRecord();
      const errors: string[] = [];
      await using cluster = new LocalCluster({ runtime, onError: ({ message }) => errors.push(message) });
      const running = await cluster.submitTopology("store", {}, createListTopology(server.port, items, record));
      await running.waitForCompletion();
      const expected = items.filter(([key]) => key === "a").map(([, value]) => value);
      assert.deepEqual(await server.call("LRANGE", "LIST a", 0, -1), expected);
      assert.deepEqual([record.acks.length, record.fails], [63, [40]]);
      assert.match(errors.join(), /WRONGTYPE/);
    }));

  it("reconnects without failing a tuple when its address moves to a new master in a failover", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await mkdir(join(directory, "new"));
      await using oldMaster = new RedisServer(directory, await findFreePort());
      await oldMaster.start();
      await using newMaster = new RedisServer(join(directory, "new"), await findFreePort());
      await newMaster.start();
      await using proxy = await DelayingProxy.open(oldMaster.port);
      const record = new ListRecord();
      await using cluster = new LocalCluster({ runtime });
      class FailoverBolt extends RedisStoreBolt {
        override async execute(tuple: Tuple): Promise<void> {
          await oldMaster.call("REPLICAOF", "127.0.0.1", newMaster.port);
          proxy.serverPort = newMaster.port;
          return super.execute(tuple);
        }
      }
      const topology = createListTopology(proxy.port, [["a", "1"]], record, FailoverBolt);
      await (await cluster.submitTopology("store", {}, topology)).waitForCompletion();
      assert.deepEqual([record.acks, record.fails], [[0], []]);
      assert.deepEqual(await newMaster.call("LRANGE", "LIST a", 0, -1), ["1"]);
    }));

  it("does not mask the error of the user's bolt in a local run", () =>
    createRealHarness().run(async ({ directory }) => {
      await using server = new RedisServer(directory, await findFreePort());
      await server.start();
      await assertFirstError(`const builder = new lab.TopologyBuilder();
  builder.setSpout("lines", new lab.FileSpout("access.log"));
  builder.setBolt("store", new lab.RedisStoreBolt("redis://127.0.0.1:${server.port}", {
    getDataTypeDescription: () => new lab.RedisDataTypeDescription("LIST"),
    getKeyFromTuple: () => "lines",
    getValueFromTuple: (tuple) => tuple.getString(0),
  })).shuffleGrouping("lines");
  builder.setBolt("broken", new Broken()).shuffleGrouping("lines");
  const topology = builder.createTopology();`);
    }));
});
