/** Classifies a topology's reported errors as ongoing or resolved. This code is pure. */
import { escapeControls, getErrorHeadline, quoteTypedArg } from "../../platform/base/index.ts";
import { freshErrorSecs } from "../../platform/i18n/storm-texts.ts";
import type { ErrorInfo, TopologyInfo } from "../../platform/wire/thrift/index.ts";
import { formatRaiseArgs, parseMemoryError } from "../conf/index.ts";
import type { HealthFacts, TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";
import { isLasting } from "./result-rules.ts";
import { hasOnlyFailures } from "./tuple-rules.ts";
import { isStarting, listSilentSlots } from "./worker-rules.ts";

export interface RecentError extends Pick<ErrorInfo, "error" | "kind"> {
  /** Null for an error of the worker itself. */
  readonly component: string | null;
  /** The worker's `host:port`. */
  readonly worker: string;
  readonly secondsAgo: number;
  /** The main line of the error, sanitized for terminal output. */
  readonly headline: string;
}

/**
 * An error older than this counts as resolved, because an ongoing error is reported again every
 * `topology.error.throttle.interval.secs` (10 by default).
 */
const recoveredSecs = 15;
/** A worker in a crash loop reports its error at least this often. */
const restartSecs = 60;
/** The codes and classes by which Node, Java and Python report a missing file or program. */
const missingFilePattern = /\b(ENOENT|FileNotFound(Exception|Error)|NoSuchFileException|error=2|Errno 2)\b/;
/**
 * Java's message (JEP 358) for a null that `main` would have set: a static field such as `"com.shop.App.beans"`, or a
 * Spring context.
 */
const unsetByMainPattern =
  /NullPointerException: (?:.* because "(?:[a-z]\w*\.)*[A-Z][\w$]*\.\w+" is null|Cannot invoke "org\.springframework\.)/;

/**
 * Returns the newest error of each component within the last ten minutes. `nowSecs` is used if nimbus does not report
 * its time.
 */
export function listRecentErrors(info: TopologyInfo, nowSecs: number): RecentError[] {
  return [...info.errors].flatMap(([id, [newest]]) => {
    if (newest === undefined) return [];
    const { error_time_secs, host = "?", port = 0, ...rest } = newest;
    const secondsAgo = Math.max(0, Math.round((info.now_secs ?? nowSecs) - error_time_secs));
    if (secondsAgo > freshErrorSecs) return [];
    const headline = escapeControls(getErrorHeadline(newest.error));
    return [{ ...rest, component: id === "__system" ? null : id, worker: `${host}:${port}`, secondsAgo, headline }];
  });
}

/** Returns the problems for recoverable errors. */
export function findErrorProblems(topology: TopologyFacts, facts: HealthFacts): Problem[] {
  return listRecentErrors(topology.info, facts.nowSecs)
    .filter((error) => !isLasting(error))
    .flatMap((error) => judgeError(error, topology, facts) ?? []);
}

function judgeError(recent: RecentError, topology: TopologyFacts, facts: HealthFacts): Problem | null {
  const { component, worker, secondsAgo, headline, kind } = recent;
  const { name, executors } = topology.info;
  const subject = component === null ? { topology: name } : { topology: name, component };
  const values = { topology: name, host: worker, error: headline, seconds: secondsAgo };
  const getErrors = `get-errors ${quoteTypedArg(name)}`;
  const memory = parseMemoryError(recent.error);
  // A memory error will recur once the state has grown again.
  if (memory !== null) {
    const next = memory.suggestedMb === null ? undefined : formatRaiseArgs(name, memory.suggestedMb);
    return createProblem(memory.isFatal ? "error" : "warning", "SL-DOCTOR-WORKER-MEMORY", subject, values, next);
  }
  const isWorkerDown = listSilentSlots(topology, facts).includes(worker) && !isStarting(topology, facts);
  if (component === null) {
    const hasRun = executors.some(({ stats }) => stats !== undefined);
    const code = hasRun ? "SL-DOCTOR-WORKER-DIED" : "SL-DOCTOR-WORKER-START";
    return isWorkerDown || isFreshWithoutWorker(recent, topology)
      ? createProblem("error", code, subject, values, getErrors)
      : null;
  }
  const named = { ...values, component: topology.names.get(component) ?? component };
  if (!isWorkerDown && isOver(recent, topology))
    return createProblem("resolved", "SL-DOCTOR-RECOVERED", subject, named);
  if (missingFilePattern.test(headline)) return createProblem("error", "SL-DOCTOR-FILE-MISSING", subject, named);
  if (unsetByMainPattern.test(recent.error)) return createProblem("error", "SL-DOCTOR-STATIC-FIELD", subject, named);
  if (kind === "batch") return createProblem("error", "SL-DOCTOR-BATCH-ERROR", subject, named);
  return createProblem("error", "SL-DOCTOR-COMPONENT-ERROR", subject, named, getErrors);
}

/**
 * Returns true if the error is recent and none of the topology's workers has reported statistics. The error's slot is
 * not compared, because nimbus moves a worker that cannot start to another slot.
 */
function isFreshWithoutWorker({ secondsAgo }: RecentError, { info }: TopologyFacts): boolean {
  const isSinceRebalance = secondsAgo <= (info.rebalance_age_secs ?? secondsAgo);
  return secondsAgo < restartSecs && isSinceRebalance && info.executors.every(({ stats }) => stats === undefined);
}

function isOver({ secondsAgo }: RecentError, { info: { executors } }: TopologyFacts): boolean {
  if (executors.length === 0 || executors.some(hasOnlyFailures)) return false;
  const hasJustStarted = executors.some(({ uptime_secs }) => uptime_secs < recoveredSecs);
  return secondsAgo >= (hasJustStarted ? restartSecs : recoveredSecs);
}
