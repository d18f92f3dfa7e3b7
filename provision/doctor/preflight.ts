/**
 * Runs the doctor's checks before `up` changes anything: the hosts must be suitable, and this machine must have the
 * Java that Apache's programs need.
 */

import { exitCodes, isStormLabError, quoteTypedArg, type StormLabError } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { javaMin, readLocalJavaFacts } from "../../src/software/index.ts";
import { checkConf, checkForOwnEngine } from "../../src/storm/conf/index.ts";
import {
  describeProblem,
  isDiskFull,
  isNetworkProblem,
  type Problem,
  toProblemError,
  withoutSymptoms,
} from "../../src/storm/health/index.ts";
import {
  type ClusterLayout,
  type ClusterSpec,
  createSite,
  findLostCode,
  findNetworkProblems,
  findResourceProblems,
  getLaunchFilePath,
  getTraits,
  listAllDaemons,
  listSteps,
  lostCodeError,
  type Preflight,
  type PreparedUp,
  type ProvisionContext,
} from "../index.ts";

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
  warnOf(await (await import("./network-disk.ts")).checkLocalDisk(context, [spec.name]), onWarning);
}

function warnOf(problems: readonly Problem[], onWarning: (code: string, what: Text) => void): void {
  for (const problem of problems) {
    const { what, next } = describeProblem(problem);
    onWarning(problem.code, next === null ? what : { en: `${what.en}; ${next.en}`, zh: `${what.zh}；${next.zh}` });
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
    throw refuseUp([firewall, ...others], file);
  }
  if (!checksHosts && !needsJava) return;
  if (createSite(context, layout).javaSource !== "host") return requireLocalJava(context, layout, file);
  if (!checksHosts) return;
  // In a Git checkout, the executable may have been built during planning, so look it up again.
  const executable = (await context.buildExecutable?.()) ?? context.executable;
  // All hosts have the same processor, so a JDK that is available for one host is available for all.
  const bringsJava = steps.some(
    ({ action }) => action.kind === "jdk" || (action.kind === "packages" && action.set.name.startsWith("jdk")),
  );
  const { examineHostsAndNetwork } = await import("./examine-hosts.ts");
  const examined = await examineHostsAndNetwork({ ...context, executable }, layout, bringsJava);
  for (const { found } of examined.inspections) if (isStormLabError(found)) throw found;
  const findings = withoutSymptoms(examined.findings);
  const [first, ...others] = findings.filter(({ severity }) => severity === "error");
  if (first !== undefined) throw refuseUp([first, ...others], file);
  warnOf(findings, onWarning);
}

/** Requires Java on this machine. The error identifies the JDK that the command may offer to install. */
async function requireLocalJava({ runtime }: ProvisionContext, layout: ClusterLayout, file: string): Promise<void> {
  const facts = await readLocalJavaFacts(runtime, layout.software);
  const [problem] = (await import("./machine-checks.ts")).checkJava(facts);
  if (problem === undefined) return;
  const { javaNeeded = javaMin } = facts;
  throw refuseUp([problem], file, { neededJdk: `${javaNeeded}` });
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
  const { examineHostsAndNetwork } = await import("./examine-hosts.ts");
  const { findRefusedHosts } = await import("./refused-host.ts");
  const { findings, inspections } = await examineHostsAndNetwork(context, layout);
  const isLost = inspections.some(({ found }) => isStormLabError(found));
  const shortages = isLost ? [] : await findResourceProblems(context, layout);
  const causes = [
    ...findings.filter(isNetworkProblem),
    ...shortages.filter((each) => isDiskFull(each) || "process" in each.values),
  ];
  const [first, ...others] = causes.length > 0 || isLost ? causes : await findRefusedHosts(context, layout);
  throw first === undefined ? error : refuseUp([first, ...others], file);
}

/** Throws if the daemon `id` has a full disk or was killed for lack of memory, since it cannot log those causes. */
async function requireResources(
  context: ProvisionContext,
  layout: ClusterLayout,
  file: string,
  id?: string,
): Promise<void> {
  const own = listAllDaemons(layout).find((daemon) => daemon.id === id)?.node;
  const otherNodes = layout.nodes.map(({ name }) => name).filter((name) => name !== own);
  const cause = (await findResourceProblems(context, layout, otherNodes)).find(
    (each) => isDiskFull(each) || (each.severity === "error" && id !== undefined && each.values.process === id),
  );
  if (cause !== undefined) throw refuseUp([cause], file);
}

/**
 * Validates the Storm settings early, because a daemon would reject them only after its old process has been stopped.
 * Throws SL-CONF-REFUSED and SL-CONF-VALUE.
 */
export function requireOwnKeys({ engine, storm }: ClusterSpec, file: string): void {
  if (engine === "storm-lab") checkForOwnEngine(checkConf(storm, () => `under storm: in ${file},`));
}

/** Checks the Java of this machine for Apache's programs. Throws SL-DOCTOR-JAVA and SL-DOCTOR-JAVA-OLD. */
export async function requireJava({ runtime }: ProvisionContext): Promise<void> {
  const { checkJava } = await import("./machine-checks.ts");
  const [first] = checkJava(await readLocalJavaFacts(runtime, []));
  if (first !== undefined) throw refuseUp([first], "");
}

/** Returns the error for the first problem. Its hint says how to see the others. */
function refuseUp([first, ...others]: readonly [Problem, ...Problem[]], file: string, details = {}): StormLabError {
  const { next } = describeProblem(first);
  if (next === null || others.length === 0) return toProblemError(first, "", exitCodes.preflight, details);
  const seeAll = `storm-lab doctor ${quoteTypedArg(file)}`;
  // After advice that ends with a shell command, the rest becomes a comment in case it is copied too.
  const { en, zh } = "command" in first.values ? { en: "   # ", zh: "   # " } : { en: "; ", zh: "；" };
  const hint = {
    en: `${next.en}${en}${others.length} more: ${seeAll}`,
    zh: `${next.zh}${zh}还有 ${others.length} 个问题：${seeAll}`,
    commands: [seeAll],
  };
  return toProblemError({ ...first, next: { hint } }, "", exitCodes.preflight, details);
}
