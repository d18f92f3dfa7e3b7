/** Fetches the curves of a topology from the ui daemon, and renders them. */
import { exitCodes, StormLabError } from "../base/index.ts";
import type { UiClient, UiCurves } from "../client/index.ts";
import type { Language } from "../language/index.ts";
import { figureOf, svgOf } from "./figure.ts";

/** Returns the last `spanMs` of the topology's curves. Throws SL-PLOT-NOTHING. */
export async function fetchCurves(
  client: Pick<UiClient, "curves">,
  topology: string,
  spanMs: number,
): Promise<UiCurves> {
  const all = await client.curves(topology);
  if (all === null || all.components.length === 0) throw noCurves(topology);
  return lastOf(all, spanMs);
}

/** Returns the content of an image file. A PNG is always in English, since its font has no Chinese letters. */
export async function renderPlot(curves: UiCurves, format: "svg" | "png", language: Language): Promise<Uint8Array> {
  if (format === "svg") return Buffer.from(svgOf(figureOf(curves, language)));
  return (await import("./png.ts")).pngOf(figureOf(curves, "en"));
}

function lastOf(curves: UiCurves, spanMs: number): UiCurves {
  const startMs = (curves.timesMs.at(-1) ?? 0) - spanMs;
  const last = <T>(values: readonly T[]) => values.slice(curves.timesMs.findIndex((timeMs) => timeMs >= startMs));
  const components = curves.components.map((each) => ({
    ...each,
    tuplesPerSecond: last(each.tuplesPerSecond),
    latencyMs: last(each.latencyMs),
    capacity: last(each.capacity),
  }));
  const marks = curves.marks.filter(({ atMs }) => atMs >= startMs);
  return { ...curves, timesMs: last(curves.timesMs), components, marks };
}

function noCurves(name: string): StormLabError {
  return new StormLabError({
    code: "SL-PLOT-NOTHING",
    what: { en: `there are no curves of the topology "${name}"`, zh: `没有 topology “${name}” 的曲线` },
    why: {
      en: "no topology of that name has reported numbers in the last hour, or since the ui daemon started",
      zh: "最近一小时内（或 UI 守护进程启动以来）没有这个名字的 topology 报告过数字",
    },
    hint: "storm-lab list",
    exitCode: exitCodes.refused,
  });
}
