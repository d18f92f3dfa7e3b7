/** Checks that the plots of `npm run bench -- growth` show each number at the right place. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { plot } from "../../../bench/growth/plot.ts";

const costs = {
  title: "memory, MB",
  points: [
    [1, 20],
    [10, 200],
    [100, 2000],
  ] as const,
};

/** Returns the positions of the dots, in the order of the points. */
function parseDots(svg: string): number[][] {
  return [...svg.matchAll(/cx="([\d.]+)" cy="([\d.]+)"/g)].map(([, x, y]) => [Number(x), Number(y)]);
}

describe("a plot", () => {
  it("shows proportional growth as a rising straight line", () => {
    const [[x1 = 0, y1 = 0] = [], [x2 = 0, y2 = 0] = [], [x3 = 0, y3 = 0] = []] = parseDots(plot("workers", [costs]));
    assert.ok(x1 < x2 && x2 < x3 && y1 > y2 && y2 > y3, "to the right and up");
    assert.ok(Math.abs((y2 - y1) / (x2 - x1) - (y3 - y2) / (x3 - x2)) < 0.01, "equally steep");
  });

  it("shows a sudden rise as a bend", () => {
    const points = [
      [1, 20],
      [10, 200],
      [100, 20_000],
    ] as const;
    const [[, y1 = 0] = [], [, y2 = 0] = [], [, y3 = 0] = []] = parseDots(plot("workers", [{ title: "ms", points }]));
    assert.ok(y2 - y3 > 1.9 * (y1 - y2));
  });

  it("labels the variable, each metric with its unit, and the values on both axes", () => {
    const svg = plot("bolts & spouts", [
      costs,
      {
        title: "time, ms",
        points: [
          [1, 5],
          [500, 7],
        ],
      },
    ]);
    const texts = [...svg.matchAll(/<text [^>]*>([^<]*)<\/text>/g)].map(([, text]) => text);
    for (const text of ["memory, MB", "time, ms", "bolts &amp; spouts", "10", "1k", "10k", "500"])
      assert.ok(texts.includes(text), `${text} among ${texts.join(" | ")}`);
  });

  it("stays inside its frame when it has a single point", () => {
    const dots = parseDots(plot("workers", [{ title: "ms", points: [[1, 10]] }]));
    assert.equal(dots.length, 1);
    for (const coordinate of dots.flat()) assert.ok(coordinate > 0 && coordinate < 250);
  });
});
