/**
 * Checks, before anything is changed, that the hosts are suitable and that this machine has the Java which Apache's programs need. The
 * doctor decides what would make `up` fail.
 */
import {
  type ClusterLayout,
  type ClusterSpec,
  javaFactsHere,
  type Place,
  type PreparedUp,
  siteOf,
  stepsOf,
} from "../../../../provision/index.ts";
import { exitCodes, isStormLabError, StormLabError, shellWord } from "../../../base/index.ts";
import { checkConf, forOwnEngine } from "../../../conf/index.ts";
import type { ToldFinding } from "../../../doctor/index.ts";
import type { Language, Text } from "../../../language/index.ts";
import type { CommandContext } from "../../command.ts";

/**
 * Throws the first problem that would make `up` fail, and warns about others. Hosts that already have all they need are not asked. `file`
 * is the cluster's file.
 */
export async function requireFitHosts(
  context: CommandContext,
  place: Place,
  { layout, plan }: PreparedUp,
  file: string,
): Promise<void> {
  const steps = stepsOf(plan);
  if (steps.some(({ action }) => action.kind === "stop")) requireOwnKeys(layout.spec, file);
  const needsJava = layout.software.length > 0 && steps.length > 0;
  const isNew = steps.some(
    ({ action: { kind } }) => kind === "install" || kind === "put" || (needsJava && kind === "stop"),
  );
  const { hasHosts } = siteOf(place, layout);
  if (!(hasHosts ? isNew : needsJava)) return;
  const { checkJava, examineHosts, tellFinding } = await import("../../../doctor/index.ts");
  const { findings, lost } = hasHosts
    ? await examineHosts(place, layout)
    : { findings: checkJava(await javaFactsHere(place.runtime, layout.software)), lost: [] };
  if (lost[0] !== undefined) throw lost[0].error;
  const errors = findings.filter(({ severity }) => severity === "error");
  const [first] = errors;
  if (first !== undefined) throw unfit((language) => tellFinding(first, language), errors.length - 1, file);
  const { globals, stdout } = context;
  if (globals.output !== "text") return;
  for (const finding of findings) {
    const { code, what } = tellFinding(finding, globals.language);
    stdout.write(`${stdout.style("yellow", globals.ascii ? "!" : "⚠")} ${code} ${what}\n`);
  }
}

/**
 * Throws the cause when a cluster on hosts has not come up in time and the doctor finds one, such as a host that resolves its own name to
 * 127.0.1.1. Otherwise throws `error`.
 */
export async function throwWithCause(
  place: Place,
  layout: ClusterLayout,
  file: string,
  error: unknown,
): Promise<never> {
  if (!isStormLabError(error, "SL-UP-DEADLINE")) throw error;
  const { examineHosts, tellFinding } = await import("../../../doctor/index.ts");
  const [first, ...others] = (await examineHosts(place, layout)).findings.filter(({ code }) => networkCodes.has(code));
  throw first === undefined ? error : unfit((language) => tellFinding(first, language), others.length, file);
}

/** The findings that keep running daemons from finding each other. */
const networkCodes = new Set([
  "SL-DOCTOR-HOST-UNKNOWN",
  "SL-DOCTOR-HOST-LOOPBACK",
  "SL-DOCTOR-HOST-FOREIGN",
  "SL-DOCTOR-HOST-AWAY",
]);

/** A daemon refuses a key only when it starts, and by then the old one has been stopped. Throws SL-CONF-REFUSED and SL-CONF-VALUE. */
export function requireOwnKeys({ engine, storm }: ClusterSpec, file: string): void {
  if (engine === "storm-lab") forOwnEngine(checkConf(storm, () => `below storm: in ${file},`));
}

/** Checks the Java of this machine for Apache's programs. Throws SL-DOCTOR-JAVA and SL-DOCTOR-JAVA-OLD. */
export async function requireJava({ runtime }: Place): Promise<void> {
  const { checkJava, tellFinding } = await import("../../../doctor/index.ts");
  const [first] = checkJava(await javaFactsHere(runtime, []));
  if (first !== undefined) throw unfit((language) => tellFinding(first, language), 0, "");
}

function unfit(told: (language: Language) => ToldFinding, others: number, file: string): StormLabError {
  const [en, zh] = [told("en"), told("zh")];
  const both = (key: "what" | "why" | "fix"): Text => ({ en: en[key], zh: zh[key] });
  const { en: fix, zh: fixZh } = both("fix");
  const seeAll = `storm-lab doctor ${shellWord(file)}`;
  const [more, moreZh] =
    others === 0 ? ["", ""] : [`; ${others} more: ${seeAll}`, `；还有 ${others} 个问题：${seeAll}`];
  return new StormLabError({
    code: en.code,
    what: both("what"),
    why: both("why"),
    hint: { en: `${fix}${more}`, zh: `${fixZh}${moreZh}` },
    exitCode: exitCodes.preflight,
  });
}
