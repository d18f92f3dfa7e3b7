/** Runs the doctor: it collects facts, checks them, shows the findings, and applies safe fixes on request. */

import * as doctor from "../../../../../provision/doctor/index.ts";
import type * as provision from "../../../../../provision/index.ts";
import { exitCodes } from "../../../../platform/base/index.ts";
import { resolve } from "../../../../platform/base/paths.ts";
import { createTranslator } from "../../../../platform/i18n/index.ts";
import { getHomeFolder, platform } from "../../../../runtime/index.ts";
import { thisMachine } from "../../../../runtime/real/machine.ts";
import { findRootCause, isFailure } from "../../../../storm/health/report.ts";
import type { CommandContext } from "../../../command.ts";
import type { CommandInput } from "../../../define-command.ts";
import { version } from "../../administrators/version.ts";
import { requireNewFile } from "../../topology/new-file.ts";
import type { doctorCommand } from "../doctor.ts";
import { getClusterOption, openProvisionContext, resolveLayout } from "../provision-context.ts";
import { applyFixes } from "./apply-fixes.ts";
import { type DoctorTranslator, doctorMessages } from "./doctor-texts.ts";
import { renderHosts, toHostsJson } from "./host-lines.ts";
import { showFindings, showVerdicts, toFindingJson } from "./show-findings.ts";

export async function runDoctor(context: CommandContext, input: CommandInput<typeof doctorCommand>): Promise<number> {
  const { globals, stdout } = context;
  const provisionContext = openProvisionContext(context, "doctor", { isReadOnly: !input.options.fix });
  const t = createTranslator(doctorMessages, globals.language);
  if (input.options.report !== undefined) await requireNewFile(input.options.report);
  const examined = await examine(provisionContext, input);
  const { findings, hosts, verdicts } = examined;
  const localized = findings.map((finding) => toFindingJson(finding, globals.language));
  if (globals.output === "text") {
    // A root cause must be the first thing that the user reads.
    const tables =
      findRootCause(findings) === undefined ? hosts.filter(({ inspections }) => inspections.length > 0) : [];
    for (const { inspections } of tables) stdout.write(`${renderHosts(inspections, t).join("\n")}\n\n`);
    showVerdicts(context, verdicts, t);
    showFindings(context, findings, t, input.options.firewall ? "noFirewall" : "well");
  } else showData(context, localized, examined);
  if (input.options.report !== undefined)
    await report(context, provisionContext, examined, localized, resolve(input.options.report), t);
  const yes = input.options.yes;
  const fixed = input.options.fix ? await applyFixes(context, provisionContext, findings, yes, t) : new Set();
  const isLeft = findings.some((finding) => isFailure(finding.severity) && !fixed.has(finding));
  return isLeft ? exitCodes.preflight : exitCodes.done;
}

async function examine(
  context: provision.ProvisionContext,
  input: CommandInput<typeof doctorCommand>,
): Promise<doctor.ExamineResult> {
  const files = input.args.files.map((path) => resolve(path));
  if (files.length > 0) return doctor.examineFiles(context, thisMachine, files);
  if (input.options.firewall) return doctor.examineFirewalls(context, await resolveLayout(context, input));
  return doctor.examineAll(context, thisMachine, getClusterOption(input), input.options.report !== undefined);
}

function showData(
  { globals, stdout }: CommandContext,
  findings: readonly object[],
  { hosts: examined, verdicts: files }: doctor.ExamineResult,
): void {
  const hosts = examined.flatMap(({ inspections }) => toHostsJson(inspections));
  if (globals.output === "ndjson") {
    for (const host of hosts) stdout.write(`${JSON.stringify({ v: 1, type: "host", ...host })}\n`);
    for (const file of files) stdout.write(`${JSON.stringify({ v: 1, type: "file", ...file })}\n`);
    for (const finding of findings) stdout.write(`${JSON.stringify({ v: 1, type: "finding", ...finding })}\n`);
  } else
    stdout.write(
      `${JSON.stringify({ findings, ...(hosts.length === 0 ? {} : { hosts }), ...(files.length === 0 ? {} : { files }) })}\n`,
    );
}

async function report(
  context: CommandContext,
  provisionContext: provision.ProvisionContext,
  { layouts, configurations, files: masked, facts }: doctor.ExamineResult,
  findings: readonly object[],
  file: string,
  t: DoctorTranslator,
): Promise<void> {
  const trials = platform === "linux" ? {} : { trials: await doctor.runSystemTrials(provisionContext.runtime) };
  const summary = {
    storm_lab: version,
    node: process.version,
    platform,
    arch: process.arch,
    facts,
    findings,
    ...trials,
  };
  const homes = [provisionContext.home, getHomeFolder()];
  const files = await doctor.reportFiles(provisionContext, layouts, { summary, files: configurations, masked, homes });
  const { zipFiles } = await import("../../../../storm/user-code/index.ts");
  await provisionContext.runtime.fs.writeFile(file, await zipFiles(files));
  if (context.globals.output === "text") context.stdout.write(`${t("wrote", { file })}\n`);
}
