/** Draws a curve with one line of characters for each series. This code is pure. */
import type { UiResultCurve } from "../client/index.ts";
import { findValueRange } from "../client/ui-snapshot.ts";

/** All lines share one scale. Each column shows its highest point, and columns between points are interpolated. */
export function drawSparklines(curve: UiResultCurve, width: number, ascii: boolean): string[] {
  const levels = ascii ? "_.-=+*#" : "▁▂▃▄▅▆▇";
  const [low, high] = findValueRange(curve);
  const draw = (value: number) => levels[Math.round(((value - low) / (high - low || 1)) * (levels.length - 1))];
  return curve.series.map(({ points }) => {
    let line = "";
    let previous: number | null = null;
    for (const [column, own] of Map.groupBy(points, ({ x }) => Math.round(x * (width - 1)))) {
      const highest = own.reduce((max, { value }) => Math.max(max, value), low);
      const steps = column - line.length + 1;
      for (let step = 1; step < steps; step++)
        line += previous === null ? " " : draw(previous + ((highest - previous) * step) / steps);
      line += draw(highest);
      previous = highest;
    }
    return line.padEnd(width);
  });
}
