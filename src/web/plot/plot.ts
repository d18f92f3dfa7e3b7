/** Fetches the curves of a topology from the ui daemon, and renders them. */
import { defineError, exitCodes, suggestCommand } from "../../platform/base/index.ts";
import type { Language } from "../../platform/i18n/index.ts";
import type { UiClient, UiCurves } from "../../storm/client/index.ts";
import { buildFigure, renderSvg } from "./figure.ts";

/** Returns the last `spanMs` of the topology's curves. Throws SL-PLOT-NOTHING. */
export async function fetchCurves(
  client: Pick<UiClient, "getCurves">,
  topology: string,
  spanMs: number,
): Promise<UiCurves> {
  const all = await client.getCurves(topology);
  if (all === null || all.components.length === 0) throw noCurvesError(topology);
  return sliceRecent(all, spanMs);
}

/** Returns the content of an image file. A PNG is always in English, since its font has no Chinese letters. */
export async function renderPlot(curves: UiCurves, format: "svg" | "png", language: Language): Promise<Uint8Array> {
  if (format === "svg") return Buffer.from(renderSvg(buildFigure(curves, language)));
  return (await import("./png.ts")).renderPng(buildFigure(curves, "en"));
}

function sliceRecent(curves: UiCurves, spanMs: number): UiCurves {
  const startMs = (curves.timesMs.at(-1) ?? 0) - spanMs;
  const sliceValues = <T>(values: readonly T[]) =>
    values.slice(curves.timesMs.findIndex((timeMs) => timeMs >= startMs));
  const components = curves.components.map((each) => ({
    ...each,
    tuplesPerSecond: sliceValues(each.tuplesPerSecond),
    latencyMs: sliceValues(each.latencyMs),
    capacity: sliceValues(each.capacity),
  }));
  const marks = curves.marks.filter(({ atMs }) => atMs >= startMs);
  return { ...curves, timesMs: sliceValues(curves.timesMs), components, marks };
}

const noCurvesError = defineError({
  code: "SL-PLOT-NOTHING",
  meaning: {
    en: "The ui daemon has no curves of this topology. It keeps them for an hour, in its memory.",
    zh: "UI 守护进程没有这个 topology 的曲线。它只在内存里保留一小时。",
  },
  hint: {
    en: "Check the name with `storm-lab list`. A new topology needs some seconds until its workers report numbers.",
    zh: "用 storm-lab list 核对名字。新的 topology 要过几秒，worker 才会报告数字。",
  },
  exitCode: exitCodes.refused,
  describe: (name: string) => ({
    what: { en: `there are no curves of the topology "${name}"`, zh: `没有 topology “${name}” 的曲线` },
    why: {
      en: "no topology of that name has reported numbers in the last hour, or since the ui daemon started",
      zh: "最近一小时内（或 UI 守护进程启动以来）没有这个名字的 topology 报告过数字",
    },
    hint: suggestCommand("storm-lab list"),
  }),
});
