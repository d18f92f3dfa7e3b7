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
    en: "The UI daemon has no metrics history for this topology. It keeps one hour of history in memory.",
    zh: "UI 守护进程没有该 topology 的历史指标。历史指标只在内存中保留一小时。",
  },
  hint: {
    en: "Check the name with `storm-lab list`. It takes a few seconds for a new topology's workers to report metrics.",
    zh: "请用 `storm-lab list` 核对名称。新提交的 topology 需要几秒钟，worker 才会上报指标。",
  },
  exitCode: exitCodes.refused,
  describe: (name: string) => ({
    what: { en: `no metrics history for topology "${name}"`, zh: `没有 topology“${name}”的历史指标` },
    why: {
      en: "no topology with that name has reported metrics in the last hour, or since the UI daemon started",
      zh: "最近一小时内（或 UI 守护进程启动以来）没有该名称的 topology 上报过指标",
    },
    hint: suggestCommand("storm-lab list"),
  }),
});
