/** Tests sinks in whole topologies on virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { RedisDataTypeDescription, SqliteInsertBolt, type StormTopology, TopologyBuilder } from "../../../src/index.ts";
import type { Database } from "../../../src/runtime/index.ts";
import { ListRecord, listSpout } from "../../kit/list-spout.ts";
import { VirtualCluster, withCode } from "../../kit/virtual-cluster.ts";

const address = "sqlite:/data/counts.db";

function buildWriterTopology(
  items: readonly (readonly unknown[])[],
  record: ListRecord,
  bolt: SqliteInsertBolt,
): StormTopology {
  const builder = new TopologyBuilder();
  builder.setSpout("counts", listSpout(items, record, { fields: ["word", "count"], replay: false }));
  builder.setBolt("store", bolt).shuffleGrouping("counts");
  return builder.createTopology();
}

function open(cluster: VirtualCluster): Promise<Database> {
  return cluster.finish(cluster.runtime.databases.open(address), "the database");
}

async function select(cluster: VirtualCluster, query: string): Promise<unknown[][]> {
  const database = await open(cluster);
  const [rows] = (await cluster.finish(database.run([[query]]), "the rows")) as [Record<string, unknown>[]];
  return rows.map((row) => Object.values(row));
}

describe("SqliteInsertBolt", () => {
  it("acks each tuple whose row is written, and writes in batches", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const items = Array.from({ length: 5000 }, (_, index) => [`word ${index}`, index]);
    const beganMs = cluster.world.nowMs;
    await cluster.complete(buildWriterTopology(items, record, new SqliteInsertBolt(address).withTableName("counts")));
    assert.deepEqual([record.acks.length, record.fails.length], [5000, 0]);
    assert.deepEqual(await select(cluster, "SELECT word, count FROM counts ORDER BY count"), items);
    assert.ok(cluster.world.nowMs - beganMs < 1000, "it does not sync for each of them");
  });

  it("stores booleans as integers and lists as JSON, and keeps null and bytes", async () => {
    const cluster = new VirtualCluster();
    const items = [
      ["yes", true],
      ["list", [1, { a: null }]],
      ["nothing", null],
      ["bytes", Uint8Array.of(0, 255)],
    ];
    await cluster.complete(
      buildWriterTopology(items, new ListRecord(), new SqliteInsertBolt(address).withTableName('a "table"')),
    );
    const rows = await select(cluster, 'SELECT count FROM "a ""table"""');
    assert.deepEqual(rows.flat(), [1, '[1,{"a":null}]', null, Uint8Array.of(0, 255)]);
  });

  it("stores whole numbers without a fraction in any column, and leaves other tables alone", async () => {
    const cluster = new VirtualCluster();
    const database = await open(cluster);
    const tables = ["CREATE TABLE entries (id, body)", "CREATE TABLE people (word, count VARCHAR(20))"];
    await cluster.finish(database.run(tables.map((table) => [table])), "the tables");
    const items = [
      [7, 13800138000],
      [true, 0.5],
      [new Date(0), new Map([["a", 2n ** 63n]])],
    ];
    await cluster.complete(
      buildWriterTopology(items, new ListRecord(), new SqliteInsertBolt(address).withTableName("people")),
    );
    assert.deepEqual(await select(cluster, "SELECT CAST(word AS TEXT), count FROM people"), [
      ["7", "13800138000"],
      ["1", "0.5"],
      ["1970-01-01T00:00:00.000Z", '{"a":9223372036854775808}'],
    ]);
    assert.deepEqual(
      await select(cluster, "SELECT sql FROM sqlite_schema"),
      tables.map((table) => [table]),
    );
  });

  it("fails a tuple that the table refuses, and no other", async () => {
    const cluster = new VirtualCluster();
    const database = await open(cluster);
    const table = "CREATE TABLE counts (word TEXT PRIMARY KEY, count INTEGER CHECK (count <> 13))";
    await cluster.finish(database.run([[table]]), "the table");
    const record = new ListRecord();
    const items = Array.from({ length: 40 }, (_, index) => [`word ${index % 30}`, index]);
    const bolt = new SqliteInsertBolt(address).withInsertQuery("INSERT OR REPLACE INTO counts VALUES (?, ?)");
    await cluster.complete(buildWriterTopology(items, record, bolt));
    assert.deepEqual(record.fails, [13]);
    assert.equal(record.acks.length, 39);
    assert.deepEqual(await select(cluster, "SELECT count(*), max(count) FROM counts"), [[29, 39]]);
    assert.match(cluster.errors[0]?.message ?? "", /CHECK constraint failed/);
  });

  it("fails tuples while the disk is full, and writes their replays afterwards", async () => {
    const cluster = new VirtualCluster();
    const record = new ListRecord();
    const builder = new TopologyBuilder();
    builder.setSpout(
      "counts",
      listSpout(
        [
          ["a", 1],
          ["b", 2],
        ],
        record,
        { fields: ["word", "count"] },
      ),
    );
    builder.setBolt("store", new SqliteInsertBolt(address)).shuffleGrouping("counts");
    await open(cluster);
    cluster.world.setDisk("local", { full: true });
    const running = await cluster.submit(builder.createTopology());
    await cluster.runUntil(() => record.fails.length > 3, "some fail");
    assert.equal(record.acks.length, 0);
    cluster.world.setDisk("local", { full: false });
    await cluster.finish(running.waitForCompletion(), "the end");
    await cluster.finish(running.kill(), "the end of the bolt");
    assert.deepEqual(await select(cluster, "SELECT * FROM tuples ORDER BY word"), [
      ["a", 1],
      ["b", 2],
    ]);
  });
});

describe("RedisDataTypeDescription", () => {
  it("requires an additional key for HASH, SORTED_SET and GEO, as Storm's does", () => {
    for (const type of ["HASH", "SORTED_SET", "GEO"] as const)
      assert.throws(() => new RedisDataTypeDescription(type), withCode("SL-REDIS-MAPPER"));
    assert.equal(new RedisDataTypeDescription("LIST").dataType, "LIST");
  });
});
