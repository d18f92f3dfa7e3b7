/** Gives the judges of the course project the results of right and wrong programs, which see only the log's text. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { createCase, fileStages } from "../../../labs/access-log/checks/file-stages.ts";
import {
  compareAfterKill,
  compareBeforeKill,
  generateCrashTestLog,
  type Row,
} from "../../../labs/access-log/checks/trial-log.ts";
import { describeNoTopology } from "../../../src/storm/java/local/index.ts";
import { createInputRandom } from "../../../src/teaching/lab-engine/index.ts";
import { assertEvery, repositoryRoot } from "../../kit/index.ts";
import { assertFailure } from "./assert-failure.ts";

type Failure = [reason: string, ...values: (string | number)[]];
type Lines = readonly string[];
type View = ReturnType<typeof parse>[number];

const seeds = Array.from({ length: 50 }, (_, index) => 7919 * index);

function parse(lines: Lines, pattern = /^(\S+) (\d+) (\S+) ([^? ]+)\S* 200$/) {
  return lines.flatMap((line) => {
    const [, id, time, visitor = "", page = ""] = pattern.exec(line) ?? [];
    return id === undefined ? [] : [{ id, time: Number(time), visitor, page }];
  });
}
const parseAnyStatus = (lines: Lines) => parse(lines, /^(\S+) (\d+) (\S+) ([^? ]+)\S* \d+$/);
const parseWithQuery = (lines: Lines) => parse(lines, /^(\S+) (\d+) (\S+) (\S+) 200$/);
const dropRepeats = (views: View[]) => [...new Map(views.map((view) => [view.id, view])).values()];

function count(views: View[]): Row[] {
  return [...Map.groupBy(views, ({ page }) => page)].map(([page, own]) => ({
    page,
    pv: own.length,
    uv: new Set(own.map(({ visitor }) => visitor)).size,
  }));
}

const printViews = (views: View[]) => views.map(({ id, page }) => `view ${id} ${page}`);

function printTotals(views: View[], toSite = (view: View) => view): string[] {
  const site = views.map((view) => ({ ...toSite(view), page: "site" }));
  return count([...views, ...site]).map(({ page, pv, uv }) => `total ${page} ${pv} ${uv}`);
}

function printTop(views: View[], { length = 15_000, breaksTies = true, shift = 0 } = {}): string[] {
  return [1, 2, 3, 4, 5, 6, 7, 8, 9].map((slide) => {
    const end = 5000 * slide;
    const rows = count(views.filter(({ time }) => time <= end && end - time < length));
    rows.sort((a, b) => b.pv - a.pv || (breaksTies ? a.page.localeCompare(b.page) : 0));
    return ["top", end + shift, ...rows.slice(0, 3).map(({ page, pv }) => `${page}=${pv}`)].join(" ");
  });
}

describe("the project's stages with a file", () => {
  const right = null;
  const programs: [keyof typeof fileStages, string, (lines: Lines) => Lines, Failure | null][] = [
    ["views", "right, with a logger", (lines) => printViews(parse(lines)).map((line) => `[INFO] ${line}`), right],
    ["views", "any status", (lines) => printViews(parseAnyStatus(lines)), ["not-a-view"]],
    ["views", "keeps the query", (lines) => printViews(parseWithQuery(lines)), ["wrong-page", "?from"]],
    ["views", "two spouts", (lines) => printViews(parse([...lines, ...lines])), ["wrong-view-count", 2]],
    ["views", "reads the sample", () => ["view r1 /home"], ["unknown-id"]],
    ["views", "another format", () => ["view: r1,/home"], ["no-results", "view: r1"]],
    ["views", "no topology", (lines) => [...printViews(parse(lines)), describeNoTopology("Views").en], ["no-topology"]],
    [
      "totals",
      "right, with running totals",
      (lines) => [lines.slice(0, 9), lines].flatMap((part) => printTotals(parse(part))),
      right,
    ],
    ["views", "no topology, in Chinese", () => [describeNoTopology("Views").zh], ["no-topology"]],
    ["totals", "any status", (lines) => printTotals(parseAnyStatus(lines)), ["status-ignored"]],
    ["totals", "keeps the query", (lines) => printTotals(parseWithQuery(lines)), ["query-string"]],
    [
      "totals",
      "no set",
      (lines) => printTotals(parse(lines).map((view) => ({ ...view, visitor: view.id }))),
      ["visitors-not-distinct"],
    ],
    [
      "totals",
      "adds the UV",
      (lines) => printTotals(parse(lines), (view) => ({ ...view, visitor: view.visitor + view.page })),
      ["summed-visitors"],
    ],
    ["top", "right", (lines) => printTop(parse(lines)), right],
    ["top", "tumbling", (lines) => printTop(parse(lines), { length: 5000 }), ["window-too-short"]],
    ["top", "never forgets", (lines) => printTop(parse(lines), { length: Infinity }), ["expired-views"]],
    ["top", "ignores ties", (lines) => printTop(parse(lines), { breaksTies: false }), ["wrong-tie-order"]],
    ["top", "prints the start", (lines) => printTop(parse(lines), { shift: -15_000 }), ["wrong-window-end", -10_000]],
  ];
  for (const [stage, name, run, failure] of programs)
    it(`${stage}: ${name}`, () => {
      for (const seed of seeds) {
        const { input, judge } = createCase(fileStages[stage], createInputRandom(seed));
        const { met, seen } = judge(run(input));
        if (failure !== right) assertFailure(seen, ...failure);
        assert.equal(met, failure === right);
      }
    });

  it("end a run when its last checked window is printed, or when it prints without end", () => {
    const { input, isDecided } = createCase(fileStages.top, createInputRandom(1));
    const all = printTop(parse(input));
    const outputs = [all.slice(0, 6), [...all, ...all], all, Array<string>(1000).fill("again")];
    assert.deepEqual(
      outputs.map((printed) => isDecided?.(printed)),
      [false, false, true, true],
    );
  });

  it("show the true results of the sample", () => {
    const read = (name: string) => readFileSync(`${repositoryRoot}/labs/access-log/${name}`, "utf8");
    const views = parse(read("access.txt").split("\n"));
    const results = [...printViews(views), ...printTotals(views), ...printTop(views)];
    const shown = (read("en.md") + read("zh.md")).match(/(?<=^ {4})(view|total|top) .*/gm) ?? [];
    assertEvery(shown, (line) => results.includes(line));
  });
});

describe("the project's trial with a kill", () => {
  const logs = seeds.map(generateCrashTestLog);
  const toViews = (log: readonly { line: string }[]) => parse(log.map(({ line }) => line));
  const overwrite = (rows: Row[]) => [...new Map(rows.map((row) => [row.page, row])).values()];
  const asStranger = (view: View) => ({ ...view, visitor: `new ${view.visitor}` });
  const designs: [string, (before: View[], during: View[], after: View[]) => Row[], Failure][] = [
    [
      "counts in memory",
      (before, during, after) => overwrite([...count(before), ...count([...during, ...after])]),
      ["state-lost"],
    ],
    ["adds in MySQL", (...parts) => count(parts.flat()), ["duplicates-counted"]],
    [
      "acks before it writes",
      (before, _during, after) => count(dropRepeats([...before, ...after])),
      ["in-flight-lost"],
    ],
    [
      "keeps its visitors in memory",
      (before, during, after) => count(dropRepeats([...after.map(asStranger), ...during, ...before])),
      ["visitors-lost"],
    ],
    ["has no primary key", (...parts) => parts.flatMap(count), ["duplicate-rows", 2]],
  ];
  for (const [name, run, failure] of designs)
    it(`rejects a program that ${name}`, () => {
      for (const log of logs) {
        const rows = run(toViews(log.before), toViews(log.during), toViews(log.after));
        assertFailure(compareAfterKill(log, rows)?.seen, ...failure);
      }
    });

  it("waits for a right program, and accepts it", () => {
    for (const log of logs) {
      const early = count(toViews(log.before));
      assert.equal(compareBeforeKill(log, [])?.isBehind, true);
      assert.equal(compareBeforeKill(log, early), null);
      assert.equal(compareAfterKill(log, early)?.isBehind, true);
      assert.equal(
        compareAfterKill(log, count(dropRepeats(toViews([...log.before, ...log.during, ...log.after])))),
        null,
      );
    }
  });
});
