/** Runs `storm-lab plot`: it checks the options, and writes the image. */

import { writeFile } from "node:fs/promises";
import { commandValueError, getErrorMessage, type StormLabError } from "../../../platform/base/index.ts";
import { UiClient } from "../../../storm/client/index.ts";
import { fetchCurves, madeBy, renderPlot } from "../../../web/plot/index.ts";
import type { CommandContext } from "../../command.ts";
import type { CommandInput } from "../../define-command.ts";
import { findUiUrl } from "../cluster/open.ts";
import { openProvisionContext, resolveLayout } from "../cluster/provision-context.ts";
import { printResult } from "../shared/texts.ts";
import { requireNewFile } from "./new-file.ts";
import type { plotCommand } from "./plot.ts";

export async function runPlot(context: CommandContext, input: CommandInput<typeof plotCommand>): Promise<void> {
  const name = input.args.name;
  const file = input.options.file ?? `${name}.png`;
  const minutes = input.options.minutes ?? 60;
  if (!/\.(png|svg)$/i.test(file)) throw wrongOptionError("--file", file, `${name}.svg`);

  const provisionContext = openProvisionContext(context, "plot");
  const layout = await resolveLayout(provisionContext, input);
  const url = await findUiUrl(provisionContext, layout);
  await provisionContext.hosts.enter(layout.spec);
  const curves = await fetchCurves(new UiClient({ runtime: provisionContext.runtime, url }), name, minutes * 60_000);
  if (context.globals.output === "text") {
    await requireNewFile(file, new RegExp(madeBy));
    const image = await renderPlot(curves, /\.svg$/i.test(file) ? "svg" : "png", context.globals.language);
    await writeFile(file, image).catch((error: unknown) => {
      throw wrongOptionError("--file", `${file} (${getErrorMessage(error)})`, `${name}.png`);
    });
  }
  printResult(context, { v: 1, type: "plot", ...curves }, `${file}\n`);
}

function wrongOptionError(option: string, value: string, example: string): StormLabError {
  return commandValueError({
    what: { en: `invalid value for ${option}: ${value}`, zh: `${option} 的值无效：${value}` },
    why: {
      en: "the file must end in .png or .svg, and its folder must be writable",
      zh: "文件必须以 .png 或 .svg 结尾，所在的文件夹必须可写",
    },
    hint: { en: `use a value such as ${option} ${example}`, zh: `请参考此格式：${option} ${example}` },
  });
}
