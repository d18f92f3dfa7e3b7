/** Tests how stored rows become charts, and how viewers share a reading. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createRealRuntime, getSelfCommand } from "../../../../src/runtime/index.ts";
import { getLocalEndpoint, type ResultsQuery } from "../../../../src/services/index.ts";
import type { StoredTable } from "../../../../src/services/tables/index.ts";
import { groupRedisKeys, splitAtTime } from "../../../../src/services/tables/index.ts";
import { formatResults } from "../../../../src/storm/results/index.ts";
import { chartTable } from "../../../../src/storm/results/stored/chart.ts";
import { type Reading, shareRead } from "../../../../src/storm/results/stored/shared-read.ts";
import { StoredReader } from "../../../../src/storm/results/stored/stored-reader.ts";
import type { StoredResult } from "../../../../src/storm/results/types.ts";

/** Cells have commas between them, and the columns of the key have a star. */
function createTable(head: string, ...lines: string[]): StoredTable {
  const columns = head.split(",").map((name) => {
    return { name: name.replace("*", ""), type: "text" as const, isKey: name.endsWith("*"), isGenerated: false };
  });
  const rows = lines.map((line) => line.split(","));
  return { database: "0", name: "t", type: "table", columns, rows, isTruncated: false };
}

function format(stored: Partial<StoredResult>): string {
  const results = {
    ...{ id: "a-1-1", name: "a", status: "ACTIVE", scheduling: "", engine: "storm-lab" as const, isJava: true },
    ...{ values: {}, omitted: {}, printed: [], errors: [] },
    workers: [{ host: "node1", port: 6700, state: "running" as const }],
    stored: [{ source: "Redis", tables: [], isPartial: false, problem: null, ...stored }],
  };
  return formatResults(results, { language: "en", columns: 40 }).join("\n");
}

describe("a stored table", () => {
  it("has bars for sums by key, and no total if it is cut", () => {
    const table = createTable("city*,cups", "a,1.50", "b,6");
    assert.deepEqual(chartTable(table).rows, [
      { cells: ["b", "6"], share: 1 },
      { cells: ["a", "1.50"], share: 0.25 },
    ]);
    assert.deepEqual([chartTable(table).total, chartTable({ ...table, isTruncated: true }).total], ["7.5", null]);
  });

  it("has a curve for each key of rows with a time", () => {
    const table = chartTable(createTable("city*,minute*,cups", "a,10:02,6", "a,9:58,0", "b,10:00,3"));
    const points = table.curve?.series.map((each) => each.points.map(({ x, value }) => `${x}:${value}`).join(" "));
    assert.deepEqual(points, ["0:0 1:6", "0.5:3"]);
    assert.match(format({ tables: [table] }), /9:58 \.\. 10:02\n {2}a {2}▁+▂+▃+▄+▅+▆+▇+ {2}6\n {2}b +▄ +3\n/);
  });

  it("keeps its bars if a time only tells the last change, or a sum looks like one", () => {
    const { curve, rows } = chartTable(createTable("city*,sum,changed", "a,1000000000,10:00", "b,1250000000,10:01"));
    assert.deepEqual([curve, rows.map(({ share }) => share)], [undefined, [1, 0.8]]);
  });

  it("sends no control characters to a terminal", () => {
    const table = createTable("k*,day*,\u001bv", "\u001ba,20261111,1", "\u001ba,20261112,2");
    assert.equal(format({ tables: [chartTable({ ...table, name: "\u001bt" })] }).includes("\u001b"), false);
  });

  it("is called empty only after all was read", () => {
    assert.match(format({}), /^No results yet: nothing is stored in Redis/);
    assert.match(format({ isPartial: true }), /^Only a part of Redis/);
    assert.match(format({ problem: { en: "away", zh: "away" } }), /^Redis cannot be read.*: away/);
  });
});

describe("keys of Redis", () => {
  it("are split at a time", () => {
    const keys = ["a:2026-11-11 10:00", "2026-11-11 10:00_a", "2026-11-11 10:00", "a:b", "a:13800138000"];
    assert.deepEqual(
      keys.map((key) => splitAtTime(key).join("|")),
      ["a|2026-11-11 10:00", "2026-11-11 10:00|a", ...keys.slice(2)],
    );
  });

  it("are grouped by their beginning, without the transactions of Trident", () => {
    const tables = Object.entries({ "n:a": "[7,3,null]", "n:b": "[7,4]", x: "5" }).map(
      ([name, text]): StoredTable => ({ ...createTable("value"), type: "string", name, rows: [[text]] }),
    );
    const group = (isTrident: boolean) =>
      groupRedisKeys({ tables, count: 3, isTruncated: false }, isTrident).map(
        ({ name, rows }) => `${name} ${rows.join(" ")}`,
      );
    assert.deepEqual(group(true), ["n:* (Redis) a,3 b,4", "* (Redis) x,5"]);
    assert.equal(group(false)[0], "n:* (Redis) a,[7,3,null] b,[7,4]");
  });
});

describe("a shared reading", () => {
  it("serves all viewers, pauses by its cost, and keeps its tables when it is late or fails", async () => {
    let nowMs = 0;
    let expire = () => {};
    const after = (_ms: number, callback: () => void) => {
      expire = callback;
      return { cancel: () => {} };
    };
    const runtime = { clock: { monotonicMs: () => nowMs }, timers: { after } } as Parameters<typeof shareRead>[0];
    const calls: PromiseWithResolvers<Reading>[] = [];
    const read = shareRead(runtime, "Redis", () => {
      const call = Promise.withResolvers<Reading>();
      calls.push(call);
      return call.promise;
    });
    const tables = [chartTable(createTable("k*,v", "a,1"))];
    const viewers = [read(), read()];
    nowMs = 100;
    calls[0]?.resolve({ tables, isPartial: false, problem: null });
    await Promise.all(viewers);
    nowMs = 5099;
    assert.deepEqual([(await read()).problem, calls.length], [null, 1]);
    nowMs = 5100;
    const late = read();
    expire();
    assert.deepEqual([(await late).problem?.en, (await read()).tables], ["it has not answered yet", tables]);
    calls[1]?.reject(new Error("away"));
    await new Promise(setImmediate);
    assert.deepEqual([(await read()).problem?.en, (await read()).tables, calls.length], ["away", tables, 2]);
  });
});

describe("the reader of stored results", () => {
  const runtime = createRealRuntime({ name: "test", self: { command: getSelfCommand() } });
  const submitted = {
    topology: { spouts: new Map(), bolts: new Map(), state_spouts: new Map() },
    conf: { "topology.name": "a", url: "jdbc:mysql://localhost:3306/shop" },
  };

  it("hides passwords, and reads no other database than the topology's", async () => {
    const asked: unknown[] = [];
    const readResults = async ({ databases }: ResultsQuery) => {
      asked.push(databases);
      return { tables: [createTable("name,password", "mei,tulip")], isTruncated: false };
    };
    const services = { find: async () => ({ endpoint: getLocalEndpoint("mysql"), readResults }) };
    const reader = new StoredReader({ runtime, services, loadTopology: async () => submitted });
    const answer = JSON.stringify(await reader.readServices("a-1-1", 10));
    assert.match(answer, /mei/);
    assert.doesNotMatch(answer, /tulip/);
    assert.deepEqual(asked, [["shop"]]);
  });

  it("answers with the reason if the topology cannot be loaded, and tries again", async () => {
    let loads = 0;
    const loadTopology = async () => (++loads === 1 ? Promise.reject(new Error("no code")) : submitted);
    const reader = new StoredReader({ runtime, loadTopology });
    assert.equal((await reader.readStates("a-1-1", ["count"], 10))[0]?.problem?.en, "no code");
    assert.deepEqual(await reader.readStates("a-1-1", ["count"], 10), []);
  });
});
