/**
 * Runs the doctor's checks before `up` changes anything: the hosts must be suitable, and this machine must have the
 * Java that Apache's programs need.
 */

import { exitCodes, isStormLabError, quoteTypedArg, StormLabError } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { javaMin, readLocalJavaFacts } from "../../src/software/index.ts";
import { checkConf, checkForOwnEngine } from "../../src/storm/conf/index.ts";
import {
  type ClusterLayout,
  type ClusterSpec,
  createSite,
  describeHostFix,
  describeHostProblem,
  findLostCode,
  findNetworkProblems,
  findResourceProblems,
  getLaunchFilePath,
  getTraits,
  type HostProblem,
  listSteps,
  lostCodeError,
  type Preflight,
  type PreparedUp,
  type ProvisionContext,
} from "../index.ts";
import type { Finding } from "./finding.ts";

/** Most runs of `up` need no check, so the checks and their texts are loaded only when they are used. */
const loadChecks = async () => ({
  checkJava: (await import("./machine-checks.ts")).checkJava,
  examineHosts: (await import("./examine-hosts.ts")).examineHosts,
  localizeFinding: (await import("./finding.ts")).localizeFinding,
  toHostFinding: (await import("./finding.ts")).toHostFinding,
});

/** Creates the checks. `onWarning` is called for each finding that does not prevent the cluster from working. */
export function createPreflight(onWarning: (code: string, what: Text) => void): Preflight {
  return {
    check: async (context, prepared, file) => {
      await warnOfResources(context, prepared, onWarning);
      await warnOfLocalDisk(context, prepared, onWarning);
      await requireSuitableHosts(context, prepared, file, onWarning);
    },
    diagnose: throwWithCause,
  };
}

/** Warns of full disks and out-of-memory kills before daemons start, because a start erases the traces of a kill. */
async function warnOfResources(
  context: ProvisionContext,
  { layout, plan, withMachines }: PreparedUp,
  onWarning: (code: string, what: Text) => void,
): Promise<void> {
  if (withMachines !== undefined || !listSteps(plan).some(({ action }) => action.kind === "start")) return;
  // A local cluster that has never run has no such traces. If its start fails, `diagnose` looks at the disk.
  if (getTraits(layout.spec).sharesMachine && (await context.runtime.fs.stat(`${layout.folder}/run`)) === null) return;
  warnOf(await findResourceProblems(context, layout), onWarning);
}

/** Warns before the first start of a local cluster. Afterwards, only the doctor repeats the warning. */
async function warnOfLocalDisk(
  context: ProvisionContext,
  {
    layout: {
      spec,
      daemons: [first],
    },
  }: PreparedUp,
  onWarning: (code: string, what: Text) => void,
): Promise<void> {
  if (first === undefined || !getTraits(spec).sharesMachine) return;
  if ((await context.runtime.fs.stat(getLaunchFilePath(first.pidFile))) !== null) return;
  await warnOfFindings(await (await import("./network-disk.ts")).checkLocalDisk(context, [spec.name]), onWarning);
}

async function warnOfFindings(findings: readonly Finding[], onWarning: (code: string, what: Text) => void) {
  for (const finding of findings) {
    const { localizeFinding } = await loadChecks();
    const en = localizeFinding(finding, "en");
    const zh = localizeFinding(finding, "zh");
    // The advice for a network disk is easiest to follow now, while the cluster has no data.
    const hasAdvice = finding.code === "SL-DOCTOR-NETWORK-DISK";
    onWarning(
      finding.code,
      hasAdvice ? { en: `${en.what}; ${en.fix}`, zh: `${zh.what}；${zh.fix}` } : { en: en.what, zh: zh.what },
    );
  }
}

function warnOf(problems: readonly HostProblem[], onWarning: (code: string, what: Text) => void): void {
  for (const problem of problems) {
    const { what } = describeHostProblem(problem);
    const fix = describeHostFix(problem);
    onWarning(problem.code, { en: `${what.en}: ${fix.en}`, zh: `${what.zh}：${fix.zh}` });
  }
}

/**
 * Throws the first problem that would make `up` fail, and warns about others. Hosts that get no new programs are only
 * checked for a firewall. `file` is the cluster's file.
 */
async function requireSuitableHosts(
  context: ProvisionContext,
  { layout, plan }: PreparedUp,
  file: string,
  onWarning: (code: string, what: Text) => void,
): Promise<void> {
  const steps = listSteps(plan);
  if (steps.some(({ action }) => action.kind === "stop")) requireOwnKeys(layout.spec, file);
  const needsJava = layout.software.length > 0 && steps.length > 0;
  const isNew = steps.some(
    ({ action: { kind } }) => kind === "install" || kind === "put" || (needsJava && kind === "stop"),
  );
  const checksHosts = getTraits(layout.spec).usesHostList;
  if (checksHosts && !isNew) {
    const problems = await findNetworkProblems(context, layout);
    const [firewall, ...others] = problems.filter(({ code }) => code === "SL-DOCTOR-HOST-FIREWALL");
    if (firewall === undefined) return;
    // A reboot can bring a firewall back. An unchanged cluster still starts, as it may not need the blocked port.
    if (steps.every(({ action }) => ["start", "verify", "left"].includes(action.kind)))
      return warnOf([firewall, ...others], onWarning);
    throw await preflightError((await loadChecks()).toHostFinding(firewall), others.length, file);
  }
  if (!checksHosts && !needsJava) return;
  if (createSite(context, layout).javaSource !== "host") return requireLocalJava(context, layout, file);
  if (!checksHosts) return;
  const { examineHosts } = await loadChecks();
  // In a Git checkout, the executable may have been built during planning, so look it up again.
  const executable = (await context.buildExecutable?.()) ?? context.executable;
  const { findings: all, lost } = await examineHosts({ ...context, executable }, layout);
  if (lost[0] !== undefined) throw lost[0].error;
  // All hosts have the same processor, so a JDK that is available for one host is available for all.
  const bringsJava = steps.some(
    ({ action }) => action.kind === "jdk" || (action.kind === "packages" && action.set.name.startsWith("jdk")),
  );
  const findings = all.filter(({ code }) => !(bringsJava && code.startsWith("SL-DOCTOR-JAVA")));
  const errors = findings.filter(({ severity }) => severity === "error");
  const [first] = errors;
  if (first !== undefined) throw await preflightError(first, errors.length - 1, file);
  await warnOfFindings(findings, onWarning);
}

/** Requires Java on this machine. The error identifies the JDK that the command may offer to install. */
async function requireLocalJava({ runtime }: ProvisionContext, layout: ClusterLayout, file: string): Promise<void> {
  const facts = await readLocalJavaFacts(runtime, layout.software);
  const [finding] = (await loadChecks()).checkJava(facts);
  if (finding === undefined) return;
  const { javaNeeded = javaMin } = facts;
  throw await preflightError(finding, 0, file, { neededJdk: `${javaNeeded}` });
}

/**
 * Explains why a cluster did not start. Throws the cause if the doctor finds one, such as a firewall, and otherwise
 * rethrows `error`.
 */
async function throwWithCause(
  context: ProvisionContext,
  layout: ClusterLayout,
  file: string,
  error: unknown,
): Promise<never> {
  if (isStormLabError(error, "SL-DAEMON-ENDED")) await requireResources(context, layout, file, error.details.daemon);
  if (!isStormLabError(error, "SL-UP-DEADLINE")) throw error;
  const lostCode = await findLostCode(context.runtime, layout, createSite(context, layout));
  if (lostCode.length > 0) throw lostCodeError(layout.spec.name, lostCode);
  const { examineHosts, toHostFinding } = await loadChecks();
  const { findRefusedHosts } = await import("./refused-host.ts");
  const { findings, lost } = await examineHosts(context, layout);
  const shortages = lost.length > 0 ? [] : await findResourceProblems(context, layout);
  const causes = [...findings.filter(({ code }) => networkCodes.has(code)), ...shortages.map(toHostFinding)];
  const [first, ...others] = causes.length > 0 || lost.length > 0 ? causes : await findRefusedHosts(context, layout);
  throw first === undefined ? error : await preflightError(first, others.length, file);
}

/** Throws if the daemon `id` has a full disk or was killed for lack of memory, since it cannot log those causes. */
async function requireResources(
  context: ProvisionContext,
  layout: ClusterLayout,
  file: string,
  id?: string,
): Promise<void> {
  const own = layout.daemons.find((daemon) => daemon.id === id)?.node;
  const otherNodes = layout.nodes.map(({ name }) => name).filter((name) => name !== own);
  const cause = (await findResourceProblems(context, layout, otherNodes)).find(
    ({ code, values }) => code === "SL-DOCTOR-HOST-FULL" || (code === "SL-DOCTOR-HOST-OOM" && values.process === id),
  );
  if (cause !== undefined) throw await preflightError((await loadChecks()).toHostFinding(cause), 0, file);
}

/** The findings that keep running daemons from finding each other. */
const networkCodes = new Set([
  "SL-DOCTOR-HOST-LOOPBACK",
  "SL-DOCTOR-HOST-FOREIGN",
  "SL-DOCTOR-HOST-UNREACHABLE",
  "SL-DOCTOR-HOST-FIREWALL",
]);

/**
 * Validates the Storm settings early, because a daemon would reject them only after its old process has been stopped.
 * Throws SL-CONF-REFUSED and SL-CONF-VALUE.
 */
export function requireOwnKeys({ engine, storm }: ClusterSpec, file: string): void {
  if (engine === "storm-lab") checkForOwnEngine(checkConf(storm, () => `under storm: in ${file},`));
}

/** Checks the Java of this machine for Apache's programs. Throws SL-DOCTOR-JAVA and SL-DOCTOR-JAVA-OLD. */
export async function requireJava({ runtime }: ProvisionContext): Promise<void> {
  const { checkJava } = await loadChecks();
  const [first] = checkJava(await readLocalJavaFacts(runtime, []));
  if (first !== undefined) throw await preflightError(first, 0, "");
}

async function preflightError(finding: Finding, others: number, file: string, details = {}): Promise<StormLabError> {
  const { localizeFinding } = await loadChecks();
  const en = localizeFinding(finding, "en");
  const zh = localizeFinding(finding, "zh");
  const toText = (key: "what" | "why" | "fix"): Text => ({ en: en[key], zh: zh[key] });
  const { en: fix, zh: fixZh } = toText("fix");
  const seeAll = `storm-lab doctor ${quoteTypedArg(file)}`;
  // The advice for a firewall ends with a shell command, so the rest becomes a comment in case it is copied too.
  const separator = finding.code === "SL-DOCTOR-HOST-FIREWALL" ? { en: "   # ", zh: "   # " } : { en: "; ", zh: "；" };
  const more =
    others === 0
      ? { en: "", zh: "" }
      : { en: `${separator.en}${others} more: ${seeAll}`, zh: `${separator.zh}还有 ${others} 个问题：${seeAll}` };
  return new StormLabError({
    code: finding.code,
    what: toText("what"),
    why: toText("why"),
    hint: { en: `${fix}${more.en}`, zh: `${fixZh}${more.zh}`, commands: others === 0 ? [] : [seeAll] },
    exitCode: exitCodes.preflight,
    details,
  });
}
