/** Test-runs a multilang component and prints the result. */

import { examineComponent, resolveCommand } from "../../../../../provision/doctor/index.ts";
import { escapeControls, exitCodes } from "../../../../platform/base/index.ts";
import { createTranslator } from "../../../../platform/i18n/index.ts";
import { parseOverrides, parseYaml } from "../../../../storm/conf/index.ts";
import { openScriptFolder } from "../../../../storm/multilang/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { CommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { doctorMessages } from "./doctor-texts.ts";
import type { doctorMultilangCommand } from "./multilang.ts";
import { showFindings, toFindingJson } from "./show-findings.ts";

/** The maximum number of emitted tuples to print. */
const shownMax = 5;
const msPerSecond = 1000;

export async function runDoctorMultilang(
  context: CommandContext,
  { args, options, rest }: CommandInput<typeof doctorMultilangCommand>,
): Promise<number> {
  const { globals, stdout } = context;
  const runtime = context.openRuntime({ name: "doctor" });
  const tuple = parseTuple(options.tuple);
  const timeoutMs = options.timeoutSecs * msPerSecond;
  const conf = parseOverrides(options.conf);
  const command = await resolveCommand(runtime, args.file, rest);
  await using folder = await openScriptFolder(runtime, command.folder, command.argv);
  const { role, emitted, findings } = await examineComponent(runtime, {
    ...command,
    folder: folder.path,
    tuple,
    conf,
    timeoutMs,
  });
  const localized = findings.map((finding) => toFindingJson(finding, globals.language));
  if (globals.output === "text") {
    const t = createTranslator(doctorMessages, globals.language);
    const first = emitted.slice(0, shownMax);
    const more = emitted.length > shownMax ? " …" : "";
    const tuples = first.length === 0 ? "" : `, ${first.map((values) => JSON.stringify(values)).join(" ")}${more}`;
    if (findings.every(({ severity }) => severity === "warning"))
      stdout.write(`${escapeControls(t("talked", { role, count: emitted.length, tuples }))}\n`);
    showFindings(context, findings, t);
  } else if (globals.output === "ndjson") {
    for (const finding of localized) stdout.write(`${JSON.stringify({ v: 1, type: "finding", ...finding })}\n`);
  } else stdout.write(`${JSON.stringify({ role, emitted, findings: localized })}\n`);
  return findings.some(({ severity }) => severity === "error") ? exitCodes.preflight : exitCodes.done;
}

/** Parses the tuple as YAML, a superset of JSON that needs no inner quotes, which shells escape differently. */
function parseTuple(text: string): readonly unknown[] {
  const { value, faults } = parseYaml(text);
  if (faults.length === 0 && Array.isArray(value)) return value;
  const reason = faults[0]?.message ?? "it is not a list";
  throw badOptionError("--tuple", text, {
    en: `a list, such as "[storm, 1]" (${reason})`,
    zh: `列表，例如 "[storm, 1]"（${reason}）`,
  });
}
