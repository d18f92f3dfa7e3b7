/** Checks on real servers that the charts of `results` match the results of direct queries. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as fc from "fast-check";
import { type Database, type Runtime, Scope, type Statement } from "../../../../src/runtime/index.ts";
import type { ResultsQuery } from "../../../../src/services/index.ts";
import { serviceLoaders } from "../../../../src/services/loaders.ts";
import { createMysqlQuery, startPrivateServer } from "../../../../src/services/servers.ts";
import type { UiResultTable } from "../../../../src/storm/client/index.ts";
import { deferStoredReader } from "../../../../src/storm/results/open-stored.ts";
import { stateKeys } from "../../../../src/storm/topology/index.ts";
import { createRealHarness } from "../../../contract/runtime/harness.ts";
import { getExample } from "../../../e2e/topologies-page.ts";
import { interopSkipped } from "../../interop.ts";

type Entry = readonly [key: string, value: number];

const rowsMax = 2000;
const sizeMax = 100_000;
const drawnTables = fc.record({
  size: fc.oneof(
    fc.integer({ min: 1, max: 20 }),
    fc.integer({ min: 1990, max: 4010 }),
    fc.integer({ min: 1, max: sizeMax }),
  ),
  valueMax: fc.constantFrom(9, 5000, 2_000_000_000),
  seed: fc.integer(),
});
const largest = { size: sizeMax, valueMax: 2_000_000_000, seed: 1 };
const runs = { numRuns: 6, endOnFailure: true };

async function drawEntries({ size, valueMax, seed }: typeof largest): Promise<Entry[]> {
  const values = await fc.sample(fc.noBias(fc.integer({ min: 1, max: valueMax })), { numRuns: size, seed });
  return values.map((value, at) => [`词${at}`, value]);
}

function toBatches<T>(items: readonly T[]): T[][] {
  return [...Map.groupBy(items, (_, at) => Math.floor(at / 10_000)).values()];
}

/** Asserts that the chart matches `answer`, which lists all keys with their values in any order. */
function assertTrueBars(table: UiResultTable | undefined, answer: readonly (readonly unknown[])[]): void {
  assert.ok(table !== undefined);
  const values = new Map(answer.map(([key, value]) => [key, Number(value)]));
  const top = [...values.values()].sort((a, b) => b - a).slice(0, rowsMax);
  assert.deepEqual([table.size, new Set(table.rows.map(({ cells }) => cells[0])).size], [answer.length, top.length]);
  assert.deepEqual(
    table.rows.map(({ cells, share }) => [values.get(cells[0]), Number(cells[1]), share]),
    top.map((value) => [value, value, value / (top[0] ?? 0)]),
  );
}

function summarize({ name, rows, curve, total }: UiResultTable): string {
  const form = curve?.series.map((each) => `${each.name}=${each.points.map(({ value }) => value)}`).join(" ");
  const lines = rows.slice(0, 2).map(({ cells, share }) => `${cells}${share === null ? "" : " #"}`);
  return `${name}${total ?? ""}: ${form ?? lines.join("; ")}`;
}

/** Returns a runtime in which each poll is due immediately and scans one page, and no response times out. */
function withRacingClock(runtime: Runtime): Runtime {
  let nowMs = 0;
  const clock = { ...runtime.clock, monotonicMs: () => (nowMs += 100_000) };
  return { ...runtime, clock, timers: { ...runtime.timers, after: () => ({ cancel: () => {} }) } };
}

async function startServer(
  runtime: Runtime,
  scope: Scope,
  server: "redis" | "mysql",
  folder: string,
  args: string[] = [],
) {
  const endpoint = await startPrivateServer(runtime, scope, { server, folder, args, signal: scope.signal });
  const read = (await serviceLoaders[server].loadResults?.()) ?? assert.fail("no reader");
  const url = `${server}://127.0.0.1:${endpoint.port}`;
  const openReader = ({ isExternal = false, database = "shop" } = {}) => {
    const readResults = (query: ResultsQuery) => read(runtime, endpoint, { ...query, isExternal });
    const services = { find: async () => ({ endpoint, readResults }) };
    const loadTopology = async () => ({
      topology: { spouts: new Map([["$mastercoord", {} as never]]), bolts: new Map(), state_spouts: new Map() },
      conf: { "topology.name": "named", url: `${server}://localhost/${database}` },
    });
    const getReader = deferStoredReader({ runtime: withRacingClock(runtime), services, loadTopology });
    return async () => {
      const [result] = await (await getReader()).readServices("named-1-1", rowsMax);
      assert.equal(result?.problem, null);
      return result;
    };
  };
  return { endpoint, url, openReader };
}

describe("a chart of MySQL", { skip: interopSkipped }, () => {
  it("matches a direct query, or falls back to a table", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using scope = new Scope(runtime);
      const { endpoint, openReader } = await startServer(runtime, scope, "mysql", directory);
      const query = createMysqlQuery(runtime, endpoint);
      const types = fc.constantFrom("BIGINT", "DECIMAL(14,2)", "DOUBLE");
      const property = fc.property(drawnTables, types, fc.integer({ min: 1, max: 3000 }), async (drawn, type, keys) => {
        await query(`DROP DATABASE IF EXISTS shop; CREATE DATABASE shop; USE shop;
          CREATE TABLE counts (k VARCHAR(9) PRIMARY KEY, n ${type}); CREATE TABLE log (k VARCHAR(9), n BIGINT, INDEX (n, k));
          CREATE TABLE timed (k VARCHAR(9), n ${type}, t DATETIME); CREATE VIEW sums AS SELECT k, SUM(n) s FROM log GROUP BY k`);
        const entries = await drawEntries(drawn);
        const logged = entries.map(([, n], at) => [`k${at % keys}`, `${n}`]);
        const values = {
          counts: entries.map(([k, n]) => `('${k}', ${n})`),
          log: logged.map(([k, n]) => `('${k}', ${n})`),
          timed: entries.map(([, n], at) => `('k${at % 11}', ${n}, '2026-11-11' + INTERVAL ${at} DIV 11 MINUTE)`),
        };
        for (const [table, rows] of Object.entries(values))
          for (const batch of toBatches(rows)) await query(`INSERT INTO shop.${table} VALUES ${batch}`);
        const [sums, counts, log, timed] = (await openReader()()).tables;
        assertTrueBars(counts, await query("SELECT * FROM shop.counts"));
        assertTrueBars(sums, await query("SELECT k, SUM(n) FROM shop.log GROUP BY k"));
        if (drawn.size <= keys) assertTrueBars(log, await query("SELECT * FROM shop.log"));
        else
          assert.deepEqual(
            log?.rows,
            logged
              .slice(-rowsMax)
              .reverse()
              .map((cells) => ({ cells, share: null })),
          );
        if (drawn.size >= 22) assert.equal(timed?.curve?.series.length, 8);
        for (const { name, points } of timed?.curve?.series ?? []) {
          const answer = await query(
            `SELECT n FROM shop.timed WHERE k = '${name}' AND t >= '${timed?.curve?.from}' ORDER BY t`,
          );
          assert.deepEqual(
            points.map(({ value }) => value),
            answer.flat().map(Number),
          );
        }
      });
      await fc.assert(property, { ...runs, examples: [[largest, "BIGINT", 2500]] });
    }));

  it("is drawn only if the table's columns are unambiguous, and tolerates a broken SQL view", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using scope = new Scope(runtime);
      const { endpoint, openReader } = await startServer(runtime, scope, "mysql", directory);
      const query = createMysqlQuery(runtime, endpoint);
      await query(`CREATE DATABASE other; CREATE TABLE other.t SELECT 1 n; CREATE DATABASE shop; USE shop;
        CREATE TABLE calls (account TEXT, tag TEXT, start_time TIME, count INT);
        INSERT INTO calls VALUES ('a','in','9:00',5), ('a','out','11:00',2), ('a','in','10:00',6), ('a','out','9:00',1);
        CREATE TABLE changed (id INT AUTO_INCREMENT PRIMARY KEY, k TEXT, time INT, t DATE);
        INSERT INTO changed VALUES (1,'a',1700000009,'2026-01-01'), (2,'b',1700000001,'2026-01-02');
        CREATE TABLE opaque (k CHAR(9) PRIMARY KEY, n INT, previous INT); INSERT INTO opaque VALUES ('b',90,10), ('a',40,39);
        CREATE TABLE users (name TEXT, 密码 INT); INSERT INTO users VALUES ('mei',123456)`);
      assert.deepEqual((await openReader({ isExternal: true, database: "" })()).tables, []);
      const read = openReader();
      const before = await read();
      assert.deepEqual(before.tables.map(summarize), [
        "shop.calls (MySQL): a,out,11:00:00,2; a,in,10:00:00,6",
        "shop.changed (MySQL): 1,a,1700000009,2026-01-01 #; 2,b,1700000001,2026-01-02 #",
        "shop.opaque (MySQL): b,90,10; a,40,39",
        "shop.users (MySQL): mei,*****",
      ]);
      assert.match(before.notes?.[0]?.en ?? "", /CREATE VIEW/);
      await query(`USE shop; CREATE TABLE counts (word TEXT, n INT); INSERT INTO counts VALUES ('a',1), ('b',1), ('b',2);
        ${getExample("Results in a database")}
        CREATE VIEW broken AS SELECT k, n FROM opaque; DROP TABLE opaque`);
      const after = await read();
      assert.deepEqual(after.tables.slice(0, 2).map(summarize), [
        "shop.calls_by_tag (MySQL): a in=5,6 a out=1,2",
        "shop.top_words (MySQL): b,2 #; a,1 #",
      ]);
      assert.match(String(after.notes?.map(({ en }) => en)), /^shop\.broken \(MySQL\) .*: View .*$/);
    }));
});

describe("a chart of Redis or of a state", { skip: interopSkipped }, () => {
  const open = async (runtime: Runtime, scope: Scope, url: string): Promise<Database> =>
    scope.own(await runtime.databases.open(url), (each) => each.close());

  it("has only the topology's own keys if the server is the user's", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using scope = new Scope(runtime);
      const { url, openReader } = await startServer(runtime, scope, "redis", directory);
      const strings = ["named:a", 1, "diary", "rain", "session:1", "x"];
      for (const database of [0, 1])
        await (await open(runtime, scope, `${url}/${database}`)).run([
          ["MSET", ...strings],
          ["HSET", "marks", "mei", 97],
        ]);
      const { tables } = await openReader({ isExternal: true, database: "" })();
      assert.deepEqual(
        tables.map(({ name }) => name),
        ["named:* (Redis)"],
      );
    }));

  it("matches a direct query whenever it is shown, also during a scan", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using scope = new Scope(runtime);
      const { url, openReader } = await startServer(runtime, scope, "redis", directory);
      const redis = await open(runtime, scope, url);
      const kinds = ["hash", "zset", "strings"] as const;
      const property = fc.property(drawnTables, fc.constantFrom(...kinds), async (drawn, kind) => {
        await redis.run([["FLUSHALL"]]);
        const answer: unknown[][] = [];
        for (const batch of toBatches(await drawEntries(drawn))) {
          const keys = batch.map(([k]) => k);
          const commands: Record<typeof kind, Statement[]> = {
            hash: [
              ["HSET", "t", ...batch.flat()],
              ["HMGET", "t", ...keys],
            ],
            zset: [
              ["ZADD", "t", ...batch.flatMap(([k, n]) => [n, k])],
              ["ZMSCORE", "t", ...keys],
            ],
            strings: [
              ["MSET", ...batch.flatMap(([k, n]) => [`t:${k}`, n])],
              ["MGET", ...keys.map((k) => `t:${k}`)],
            ],
          };
          const [, values] = (await redis.run(commands[kind])) as string[][];
          answer.push(...keys.map((key, at) => [key, values?.[at]]));
        }
        await redis.run([["HSET", "named", "a", 1]]);
        const read = openReader();
        let result = await read();
        if (kind !== "zset" && drawn.size > rowsMax) assert.deepEqual(result.scan, { shownFromMs: null });
        for (; result.scan !== undefined; result = await read())
          assert.deepEqual(result.tables.map(summarize), ["named (Redis): a,1 #"]);
        assertTrueBars(result.tables[1], answer);
        assertTrueBars((await read()).tables[1], answer);
      });
      await fc.assert(property, { ...runs, numRuns: 10, examples: kinds.map((kind) => [largest, kind]) });
    }));

  it("ranks and sums a whole state", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using scope = new Scope(runtime);
      const { url } = await startServer(runtime, scope, "redis", directory);
      const entries = await drawEntries({ ...largest, size: 12_000 });
      for (const database of [url, `sqlite:${directory}/state.db`]) {
        await (await open(runtime, scope, database)).write(new Map(entries.map(([k, n]) => [`n:["${k}"]`, `${n}`])));
        const state = { name: "n", stream: "s", index: 0, address: database, form: "rows" };
        const loadTopology = async () => ({
          topology: {
            spouts: new Map(),
            bolts: new Map().set("b", { common: {}, bolt_object: {} }),
            state_spouts: new Map(),
          },
          conf: { "topology.name": "a", [stateKeys.tridentStates]: [state] },
        });
        const reader = await deferStoredReader({ runtime: withRacingClock(runtime), loadTopology })();
        const read = async () => (await reader.readStates("a-1-1", ["b"], rowsMax))[0];
        let result = await read();
        assert.deepEqual(result?.scan, { shownFromMs: null });
        for (; result?.scan !== undefined; result = await read()) assert.equal(result.tables.length, 0);
        assertTrueBars(result?.tables[0], entries);
        assert.equal(result?.tables[0]?.total, entries.reduce((sum, [, n]) => sum + n, 0).toLocaleString("en-US"));
      }
    }));

  it("sums no unrelated keys, shows no password, writes nothing, and works without the MEMORY command", () =>
    createRealHarness().run(async ({ runtime, directory }) => {
      await using scope = new Scope(runtime);
      const { url, openReader } = await startServer(runtime, scope, "redis", directory, [
        "--rename-command",
        "MEMORY",
        "GONE",
      ]);
      const redis = await open(runtime, scope, url);
      await redis.run([
        ["MSET", "orders", 12, "yuan", 9100, "n:a", "[7,3,null]", "n:b", "[7,4]", 'state:["a"]', 1],
        ["MSET", "day:a:2026-11-12", 2, "day:a:2026-11-11", 5, "student:2021010112", 80, "student:2021010113", 70],
        ["HSET", "user:1", "name", "admin", "password", "made-up"],
        ["RPUSH", "list", 1, 2],
      ]);
      const countChanges = async () => /changes_since_last_save:(\d+)/.exec(String(await redis.run([["INFO"]])))?.[1];
      const before = await countChanges();
      assert.deepEqual((await openReader()()).tables.map(summarize), [
        "* (Redis): yuan,9100 #; orders,12 #",
        "day:* (Redis): a=5,2",
        "list (Redis): 1; 2",
        "n:* (Redis): b,4 #; a,3 #",
        "student:* (Redis): 2021010112,80 #; 2021010113,70 #",
        "user:1 (Redis): name,admin; password,*****",
      ]);
      assert.equal(await countChanges(), before);
    }));
});
