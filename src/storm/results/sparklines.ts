/** Draws a curve with one line of characters for each series. This code is pure. */
import type { UiResultCurve } from "../client/index.ts";
import { findValueRange } from "../client/ui-snapshot.ts";

/** All lines have the same scales. A column shows the highest point in it, or else the point before it. */
export function drawSparklines(curve: UiResultCurve, width: number, ascii: boolean): string[] {
  const levels = ascii ? "_.-=+*#" : "▁▂▃▄▅▆▇";
  const [low, high] = findValueRange(curve);
  const draw = (value: number) => levels[Math.round(((value - low) / (high - low || 1)) * (levels.length - 1))];
  return curve.series.map(({ points }) => {
    let line = "";
    let previous = " ";
    for (const [column, own] of Map.groupBy(points, ({ x }) => Math.round(x * (width - 1)))) {
      line = line.padEnd(column, previous) + draw(own.reduce((max, { value }) => Math.max(max, value), low));
      previous = draw(own.at(-1)?.value ?? low) ?? " ";
    }
    return line.padEnd(width);
  });
}
