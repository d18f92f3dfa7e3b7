/** `storm-lab submit --dry-run` shows the topology that would be submitted, as text or as JSON. */
import { visibleText, writeJson } from "../../base/index.ts";
import { leftTable } from "../../language/index.ts";
import { inFlowOrder } from "../../local/index.ts";
import type { DryRun } from "../../submit/index.ts";
import type { ComponentSpec, InputSpec } from "../../topology/index.ts";
import type { CommandContext } from "../command.ts";
import { commandSay } from "./texts.ts";

export function tellDryRun(context: CommandContext, { name, conf, description, codeBytes }: DryRun): void {
  const { globals, stdout } = context;
  const { components } = description;
  if (globals.output !== "text") {
    stdout.write(`${writeJson({ name, conf, codeBytes, components })}\n`);
    return;
  }
  const say = commandSay(context);
  const byId = new Map(components.map((component) => [component.id, component]));
  const rows = inFlowOrder(components).flatMap((id) => {
    const component = byId.get(id);
    return component === undefined ? [] : [rowOf(component).map(visibleText)];
  });
  const lines = [say("wouldSubmit", { name, size: Math.ceil(codeBytes / 1024) }), ...leftTable(rows)];
  stdout.write(`${lines.join("\n  ")}\n`);
}

/** Makes a row such as `split[2] bolt lines by shuffle; runs python3 split.py`. */
function rowOf({ id, kind, parallelismHint, inputs, shell }: ComponentSpec): string[] {
  const told = [...inputs.map(inputText), ...(shell === undefined ? [] : [`runs ${shell.join(" ")}`])];
  return [`${id}[${parallelismHint}]`, kind === "spout" ? "spout" : "bolt", told.join("; ")];
}

function inputText({ componentId, streamId, grouping }: InputSpec): string {
  const stream = streamId === "default" ? "" : `.${streamId}`;
  const more =
    "fields" in grouping ? ` ${grouping.fields.join(", ")}` : "className" in grouping ? ` ${grouping.className}` : "";
  return `${componentId}${stream} by ${grouping.type}${more}`;
}
