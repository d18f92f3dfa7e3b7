import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Scope } from "../../../src/runtime/index.ts";
import { createMysqlQuery, startPrivateServer } from "../../../src/services/servers.ts";
import { readMysqlTables, readRedisTables, type StoredTables } from "../../../src/services/tables/index.ts";
import { createRealHarness } from "../../contract/runtime/harness.ts";
import { interopSkipped } from "../interop.ts";

const limits = { tables: 10, rows: 2, cellLength: 8 };
const summarize = ({ tables }: StoredTables) => tables.map(({ name, rows, isTruncated }) => [name, rows, isTruncated]);

describe("the reader of stored results", { skip: interopSkipped }, () => {
  it("reads each type of Redis within its limits, and writes nothing", () =>
    createRealHarness().run(async ({ runtime, directory: folder }) => {
      await using scope = new Scope(runtime);
      const { port } = await startPrivateServer(runtime, scope, { server: "redis", folder, signal: scope.signal });
      const open = async () =>
        scope.own(await runtime.databases.open(`redis://127.0.0.1:${port}`), (each) => each.close());
      const writer = await open();
      const reader = await open();
      await writer.run([
        ["SET", "a*", "一二三四五六七八九"],
        ["HSET", "ab", "f", 1],
        ["RPUSH", "c", 1, 2, 3],
        ["SADD", "d", "m"],
        ["ZADD", "e", 1, "x", 3, "y", 2, "z"],
        ["PFADD", "f", "x", "y"],
        ["SELECT", 3],
        ["SADD", "g", ...Array.from({ length: 2500 }, (_, at) => `m${at}`)],
      ]);
      const countChanges = async () => /changes_since_last_save:(\d+)/.exec(String(await writer.run([["INFO"]])))?.[1];
      const before = await countChanges();
      const large = await readRedisTables(reader, { ...limits, rows: 2500 }, { databases: [3] });
      assert.deepEqual([large.tables[0]?.rows.length, large.tables[0]?.isTruncated, large.count], [2500, false, 7]);
      assert.equal(await countChanges(), before);
      assert.deepEqual(summarize(await readRedisTables(reader, limits, { databases: [0] })), [
        ["a*", [["一二三四五六七八"]], true],
        ["ab", [["f", "1"]], false],
        ["c", [["1"], ["2"]], true],
        ["d", [["m"]], false],
        [
          "e",
          [
            ["y", "3"],
            ["z", "2"],
          ],
          true,
        ],
        ["f", [["2"]], false],
      ]);
      const few = await readRedisTables(reader, limits, { collectionsMax: 1 });
      assert.deepEqual([few.tables.map(({ name }) => name), few.isTruncated], [["a*", "ab", "f"], true]);
      assert.equal((await readRedisTables(reader, limits, { prefix: "a*" })).tables.length, 1);
      assert.equal((await readRedisTables(reader, { ...limits, tables: 6 })).isTruncated, true);
      assert.equal((await readRedisTables(reader, { ...limits, tables: 7 })).isTruncated, false);
      await writer.run([["RPUSH", "large", ...Array.from({ length: 12 }, () => "x".repeat(1_000_000))]]);
      const [list] = (await readRedisTables(reader, { ...limits, rows: 100 }, { prefix: "large" })).tables;
      assert.ok(list !== undefined && list.rows.length >= 1 && list.rows.length <= 5);
    }));

  it("reads the last rows of MySQL's tables, and knows their columns", () =>
    createRealHarness().run(async ({ runtime, directory: folder }) => {
      await using scope = new Scope(runtime);
      const endpoint = await startPrivateServer(runtime, scope, { server: "mysql", folder, signal: scope.signal });
      const query = createMysqlQuery(runtime, endpoint);
      await query(`CREATE DATABASE shop; USE shop;
      CREATE TABLE \`order\` (id INT AUTO_INCREMENT PRIMARY KEY, item TEXT);
      CREATE TABLE times (at TIMESTAMP DEFAULT CURRENT_TIMESTAMP);
      CREATE VIEW items AS SELECT item FROM \`order\`;
      INSERT INTO \`order\` (item) VALUES ('tea'), ('茶\\t\\n\\\\n'), (NULL);`);
      assert.deepEqual(await query("SELECT 'NULL', NULL, 1.50; SELECT ''"), [["NULL", null, "1.50"], [""]]);
      await assert.rejects(createMysqlQuery(runtime, { ...endpoint, port: 1 })("SELECT 1"), {
        code: "SL-SERVICE-QUERY",
      });
      const read = await readMysqlTables(query, limits);
      assert.deepEqual(summarize(read), [
        [
          "order",
          [
            ["2", "茶\t\n\\n"],
            ["3", null],
          ],
          true,
        ],
        ["times", [], false],
      ]);
      assert.deepEqual(
        read.tables.flatMap(({ columns }) => columns),
        [
          { name: "id", type: "number", isKey: true, isGenerated: true },
          { name: "item", type: "text", isKey: false, isGenerated: false },
          { name: "at", type: "time", isKey: false, isGenerated: true },
        ],
      );
      await assert.rejects(query("SELECT * FROM shop.missing;"), { code: "SL-SERVICE-QUERY" });
    }));
});
