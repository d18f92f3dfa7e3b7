/** Adds the cluster's diagnosis to a check that has not passed. The problems are those that `status` shows. */

import { isStormLabError, type StormLabError } from "../../platform/base/index.ts";
import { localize, sharedPhases } from "../../platform/i18n/index.ts";
import { type DescribedProblem, findRootCause, isDaemonFailure, isFailure } from "../../storm/health/report.ts";
import type { CheckContext, ClusterLab, Lab, LabStep, StepResult } from "./lab.ts";
import { type Diagnosis, isCrash, type LabCluster } from "./lab-cluster.ts";

/** How long a diagnosis is reused at most while nothing else has changed. A step is checked far more often. */
const reuseMs = 10_000;
/** How long a diagnosis without problems is reused during a wait, or just after the check has seen a change. */
const waitingReuseMs = 2000;
const finalCounts = { en: "waiting for the final counts", zh: "正在等待最终的计数" };
const crashed = { reason: "topology-crashed", en: "your topology threw an exception", zh: "你的 topology 抛出了异常" };
const notQueried = {
  reason: "cluster-unreachable",
  en: "the check could not query the cluster",
  zh: "检查无法查询集群",
};

interface RecentDiagnosis {
  /** What was known without this diagnosis. */
  readonly key: string;
  readonly atMs: number;
  /** When the first diagnosis with this key was made. */
  readonly sinceMs: number;
  readonly diagnosis: Diagnosis;
}

/** The key is the command's context, because each check has a new session and a new `LabCluster`. */
const recentDiagnoses = new WeakMap<LabCluster["context"], RecentDiagnosis>();

/**
 * Returns the result of `check` with the problems that may explain it, and notes if workers are still starting. An
 * error of storm-lab becomes a result, too.
 */
export async function runAndExplain(
  lab: Lab,
  step: LabStep,
  { cluster }: CheckContext,
  check: () => Promise<StepResult>,
): Promise<StepResult> {
  let hasUiFailed = false;
  const evidence = await check().catch((error: unknown) => {
    if (!isStormLabError(error)) throw error;
    hasUiFailed = error.code === "SL-UI-REFUSED" || error.code === "SL-UI-UNREACHABLE";
    return toErrorEvidence(lab, error);
  });
  if (evidence.met || lab.needs === null) return evidence;
  const { problems, starting } = await diagnose(lab, step, cluster, evidence);
  if (problems.some(({ severity }) => isFailure(severity))) {
    const explained = { ...evidence, problems, where: "storm-lab status" };
    if (findRootCause(problems) !== undefined || (hasUiFailed && problems.some(isDaemonFailure)))
      return { ...explained, isUnfinished: true, seen: notQueried };
    // Waiting does not help a topology that has crashed, and the check's own guess at the cause would mislead.
    const hasCrashed = evidence.isUnfinished === true && problems.some(isCrash);
    return hasCrashed
      ? { met: false, expected: evidence.expected, seen: crashed, problems, where: explained.where }
      : explained;
  }
  if (starting.length === 0) {
    const waiting = evidence.isProvisional === true && { isUnfinished: true, waitsFor: finalCounts };
    return { ...evidence, ...waiting, ...(problems.length > 0 && { problems }) };
  }
  const { reason, en, zh } = evidence.seen;
  const seen = {
    reason: [reason, "workers-starting"],
    en: `${en}; the workers are still starting`,
    zh: `${zh}；worker 还在启动`,
  };
  return { ...evidence, problems, isUnfinished: true, seen, waitsFor: sharedPhases.workers };
}

/**
 * Asks the ui daemon first, which shares one diagnosis among all views. It cannot inspect other hosts, so it is enough
 * only while the daemons work.
 */
async function diagnose(
  lab: ClusterLab,
  step: LabStep,
  cluster: LabCluster,
  { seen, isProvisional, isUnfinished }: StepResult,
): Promise<Diagnosis> {
  const { clock } = cluster.context.runtime;
  const last = recentDiagnoses.get(cluster.context);
  const findRecent = (key: string) => {
    if (last?.key !== key) return null;
    // The counters that explain a change arrive a few seconds after it, so the interval grows gradually.
    const intervalMs = Math.min(reuseMs, Math.max(waitingReuseMs, last.atMs - last.sinceMs));
    return clock.monotonicMs() - last.atMs < intervalMs ? last.diagnosis : null;
  };
  const remember = (key: string, diagnosis: Diagnosis) => {
    const atMs = clock.monotonicMs();
    recentDiagnoses.set(cluster.context, { key, atMs, sinceMs: last?.key === key ? last.sinceMs : atMs, diagnosis });
    return diagnosis;
  };
  const select = ({ problems, starting }: Diagnosis): Diagnosis => ({
    problems: problems.filter((problem) => concernsStep(lab, step, problem)),
    starting: starting.filter((name) => lab.topologies.includes(name)),
  });
  const isWaiting = isProvisional === true || isUnfinished === true;
  if (isWaiting && last?.diagnosis.problems.length === 0 && clock.monotonicMs() - last.atMs < waitingReuseMs)
    return last.diagnosis;
  const checkKey = `${lab.id} ${step.id} ${seen.en}`;
  const recent = findRecent(checkKey);
  // An unfinished check may have been cut short by an error that is newer than the last diagnosis.
  if (isUnfinished !== true && recent?.problems.length === 0 && recent.starting.length === 0) return recent;
  const answer = await cluster.fetchUiDiagnosis();
  const shared = answer && select(answer);
  if (shared !== null && !shared.problems.some(isDaemonFailure)) return remember(checkKey, shared);
  const problemKey = JSON.stringify([checkKey, shared?.problems.map(({ code, subject }) => [code, subject])]);
  return findRecent(problemKey) ?? remember(problemKey, select(await cluster.diagnose()));
}

/** Returns false for a problem of another topology, and for a fault that the step asks for. */
function concernsStep({ topologies }: ClusterLab, { faults = [] }: LabStep, problem: DescribedProblem): boolean {
  const concerns = ({ code, subject }: Pick<DescribedProblem, "code" | "subject">) =>
    !faults.includes(code) &&
    ("topology" in subject ? topologies.includes(subject.topology) : !faults.includes(subject.role));
  const { severity, symptoms = [] } = problem;
  return severity !== "info" && concerns(problem) && (symptoms.length === 0 || symptoms.some(concerns));
}

/** Returns the check result for a cluster that could not be queried. */
export function toErrorEvidence(
  { needs }: Lab,
  { code, message, messages, hint, retriable }: StormLabError,
): StepResult {
  const expected =
    needs === null
      ? { en: "the server responds", zh: "服务器有响应" }
      : { en: "the cluster responds", zh: "集群有响应" };
  const seen =
    code === "SL-UI-UNREACHABLE"
      ? {
          en: `${message}; is the cluster restarting?`,
          zh: `集群没有响应，可能正在重启（${localize("zh", messages.what)}）`,
        }
      : { en: message, zh: localize("zh", messages.what) };
  return {
    met: false,
    expected,
    seen: { ...seen, reason: code },
    where: hint,
    ...(retriable && { isUnfinished: true }),
  };
}
