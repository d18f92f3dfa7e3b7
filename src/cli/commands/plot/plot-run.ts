/** Does the work of `storm-lab plot`. */
import { writeFile } from "node:fs/promises";
import { exitCodes, messageOf, StormLabError } from "../../../base/index.ts";
import { UiClient, type UiCurves } from "../../../client/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { uiOf } from "../cluster/open.ts";
import { meantLayout, openPlace } from "../cluster/place.ts";
import { requireNewFile } from "../new-file.ts";
import { answer } from "../texts.ts";
import { figureOf, madeBy, svgOf } from "./figure.ts";

export async function runPlot(context: CommandContext, input: CommandInput): Promise<void> {
  const name = String(input.args.name);
  const file = String(input.options.file ?? `${name}.png`);
  const minutes = Number(input.options.minutes ?? 60);
  if (!/\.(png|svg)$/i.test(file)) throw wrongOption("--file", file, `${name}.svg`);
  if (!(minutes > 0)) throw wrongOption("--minutes", String(input.options.minutes), "5");
  const place = openPlace(context, "plot");
  const url = await uiOf(await meantLayout(place, input));
  const all = await new UiClient({ runtime: place.runtime, url }).curves(name);
  if (all === null || all.components.length === 0) throw noCurves(name);
  const curves = lastOf(all, minutes * 60_000);
  if (context.globals.output === "text") {
    await requireNewFile(file, new RegExp(madeBy));
    // The font of PNG files has no Chinese letters.
    const picture = /\.svg$/i.test(file)
      ? svgOf(figureOf(curves, context.globals.language))
      : await (await import("./png.ts")).pngOf(figureOf(curves, "en"));
    await writeFile(file, picture).catch((error: unknown) => {
      throw wrongOption("--file", `${file} (${messageOf(error)})`, `${name}.png`);
    });
  }
  answer(context, { v: 1, type: "plot", ...curves }, `${file}\n`);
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

function wrongOption(option: string, value: string, example: string): StormLabError {
  return new StormLabError({
    code: "SL-USAGE",
    what: { en: `${option} cannot be ${value}`, zh: `${option} 不能是 ${value}` },
    why:
      option === "--file"
        ? {
            en: "the file must end in .png or .svg, and its folder must be writable",
            zh: "文件必须以 .png 或 .svg 结尾，所在的文件夹必须可写",
          }
        : { en: "the minutes must be a number above 0", zh: "分钟数必须大于 0" },
    hint: { en: `write it like this: ${option} ${example}`, zh: `这样写：${option} ${example}` },
    exitCode: exitCodes.usage,
  });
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
