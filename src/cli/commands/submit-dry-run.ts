/** `storm-lab submit --dry-run` shows the topology that would be submitted, as text or as JSON. */
import { escapeControls, writeJson } from "../../platform/base/index.ts";
import { formatLeftTable } from "../../platform/i18n/index.ts";
import { sortByFlow } from "../../storm/local/index.ts";
import type { DryRun } from "../../storm/submit/index.ts";
import type { ComponentSpec, InputSpec } from "../../storm/topology/index.ts";
import type { CommandContext } from "../command.ts";
import { getCommandTranslator } from "./texts.ts";

export function printDryRun(context: CommandContext, { name, conf, description, codeBytes }: DryRun): void {
  const { globals, stdout } = context;
  const { components } = description;
  if (globals.output !== "text") {
    stdout.write(`${writeJson({ name, conf, codeBytes, components })}\n`);
    return;
  }
  const t = getCommandTranslator(context);
  const byId = new Map(components.map((component) => [component.id, component]));
  const rows = sortByFlow(components).flatMap((id) => {
    const component = byId.get(id);
    return component === undefined ? [] : [toRow(component).map(escapeControls)];
  });
  const lines = [t("wouldSubmit", { name, size: Math.ceil(codeBytes / 1024) }), ...formatLeftTable(rows)];
  stdout.write(`${lines.join("\n  ")}\n`);
}

/** Makes a row such as `split[2] bolt lines by shuffle; runs python3 split.py`. */
function toRow({ id, kind, parallelismHint, inputs, shell }: ComponentSpec): string[] {
  const details = [...inputs.map(formatInput), ...(shell === undefined ? [] : [`runs ${shell.join(" ")}`])];
  return [`${id}[${parallelismHint}]`, kind === "spout" ? "spout" : "bolt", details.join("; ")];
}

function formatInput({ componentId, streamId, grouping }: InputSpec): string {
  const stream = streamId === "default" ? "" : `.${streamId}`;
  let more = "";
  if ("fields" in grouping) more = ` ${grouping.fields.join(", ")}`;
  else if ("className" in grouping) more = ` ${grouping.className}`;
  return `${componentId}${stream} by ${grouping.type}${more}`;
}
