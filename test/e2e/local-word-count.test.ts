/** Compares the repaired word count, run by the command, with an independent count. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { createTemporaryDirectory, eventually, isSoak, testLanguage, textPattern, timeouts } from "../kit/index.ts";
import { bundledTextTotals, bundledTextUrl, computeDigest, countWords, countWordsOfFile } from "../kit/word-count.ts";
import {
  type JsonResult,
  readPeakMemoryMib,
  runLocalJson,
  shortInput,
  solution,
  starter,
  startLocal,
  writeTopologyFile,
} from "./local-runs.ts";
import { totalsPattern } from "./output-patterns.ts";

const encodeUtf8 = (text: string) => Buffer.from(text, "utf8");
const inputs: ReadonlyArray<readonly [name: string, bytes: Buffer]> = [
  ["an empty file", Buffer.alloc(0)],
  ["one word", encodeUtf8("word")],
  ["CR LF, and a CR that is not at the end of its line", encodeUtf8("a b\r\nb\rc a\r\n\r\na\r")],
  ["no line end at the end", encodeUtf8("a b\nlast line")],
  ["spaces alone, empty lines, tabs", encodeUtf8("   \n\n \n\ta\tb  c \n")],
  [
    "Chinese text",
    encodeUtf8("床前明月光，\n疑是地上霜。 举头望明月， 低头思故乡。\n道可道 非常道 道可道\n".repeat(50)),
  ],
  [
    "words that are names of JavaScript's own",
    encodeUtf8("constructor __proto__ toString __proto__ hasOwnProperty length\n".repeat(20)),
  ],
];

function toMap(counts: Readonly<Record<string, number>>): Map<string, number> {
  return new Map(Object.entries(counts).sort(([a], [b]) => (a < b ? -1 : 1)));
}

describe("the repaired word count", () => {
  for (const workers of isSoak ? [1, 2, 4] : [1, 2]) {
    it(`counts the bundled text correctly, with ${workers} worker(s)`, async () => {
      const { result } = await runLocalJson([solution, "--workers", String(workers)]);
      const counts = toMap(result.counts);
      assert.equal(computeDigest(counts), bundledTextTotals.sha256);
      assert.equal(computeDigest(counts), computeDigest(countWordsOfFile(bundledTextUrl).counts));
      const { spout, split, count } = result.components;
      assert.deepEqual(
        [spout?.emitted, spout?.acked, spout?.failed, split?.executed, count?.executed],
        [bundledTextTotals.lines, bundledTextTotals.lines, 0, bundledTextTotals.lines, bundledTextTotals.words],
      );
    });
  }

  for (const [name, bytes] of inputs) {
    it(`counts ${name} correctly, with 1 and 2 workers`, async () => {
      await using directory = await createTemporaryDirectory();
      const path = directory.join("input.txt");
      await writeFile(path, bytes);
      const { counts } = countWords(bytes);
      const expected = new Map([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
      const runs = ["1", "2"].map((workers) => runLocalJson([solution, "--input", path, "--workers", workers]));
      for (const { result } of await Promise.all(runs)) assert.deepEqual(toMap(result.counts), expected);
    });
  }

  it("counts one line of 100 MB correctly, in bounded memory", async () => {
    await using directory = await createTemporaryDirectory();
    const path = directory.join("long.txt");
    const words = 100_000;
    const file = createWriteStream(path);
    for (let i = 0; i < words; i++) {
      const hasCapacity = file.write(`${i % 10}${"x".repeat(998)} `);
      if (!hasCapacity) await once(file, "drain");
    }
    file.end("end");
    await once(file, "finish");
    await using run = startLocal([solution, "--input", path, "--output", "json"]);
    let peakMib = 0;
    const measure = () => {
      const now = readPeakMemoryMib(run.pid);
      peakMib = Math.max(peakMib, now ?? 0);
      return now === undefined ? true : undefined;
    };
    await eventually(measure, timeouts.command, "the end of the run");
    await run.assertExit(0, timeouts.command);
    // The 100 MB line is in memory about three times: as bytes, as text, and in the last block read. The rest is the
    // program's baseline.
    assert.ok(peakMib > 200 && peakMib < 1000, `${peakMib} MiB`);
    const result = JSON.parse(run.stdout) as JsonResult;
    assert.equal(Object.keys(result.counts).length, 11);
    assert.equal(result.counts.end, 1);
    assert.equal(result.counts[`0${"x".repeat(998)}`], words / 10);
  });
});

describe("the tutorial's word count", () => {
  it("shows its known bugs: every count is doubled, and no tuple is tracked", async () => {
    await using directory = await createTemporaryDirectory();
    const path = directory.join("input.txt");
    const text = encodeUtf8("the cow jumped over the moon\nthe end\n");
    await writeFile(path, text);
    for (const workers of ["1", "2"]) {
      const { result } = await runLocalJson([starter, "--input", path, "--workers", workers]);
      const doubled = [...countWords(text).counts].map(([word, count]): [string, number] => [word, count * 2]);
      assert.deepEqual(toMap(result.counts), new Map(doubled.sort(([a], [b]) => (a < b ? -1 : 1))));
      const [spout] = Object.values(result.components).filter(({ kind }) => kind === "spout");
      assert.deepEqual([spout?.emitted, spout?.acked, spout?.failed], [4, 0, 0]);
    }
  });

  it("prints its whole map for each word, and counts a short built-in text by default", async () => {
    for (const workers of ["1", "2"]) {
      await using run = startLocal([starter, "--workers", workers]);
      await run.assertExit(0, timeouts.command);
      const maps = run.stdout.match(/^\{\S+=\d+.*\}$/gm) ?? [];
      assert.equal(maps.length, 2 * 59);
      assert.match(run.stdout, totalsPattern("counts", 118, /\d+/));
      const { stderr } = await runLocalJson([starter, "--workers", workers]);
      assert.equal(stderr.match(/^\{\S+=\d+.*\}$/gm)?.length, 2 * 59);
    }
  });
});

describe("the output of a run", () => {
  it("ends with one line of JSON: counts, components by id, seconds", async () => {
    const { result } = await runLocalJson([solution, ...shortInput]);
    assert.ok(result.seconds > 0);
    assert.deepEqual(Object.keys(result.components).toSorted(), ["count", "split", "spout"]);
    for (const component of Object.values(result.components)) {
      assert.match(String(component.kind), /^(spout|bolt)$/);
      const { kind: _kind, counters, gauges, ...numbers } = component;
      assert.deepEqual([counters, gauges], [{}, {}]);
      const names = ["acked", "capacity", "completeLatencyMs", "completeLatencyP99Ms", "emitted", "executeLatencyMs"];
      assert.deepEqual(Object.keys(numbers).toSorted(), [
        ...names,
        "executed",
        "failed",
        "processLatencyMs",
        "tasks",
        "transferred",
      ]);
      for (const [name, value] of Object.entries(numbers)) assert.equal(typeof value, "number", name);
    }
  });

  it("has the counters and gauges that components register: by component, counters summed over their tasks", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = `prepare(_conf, context, out) {
        this.out = out;
        this.seen = context.registerCounter("seen");
        this.heavy = context.registerCounter("weight\\x1b");
        context.registerGauge("index", () => context.thisTaskIndex);
      }
      execute(tuple) { this.seen.increment(); this.heavy.increment(tuple.getValue(0)); this.out.ack(tuple); }`;
    const file = await writeTopologyFile(directory, { bolt });
    for (const workers of ["1", "2"]) {
      const { result } = await runLocalJson([file, "--workers", workers]);
      const { counters, gauges } = result.components.b as { counters: object; gauges: Record<string, object> };
      assert.deepEqual(counters, { seen: 5, "weight\u001b": 10 });
      assert.deepEqual(Object.values(gauges.index ?? {}), [0, 1]);
      const metrics =
        / {2}b {2}seen {8}5\n {2}b {2}weight\\x1b {2}10\n {2}b {2}index {7}0 ?\Wtask \d\W+1 ?\Wtask \d\W$/;
      await using run = startLocal([file, "--workers", workers]);
      await run.assertExit(0, timeouts.command);
      assert.match(run.stdout, new RegExp(`^${textPattern(commandTexts.metrics).source}\n${metrics.source}`, "m"));
    }
  });

  it("says that nothing was counted when the file is empty", async () => {
    await using directory = await createTemporaryDirectory();
    const path = directory.join("empty.txt");
    await writeFile(path, "");
    await using run = startLocal([solution, "--input", path]);
    await run.assertExit(0, timeouts.command);
    assert.match(run.stdout, totalsPattern("counts", 0, 0));
  });

  it("is plain lines when piped: components, totals, and the next commands to try", async () => {
    await using run = startLocal([solution]);
    await run.assertExit(0, timeouts.command);
    assert.equal(run.stdout.includes("\u001b"), false);
    assert.match(run.stdout, textPattern(commandTexts.runsHere, { name: "word-count" }));
    assert.match(run.stdout, /\nspout +2 +95,319 +95,319 +0 /);
    assert.match(run.stdout, totalsPattern("counts", 1_131_840, 57_406));
    assert.match(run.stdout, new RegExp(`\n${commandTexts.next[testLanguage]}:\n`));
    assert.equal(run.stderr, "");
  });
});
