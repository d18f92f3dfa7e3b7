/** Tests each heuristic of `check` with a matching and a non-matching case. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { flatten } from "../../../../src/teaching/topology-check/analysis/entries.ts";
import {
  areRunningTotals,
  beginWithTask,
  concernsTuple,
  findHeading,
  findTrend,
  hasTotals,
  isAboutTuple,
  isGenerator,
  isKeyColumn,
  isMetric,
  isReplayWithNewId,
  keepClosest,
  maskFileName,
  maskVolatileText,
  mayBePartOf,
  namesTask,
  onlyAddsStamps,
  splitRecords,
} from "../../../../src/teaching/topology-check/analysis/guesses.ts";

describe("the heuristics of `check`", () => {
  const task = { id: 5, index: 0 };

  it("treat a published count of tuples as a metric", () => {
    assert.deepEqual(
      [40, 0, 39, { all: 40 }].map((value) => isMetric(value, 40)),
      [true, true, false, false],
    );
  });

  it("infer a trend only from enough changes in one direction", () => {
    const trend = (...numbers: number[]) => findTrend(numbers.map((each) => flatten({ tea: each }, [])));
    assert.equal(trend(1, 2, 3, 4, 5, 6, 7), 1);
    assert.equal(trend(7, 6, 5, 4, 3, 2, 1), -1);
    assert.equal(trend(1, 2, 3), 0);
    assert.equal(trend(1, 2, 3, 4, 5, 6, 7, 6), 0);
  });

  it("treat a map whose numbers never change as a cache", () => {
    assert.equal(hasTotals([{ tea: 1 }, { tea: 2, oil: 1 }]), true);
    assert.equal(hasTotals([{ tea: 3 }, { tea: 3, rice: 4 }]), false);
  });

  it("treat growing numbers as running totals", () => {
    assert.equal(areRunningTotals([[1, 2], [1]]), true);
    assert.equal(
      areRunningTotals([
        [1, 2],
        [2, 1],
      ]),
      false,
    );
    assert.equal(areRunningTotals([[1, 1]]), false);
  });

  it("infer the key of a tuple", () => {
    assert.deepEqual(
      [0, 1, 2].map((column) => isKeyColumn([60, "tea", 3], column)),
      [true, true, false],
    );
    assert.equal(isKeyColumn([3], 0), false);
  });

  it("detect that a key or a line contains its task id", () => {
    assert.equal(namesTask({ path: ["seen", "task 5"] }, task), true);
    assert.equal(namesTask({ path: ["top5", "task 15"] }, task), false);
    assert.equal(beginWithTask(["task 5: tea 1", "task 5: oil 2"], task), true);
    assert.equal(beginWithTask(["tea 5", "oil 2"], task), false);
  });

  it("detect which parts of a line change from run to run", () => {
    assert.equal(
      maskVolatileText("2026-01-02T03:04:05.678Z tea 1700000000000 Order@1b6d3586 12"),
      "…… tea … Order… 12",
    );
    assert.equal(maskVolatileText("Thread-17-count-executor[3, 3] id: {-1=2}, [tea]"), "… …, [tea]");
    assert.equal(maskVolatileText("tea: 12345 at 10:30"), "tea: 12345 at 10:30");
  });

  it("find the tuple that a printed line or a result entry refers to", () => {
    assert.equal(isAboutTuple("new visitor ada", ["ada", 3]), true);
    assert.equal(isAboutTuple("--- report ---", ["ada", ""]), false);
    assert.equal(concernsTuple({ path: ["counts", "tea"] }, ["tea", 1]), true);
    assert.equal(concernsTuple({ path: ["top"], item: { word: "tea" } }, ["tea", 1]), true);
    assert.equal(concernsTuple({ path: ["counts", "tea.pot"] }, ["tea", 1]), false);
  });

  it("find the tuples that match a key made of several values", () => {
    const rows = [
      [10000, "#goal", 2],
      [10000, "#rain", 1],
      [20000, "#goal", 1],
    ];
    const keep = (key: string) => keepClosest({ path: ["trending", key] }, rows, (row) => row);
    assert.deepEqual(keep("10000 #goal"), [rows[0]]);
    assert.deepEqual(keep("#goal"), [rows[0], rows[2]]);
    assert.deepEqual(keep("total"), rows);
  });

  it("recognize a replay with a new message id only if its values are rare", () => {
    assert.equal(isReplayWithNewId(["tea"], ["tea"], [["tea"]]), true);
    assert.equal(isReplayWithNewId(["tea"], ["tea"], Array(30).fill(["tea"])), false);
    assert.equal(isReplayWithNewId(["tea"], ["oil"], [["tea"]]), false);
    assert.equal(
      isReplayWithNewId(
        ["o1", 1],
        ["o1", 2],
        [
          ["o1", 1],
          ["o2", 1],
        ],
      ),
      true,
    );
    assert.equal(
      isReplayWithNewId(
        ["o1", 1],
        ["o3", 1],
        [
          ["o1", 1],
          ["o2", 1],
        ],
      ),
      false,
    );
  });

  it("find the inputs that a batch's tuple comes from", () => {
    assert.deepEqual(
      [["tea", 9], [9], ["oil", 9]].map((emitted) => mayBePartOf(["o1", "tea", 4], emitted)),
      [true, true, false],
    );
  });

  it("detect whether a spout has an input", () => {
    assert.deepEqual([isGenerator(100, 5), isGenerator(100, 90)], [true, false]);
    assert.equal(onlyAddsStamps(["a line", 17], [true, false]), true);
    assert.equal(onlyAddsStamps([1, 0.37], [true, false]), false);
  });
});

describe("the heuristics for files", () => {
  it("treat the files of several tasks as one file", () => {
    assert.equal(maskFileName("out/part-3.txt"), maskFileName("out/part-12.txt"));
    assert.notEqual(maskFileName("out/part-3.txt"), maskFileName("out/part-3.tmp"));
  });

  it("split lines and Java maps, and omit the date line of a properties file", () => {
    assert.deepEqual(splitRecords("#Mon Jan 05 10:00:00 UTC 2026\r\n{a=1, b=2}\r\n\r\nc, d"), ["a=1", "b=2", "c, d"]);
  });

  it("treat a first line as a heading only if it stays first and has no number", () => {
    assert.equal(findHeading(["city,pm25", "a", "b"], ["city,pm25", "b", "a"]), "city,pm25");
    assert.equal(findHeading(["a", "b"], ["b", "a"]), undefined);
    assert.equal(findHeading(["sum 3", "a"], ["sum 3", "a"]), undefined);
  });
});
