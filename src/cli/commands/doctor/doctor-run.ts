/** Runs the doctor: it collects facts, checks them, shows the findings, and applies safe fixes if told to. */
import { homedir } from "node:os";
import { resolve } from "node:path";
import type * as provision from "../../../../provision/index.ts";
import { exitCodes } from "../../../base/index.ts";
import { thisMachine } from "../../../base/runtime/real/machine.ts";
import * as doctor from "../../../doctor/index.ts";
import { speaker } from "../../../language/index.ts";
import type { CommandContext, CommandInput } from "../../command.ts";
import { namedCluster, openPlace } from "../cluster/place.ts";
import { requireNewFile } from "../new-file.ts";
import { version } from "../version.ts";
import { applyFixes } from "./apply-fixes.ts";
import { type DoctorSay, doctorSays } from "./doctor-texts.ts";
import { hostData, hostLines } from "./host-lines.ts";
import { showFindings } from "./show-findings.ts";

export async function runDoctor(context: CommandContext, input: CommandInput): Promise<number> {
  const { globals, stdout } = context;
  const place = openPlace(context, "doctor");
  const say = speaker(doctorSays, globals.language);
  if (typeof input.options.report === "string") await requireNewFile(input.options.report);
  const files = [input.args.files ?? []].flat().map((path) => resolve(path));
  const examined =
    files.length > 0
      ? await doctor.examineFiles(place, thisMachine, files)
      : await doctor.examineAll(place, thisMachine, namedCluster(input), input.options.report !== undefined);
  const { findings, hosts } = examined;
  const lost = hosts.flatMap((one) => one.lost);
  const told = [
    ...lost.map(({ node, error }) => doctor.tellError(error, node, globals.language)),
    ...findings.map((finding) => doctor.tellFinding(finding, globals.language)),
  ];
  if (globals.output === "text") {
    for (const { looks } of hosts.filter((one) => one.looks.length > 0))
      stdout.write(`${hostLines(looks, say).join("\n")}\n\n`);
    showFindings(context, told, say);
  } else showData(context, told, hosts);
  if (typeof input.options.report === "string")
    await report(context, place, examined, told, resolve(input.options.report), say);
  const yes = input.options.yes === true;
  const mended = input.options.fix === true ? await applyFixes(context, place, findings, yes, say) : new Set();
  const isLeft = findings.some((finding) => finding.severity === "error" && !mended.has(finding));
  return isLeft || lost.length > 0 ? exitCodes.preflight : exitCodes.done;
}

function showData(
  { globals, stdout }: CommandContext,
  findings: readonly doctor.ToldFinding[],
  examined: readonly doctor.ExaminedHosts[],
): void {
  const hosts = examined.flatMap(({ looks }) => hostData(looks));
  if (globals.output === "ndjson") {
    for (const host of hosts) stdout.write(`${JSON.stringify({ v: 1, type: "host", ...host })}\n`);
    for (const finding of findings) stdout.write(`${JSON.stringify({ v: 1, type: "finding", ...finding })}\n`);
  } else stdout.write(`${JSON.stringify({ findings, ...(hosts.length === 0 ? {} : { hosts }) })}\n`);
}

async function report(
  context: CommandContext,
  place: provision.Place,
  { layouts, configurations, files: masked, facts }: doctor.Examined,
  findings: readonly doctor.ToldFinding[],
  file: string,
  say: DoctorSay,
): Promise<void> {
  const { platform, arch } = process;
  const told = { storm_lab: version, node: process.version, platform, arch, facts, findings };
  const homes = [place.home, homedir()];
  const files = await doctor.reportFiles(place, layouts, { told, files: configurations, masked, homes });
  const { zipFiles } = await import("../../../code/index.ts");
  await place.runtime.fs.writeFile(file, await zipFiles(files));
  if (context.globals.output === "text") context.stdout.write(`${say("wrote", { file })}\n`);
}
