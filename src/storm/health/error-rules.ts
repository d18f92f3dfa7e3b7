/** Classifies a topology's reported errors as ongoing or resolved. This code is pure. */
import { explainTrace } from "../../java/diagnose/mistakes.ts";
import {
  describeReportedError,
  findSubprocessError,
  isSubprocessEnd,
  quoteTypedArg,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { freshErrorSecs } from "../../platform/i18n/storm-texts.ts";
import type { ErrorInfo, ExecutorSummary, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { formatRaiseArgs, isJavaHeapFull, parseMemoryError } from "../conf/index.ts";
import { adviseStall, describeStall, parseStall } from "../topology/states.ts";
import { type HealthFacts, isFromApacheNimbus, nameSlot, type TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";
import { isLasting } from "./result-rules.ts";
import { isFailingSince } from "./tuple-rules.ts";
import { getRestartAgeSecs, isDownloadError, isStarting, listSilentSlots } from "./worker-rules.ts";

interface RecentError extends Pick<ErrorInfo, "error" | "kind"> {
  /** Null for an error of the worker itself. */
  readonly component: string | null;
  /** The worker's `host:port`. */
  readonly worker: string;
  readonly secondsAgo: number;
  /** The main line of the error. */
  readonly headline: Text;
}

/**
 * An error older than this counts as resolved, because an ongoing error is reported again every
 * `topology.error.throttle.interval.secs` (10 by default).
 */
const recoveredSecs = 15;
/** A worker in a crash loop reports its error at least this often. */
const restartSecs = 60;
/** For an error older than this, its earlier occurrences no longer decide whether it is over. */
export const recurrenceSecs = 2.5 * restartSecs;
/** The daemons of one node start within about this time of each other. */
const daemonStartSecs = 5;
/** The codes and classes by which Node, Java and Python report a missing file or program. */
const missingFilePattern = /\b(ENOENT|FileNotFound(Exception|Error)|NoSuchFileException|error=2|Errno 2)\b/;
/**
 * Java's message (JEP 358) for a null that `main` would have set: a static field such as `"com.shop.App.beans"`, or a
 * Spring context.
 */
const unsetByMainPattern =
  /NullPointerException: (?:.* because "(?:[a-z]\w*\.)*[A-Z][\w$]*\.\w+" is null|Cannot invoke "org\.springframework\.)/;
const unknownError = { en: "its output is in the worker log", zh: "输出见 worker 日志" };
/** The advice without a supervisor's report, as on Apache Storm. */
const largerHeap = {
  en: "keep less data, or submit with a larger heap, such as -c topology.worker.childopts=-Xmx2g",
  zh: "请减少保存的数据，或在提交时指定更大的堆，例如 -c topology.worker.childopts=-Xmx2g",
};

/**
 * Returns the newest error of each component within the last ten minutes. `nowSecs` is used if nimbus does not report
 * its time.
 */
function listRecentErrors(info: TopologyInfo, nowSecs: number): RecentError[] {
  return [...info.errors].flatMap(([id, [newest]]) => {
    if (newest === undefined) return [];
    const { error_time_secs, host = "?", port = 0, ...rest } = newest;
    const secondsAgo = Math.max(0, Math.round((info.now_secs ?? nowSecs) - error_time_secs));
    if (secondsAgo > freshErrorSecs) return [];
    const headline = describeReportedError(newest);
    return [{ ...rest, component: id === "__system" ? null : id, worker: `${host}:${port}`, secondsAgo, headline }];
  });
}

/** Returns the problems for recoverable errors. */
export function findErrorProblems(topology: TopologyFacts, facts: HealthFacts): Problem[] {
  const errors = listRecentErrors(topology.info, facts.nowSecs).filter(
    (error) => !isLasting(error) && !isDownloadError(error),
  );
  // Any thread may get Java's error for a full heap. The supervisor's report of it also has the heap's size.
  const hasMemoryReport = errors.some(({ error }) => parseMemoryError(error) !== null);
  return errors
    .filter(({ error }) => !hasMemoryReport || !isJavaHeapFull(error))
    .flatMap((error) => judgeError(error, topology, facts) ?? []);
}

function judgeError(recent: RecentError, topology: TopologyFacts, facts: HealthFacts): Problem | null {
  const { component, worker, secondsAgo, headline, kind } = recent;
  const { name, executors } = topology.info;
  const subject = component === null ? { topology: name } : { topology: name, component };
  const values = { topology: name, host: nameSlot(facts, worker), error: headline, seconds: secondsAgo };
  const getErrors = `get-errors ${quoteTypedArg(name)}`;
  const memory = parseMemoryError(recent.error);
  // A memory error will recur once the state has grown again, unless the limit has been raised since.
  if (memory !== null) {
    if (memory.suggestedMb !== null && Number(topology.conf["worker.heap.memory.mb"]) >= memory.suggestedMb)
      return null;
    const owner = memory.component === undefined ? subject : { ...subject, component: memory.component };
    const next = memory.suggestedMb === null ? undefined : formatRaiseArgs(name, memory.suggestedMb);
    return createProblem(memory.isFatal ? "error" : "warning", "SL-DOCTOR-WORKER-MEMORY", owner, values, next);
  }
  const isWorkerDown = listSilentSlots(topology, facts).includes(worker) && !isStarting(topology, facts);
  // The worker is down now, but an error that it has outlived is not the reason.
  if (isWorkerDown && isOutlived(recent, topology, facts)) return null;
  if (component === null) {
    const hasRun = executors.some(({ stats }) => stats !== undefined);
    const code = hasRun ? "SL-DOCTOR-WORKER-DIED" : "SL-DOCTOR-WORKER-START";
    return isWorkerDown || isFreshWithoutWorker(recent, topology, facts)
      ? createProblem("error", code, subject, values, getErrors)
      : null;
  }
  const named = { ...values, component: topology.names.get(component) ?? component };
  const stall = parseStall(recent.error);
  if (!isWorkerDown && isOver(recent, topology))
    return createProblem("resolved", "SL-DOCTOR-RECOVERED", subject, {
      ...named,
      ...(stall !== null && { error: describeStall(stall) }),
    });
  if (predatesRestart(recent, topology, facts)) return null;
  if (stall !== null) {
    // A blocked call ends with its worker.
    if (executors.some((executor) => isOnWorker(executor, worker) && executor.uptime_secs < secondsAgo)) return null;
    const next = { text: adviseStall(stall).hint, commands: [] };
    return createProblem("error", "SL-DOCTOR-TUPLES-STUCK", subject, { ...named, call: describeStall(stall) }, next);
  }
  if (isJavaHeapFull(recent.error))
    return createProblem("error", "SL-DOCTOR-COMPONENT-ERROR", subject, named, { text: largerHeap, commands: [] });
  if (missingFilePattern.test(headline.en)) return createProblem("error", "SL-DOCTOR-FILE-MISSING", subject, named);
  if (unsetByMainPattern.test(recent.error) && !isFromApacheNimbus(topology.info))
    return createProblem("error", "SL-DOCTOR-STATIC-FIELD", subject, named);
  const last = findSubprocessCause(topology.info.errors.get(component) ?? []);
  // A worker that dies of another error ends its subprocesses, and Storm reports that as their error.
  if (last === "" && hasOtherCause(recent, topology, facts)) return null;
  if (last !== null)
    return createProblem(
      "error",
      "SL-DOCTOR-SUBPROCESS",
      subject,
      { ...named, error: last || unknownError },
      `logs ${quoteTypedArg(name)}`,
    );
  if (kind === "batch") return createProblem("error", "SL-DOCTOR-BATCH-ERROR", subject, named);
  const mistake = explainTrace(recent.error);
  if (mistake === undefined) return createProblem("error", "SL-DOCTOR-COMPONENT-ERROR", subject, named, getErrors);
  const next = { text: mistake.hint, commands: [] };
  return createProblem("error", "SL-DOCTOR-COMPONENT-ERROR", subject, { ...named, error: mistake.what }, next);
}

/** Returns true if the error is too old for a crash loop, or its node or its worker has started again since. */
function isOutlived(
  { component, worker, secondsAgo }: RecentError,
  { info }: TopologyFacts,
  facts: HealthFacts,
): boolean {
  const supervisor = facts.summary?.supervisors.find(({ host }) => worker.startsWith(`${host}:`));
  if (secondsAgo > 2 * restartSecs || secondsAgo > (supervisor?.uptime_secs ?? Infinity)) return true;
  const isLater = (other: RecentError) => other.worker === worker && secondsAgo - other.secondsAgo >= recoveredSecs;
  return component === null && listRecentErrors(info, facts.nowSecs).some(isLater);
}

function hasOtherCause({ component, worker, secondsAgo }: RecentError, { info }: TopologyFacts, facts: HealthFacts) {
  return listRecentErrors(info, facts.nowSecs).some(
    (other) =>
      other.component !== component &&
      other.worker === worker &&
      Math.abs(other.secondsAgo - secondsAgo) < recoveredSecs &&
      findSubprocessCause(info.errors.get(other.component ?? "") ?? []) !== "",
  );
}

/**
 * Returns the own error of a subprocess that has ended, or an empty string if it is not known. Returns null if none has
 * ended. `errors` are those of its component, newest first.
 */
function findSubprocessCause(errors: readonly ErrorInfo[]): string | null {
  const newestSecs = errors[0]?.error_time_secs ?? 0;
  const listWithin = (seconds: number) =>
    errors.filter(({ error_time_secs }) => newestSecs - error_time_secs <= seconds).map(({ error }) => error);
  // Errors of the same second come in any order.
  if (!listWithin(0).some(isSubprocessEnd)) return null;
  return (
    listWithin(restartSecs)
      .map(findSubprocessError)
      .find((line) => line !== "") ?? ""
  );
}

/**
 * Returns true if the error is recent and none of the topology's workers has reported statistics. The error's slot is
 * not compared, because nimbus moves a worker that cannot start to another slot.
 */
function isFreshWithoutWorker({ secondsAgo }: RecentError, { info }: TopologyFacts, facts: HealthFacts): boolean {
  const isSinceRestart = secondsAgo <= Math.min(info.rebalance_age_secs ?? secondsAgo, getRestartAgeSecs(facts));
  return secondsAgo < restartSecs && isSinceRestart && info.executors.every(({ stats }) => stats === undefined);
}

/**
 * Returns true for an error from the outage that a daemon's restart has just ended, such as a refused connection to
 * DRPC. If its cause remains, it is reported again within seconds.
 */
function predatesRestart({ secondsAgo }: RecentError, { info }: TopologyFacts, facts: HealthFacts): boolean {
  const uptimes = (facts.summary?.nimbuses ?? []).map(({ uptime_secs }) => uptime_secs);
  const ageSecs = Math.min(getRestartAgeSecs(facts), ...uptimes);
  return ageSecs < Math.min(info.uptime_secs, restartSecs) && secondsAgo >= ageSecs - daemonStartSecs;
}

function isOnWorker({ host, port }: ExecutorSummary, worker: string): boolean {
  return `${host}:${port}` === worker;
}

function isOver({ component, worker, secondsAgo, headline }: RecentError, topology: TopologyFacts): boolean {
  const { executors } = topology.info;
  if (executors.length === 0 || isFailingSince(secondsAgo, topology)) return false;
  // A crash loop restarts the error's own worker, unless nimbus has moved its executors to another slot.
  const own = executors.filter((executor) => isOnWorker(executor, worker));
  const hasJustStarted = (own.length > 0 ? own : executors).some(({ uptime_secs }) => uptime_secs < recoveredSecs);
  // A call that blocks a Node worker is reported again when its time has doubled, or after a minute.
  const hangSecs = Number(/ has been in .* for (\d+) s\b/.exec(headline.en)?.[1] ?? 0);
  const periodSecs = findPeriodSecs(topology.info.errors.get(component ?? "") ?? []);
  return (
    secondsAgo - Math.min(hangSecs, 60) >= Math.max(hasJustStarted ? restartSecs : recoveredSecs, 1.5 * periodSecs)
  );
}

/**
 * Returns the shorter of the last two pauses of an error that keeps coming back within a minute, or else 0. `errors`
 * are those of one component, newest first.
 */
function findPeriodSecs(errors: readonly ErrorInfo[]): number {
  const times = [...new Set(errors.map(({ error_time_secs }) => error_time_secs))];
  const [last = 0, second = 0, third] = times;
  const periodSecs = third === undefined ? 0 : Math.min(last - second, second - third);
  return periodSecs <= restartSecs ? periodSecs : 0;
}
