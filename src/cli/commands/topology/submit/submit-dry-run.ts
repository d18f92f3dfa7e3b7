/** `storm-lab submit --dry-run` shows the topology that would be submitted, as text or as JSON. */
import { escapeControls, writeJson } from "../../../../platform/base/index.ts";
import { type Catalogue, createTranslator, formatLeftTable, type Translator } from "../../../../platform/i18n/index.ts";
import { isCoordinationId } from "../../../../storm/client/ui-snapshot.ts";
import { sortByFlow } from "../../../../storm/local/index.ts";
import type { DryRun } from "../../../../storm/submit/index.ts";
import {
  type ComponentNames,
  type ComponentSpec,
  hideStatePasswords,
  type InputSpec,
  nameComponentSpecs,
} from "../../../../storm/topology/index.ts";
import type { CommandContext } from "../../../command.ts";
import { getCommandTranslator } from "../../shared/texts.ts";

const rowTexts = {
  input: { en: "{source} by {grouping}", zh: "来自 {source}，grouping：{grouping}" },
  runs: { en: "runs {command}", zh: "运行 {command}" },
  separator: { en: "; ", zh: "；" },
} as const satisfies Catalogue;

type RowTranslator = Translator<typeof rowTexts>;

export function printDryRun(context: CommandContext, { name, conf, description, codeBytes }: DryRun): void {
  const { globals, stdout } = context;
  const components = description.components.map((each) => ({ ...each, conf: hideStatePasswords(each.conf) }));
  if (globals.output !== "text") {
    stdout.write(`${writeJson({ name, conf, codeBytes, components })}\n`);
    return;
  }
  const t = getCommandTranslator(context);
  const translateRow = createTranslator(rowTexts, globals.language);
  const names = nameComponentSpecs(components);
  const byId = new Map(components.map((component) => [component.id, component]));
  const rows = sortByFlow(components).flatMap((id) => {
    const component = byId.get(id);
    return component === undefined ? [] : [toRow(component, names, translateRow).map(escapeControls)];
  });
  const lines = [t("wouldSubmit", { name, size: Math.ceil(codeBytes / 1024) }), ...formatLeftTable(rows)];
  stdout.write(`${lines.join("\n  ")}\n`);
}

/** Makes a row such as `split[2] bolt lines by shuffle; runs python3 split.py`. */
function toRow(
  { id, kind, parallelismHint, inputs, shell }: ComponentSpec,
  names: ComponentNames,
  t: RowTranslator,
): string[] {
  const details = [
    ...inputs.filter(({ streamId }) => !isCoordinationId(streamId)).map((input) => formatInput(input, names, t)),
    ...(shell === undefined ? [] : [t("runs", { command: shell.join(" ") })]),
  ];
  return [
    `${names.getName(id)}[${parallelismHint}]`,
    kind === "spout" ? "spout" : "bolt",
    details.join(t("separator")),
  ];
}

function formatInput({ componentId, streamId, grouping }: InputSpec, names: ComponentNames, t: RowTranslator): string {
  const stream = streamId === "default" ? "" : `.${streamId}`;
  let more = "";
  if ("fields" in grouping) more = ` ${grouping.fields.join(", ")}`;
  else if ("className" in grouping) more = ` ${grouping.className}`;
  return t("input", { source: `${names.getName(componentId)}${stream}`, grouping: `${grouping.type}${more}` });
}
