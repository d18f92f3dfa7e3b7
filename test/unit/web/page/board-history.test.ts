/** Tests which of the values that a board receives end up in a line chart. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { extendHistory, listCurrentSeries } from "../../../../src/web/page/board/history.ts";

function plot(...readings: [updatedMs: number, total: number | null, lacksWorkers?: boolean][]) {
  const history = readings
    .map(([updatedMs, value, lacksWorkers = false]) => ({
      updatedMs,
      lacksWorkers,
      entries: value === null ? [] : [{ label: "total", value }],
    }))
    .reduce(extendHistory, []);
  return history[0]?.points.map(({ y }) => y);
}

it("leaves out a total that lacks a worker's part", () => {
  assert.deepEqual(plot([1000, 10], [2000, 4, true], [3000, 12]), [10, 12]);
});

it("keeps the line while its result is missing", () => {
  assert.deepEqual(plot([1000, 10], [2000, null], [3000, 12]), [10, 12]);
});

it("keeps five minutes", () => {
  assert.deepEqual(plot([1000, 10], [2000, 11], [301_000, 12]), [11, 12]);
});

it("hides the line of a missing entry, and shows all of it when the entry returns", () => {
  const readings = [["a", "b"], ["b"], ["a", "b"]].map((labels, second) => ({
    updatedMs: 1000 * second,
    lacksWorkers: false,
    entries: labels.map((label) => ({ label, value: second })),
  }));
  const show = (count: number) =>
    listCurrentSeries(readings.slice(0, count).reduce(extendHistory, [])).map(({ points }) => points.map(({ y }) => y));
  assert.deepEqual(show(2), [[0, 1]]);
  assert.deepEqual(show(3), [
    [0, 2],
    [0, 1, 2],
  ]);
});
