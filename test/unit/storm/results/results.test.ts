/** Tests how results are truncated, found in logs, explained and formatted. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { formatValues } from "../../../../src/storm/results/format.ts";
import { formatResults, type TopologyResults } from "../../../../src/storm/results/index.ts";
import { PrintedLines } from "../../../../src/storm/results/printed-lines.ts";
import { texts } from "../../../../src/storm/results/texts.ts";
import { throttle } from "../../../../src/storm/results/throttle.ts";
import { limitValues } from "../../../../src/storm/results/values.ts";
import { inOrder, textPattern } from "../../../kit/index.ts";

const worker = { host: "node2", port: 6700, state: "running" } as const;
const empty: TopologyResults = {
  ...{ id: "wc-1-1", name: "wc", status: "ACTIVE", scheduling: "", engine: "storm-lab", isJava: false },
  ...{ values: {}, omitted: {}, printed: [], workers: [worker], errors: [] },
};
const format = (change: Partial<TopologyResults>) =>
  formatResults({ ...empty, ...change }, { language: "en" }).join("\n");

describe("published values", () => {
  it("become bars, tables or one line, by their type", () => {
    const values = {
      counts: { b: 1, "\u001b[2J": 2, 中文: 4 },
      top: [{ url: "/a", hits: 1000 }, { url: "/b" }, { url: "/c" }, { url: "/d" }],
      pairs: [
        ["x", 2],
        ["y", 0],
      ],
      names: { a: "b" },
      list: [1, "two"],
      sum: 12_345,
    };
    assert.deepEqual(formatValues(values, { language: "en", columns: 23, ascii: true, rowsMax: 3 }), [
      ...["counts: 7 total, 3 distinct", "  中文     4  ########", "  \\x1b[2J  2  ####", "  b        1  ##"],
      ...["top: first 3 of 4", "  url   hits", "  /a   1,000", "  /b", "  /c"],
      ...["pairs:", "  x  2  ##############", "  y  0", "names:", "  a  b", 'list: [1,"two"]', "sum: 12,345"],
    ]);
  });

  it("are truncated to a limited size, and keep their largest entries, their exact sum and the small values", () => {
    const counts = Object.fromEntries(Array.from({ length: 40_000 }, (_, index) => [`word-${index}`, index]));
    const limited = limitValues({
      values: { counts, nested: { counts }, text: "x".repeat(300_000), small: [1, 2] },
      omitted: {},
    });
    assert.ok(JSON.stringify(limited).length < 270_000);
    assert.deepEqual(Object.keys(limited.omitted).sort(), ["counts", "nested", "text"]);
    const text = format(limited);
    assert.match(text, /^counts: 799,980,000 total, up to 40,000 distinct\n {2}word-39999 +39,999\n/m);
    assert.match(
      text,
      inOrder(
        textPattern(texts.cut, { names: /.*counts.*/ }),
        textPattern(texts.listAll, { command: "storm-lab results wc --all" }),
      ),
    );
    assert.match(text, /^small: \[1,2\]$/m);
  });

  it("are cached, so that frequent requests use only a bounded share of the time", async () => {
    let nowMs = 0;
    let reads = 0;
    const clock = { monotonicMs: () => nowMs } as Parameters<typeof throttle>[0]["clock"];
    const read = throttle({ clock }, 0.1, async () => {
      nowMs += 100;
      return ++reads;
    });
    assert.deepEqual(await Promise.all([read(), read()]), [1, 1]);
    nowMs = 999;
    assert.equal(await read(), 1);
    nowMs = 1000;
    assert.equal(await read(), 2);
  });
});

describe("printed lines", () => {
  const parse = (...lines: string[]) => {
    const printed = new PrintedLines();
    for (const line of lines) printed.add(line.replace(/^@/, "2026-01-31 12:00:00.000 "));
    return printed.list().map(({ component, tasks, lines }) => [component, tasks, lines.map(({ text }) => text)]);
  };

  it("start again with each worker in a slot", () => {
    const start = "Launching worker for wc-1-1 on n:6700 with id w";
    assert.deepEqual(
      parse(
        "@worker split-executor[3, 3] [INFO] from the first worker",
        `@o.a.s.d.w.Worker main [INFO] ${start}`,
        "@worker count-executor[8, 8] [INFO] from the second worker",
        `@worker main [INFO] ${start}`,
        "@worker count-executor[8, 8] [INFO] from the third worker",
        `@worker count-executor[8, 8] [INFO] ${start}`,
      ),
      [[null, [8, 8], ["from the third worker", start]]],
    );
  });

  it("are told apart from Apache Storm 2.8.3's log lines in a Java program's output", () => {
    assert.deepEqual(
      parse(
        "@o.a.s.e.b.BoltExecutor Thread-18-count-executor[8, 8] [INFO] Prepared bolt count:[8]",
        "@o.e.WordCountBolt Thread-18-count-executor[8, 8] [INFO] {the=1}",
        "a second line",
        "@o.a.s.d.w.Worker main [INFO] Worker has topology config",
        "@s.s.ConnectionHooks Thread-19-orders-executor[6, 6] [INFO] connection to a:9092 (kafka) by a.B: mapped",
        "@o.a.k.c.c.i.ClassicKafkaConsumer Thread-19-orders-executor[6, 6] [INFO] Seeking to offset 120",
        "a second line of Storm",
        "@o.a.s.s.b.PrinterBolt Thread-19-print-executor[9, 10] [INFO] of storm-starter",
        "@o.a.s.t.ShellBolt Thread-20 [INFO] ShellLog pid:7, name:split splitting",
        "@o.e.Report Timer-0 [INFO] each minute",
      ),
      [
        [null, [8, 8], ["{the=1}", "a second line"]],
        [null, [9, 10], ["of storm-starter"]],
        ["split", null, ["splitting"]],
        [null, null, ["each minute"]],
      ],
    );
  });

  it("are kept for a quiet task while another task prints many long lines", () => {
    const many = Array.from(
      { length: 50 },
      (_, index) => `@STDIO a b-executor[2, 2] [INFO] ${"x".repeat(600)}${index}`,
    );
    assert.deepEqual(parse("@worker main [INFO] Launching", "@STDIO q-executor[1, 1] [INFO] [INFO] once", ...many), [
      [null, [1, 1], ["[INFO] once"]],
      [null, [2, 2], Array(10).fill(`${"x".repeat(500)}…`)],
    ]);
  });
});

describe("missing results", () => {
  const matchError = (age: string, error: string) =>
    textPattern(texts.error, { component: "b", age, error, command: "storm-lab get-errors wc --verbose" });
  const cases: readonly (readonly [string, Partial<TopologyResults>, RegExp])[] = [
    ["no task publishes", {}, /no task has published.*\nCall context\.publish/],
    ["no Java task prints", { isJava: true }, textPattern(texts.nothingInJava, { command: "storm-lab logs wc" })],
    ["an error is new", { errors: [{ component: "b", error: "no", secondsAgo: 180 }] }, matchError("3m ago", "no")],
    ["an error is old", { errors: [{ component: "b", error: "no", secondsAgo: 1800 }] }, /^No results yet(?!.*error)/s],
    ["there is no slot", { workers: [] }, textPattern(texts.noWorkers, { command: "storm-lab status" })],
    [
      "the topology is inactive",
      { status: "INACTIVE" },
      textPattern(texts.inactive, { command: "storm-lab activate wc" }),
    ],
    [
      "the workers of an inactive topology have not opened their components",
      { status: "INACTIVE", workers: [{ ...worker, state: "starting" }], values: { counts: [1] } },
      textPattern(texts.notOpened, {}),
    ],
    [
      "the workers start",
      { workers: [{ ...worker, state: "starting" }] },
      textPattern(texts.starting, { command: "storm-lab results wc --watch" }),
    ],
    [
      "one worker starts",
      { values: { a: 1 }, workers: [{ ...worker, state: "starting" }] },
      textPattern(texts.someStarting, { workers: "node2:6700" }),
    ],
    [
      "a bolt has failed",
      {
        errors: [
          {
            component: "b",
            secondsAgo: 0,
            error:
              "Error: no\n    at f (/p/node_modules/x/i.js:1:2)\n    at B.execute (file:///p/topology.ts:7:9)\n    at g (/p/g.ts:1:1)",
          },
        ],
      },
      matchError(texts.withinMinute.en, "Error: no (topology.ts:7)"),
    ],
    [
      "a Java bolt has failed",
      {
        errors: [
          {
            component: "b",
            secondsAgo: 0,
            error: [
              "java.lang.RuntimeException: java.lang.NumberFormatException: x",
              "\tat org.apache.storm.executor.Executor.accept(Executor.java:301)",
              "Caused by: java.lang.NumberFormatException: x",
              "\tat java.base/java.lang.Integer.parseInt(Integer.java:668)",
              "\tat org.example.B.execute(B.java:12)",
            ].join("\n"),
          },
        ],
      },
      matchError(texts.withinMinute.en, "java.lang.NumberFormatException: x (B.java:12)"),
    ],
    [
      "a supervisor is down",
      { workers: [{ ...worker, state: "unreachable" }] },
      textPattern(texts.unreachable, { workers: "node2:6700" }),
    ],
    [
      "Apache Storm runs on hosts",
      { engine: "apache-storm", workers: [{ ...worker, state: "unreachable" }] },
      textPattern(texts.apacheElsewhere, { workers: "node2:6700", command: "storm-lab logs wc" }),
    ],
  ];
  for (const [reason, change, pattern] of cases)
    it(`are explained when ${reason}`, () => assert.match(format(change), pattern));
});
