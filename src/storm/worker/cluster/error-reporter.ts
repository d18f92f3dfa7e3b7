/**
 * Reports the errors of a user's components: to the worker's log, with the user's stack frames, and to ZooKeeper for
 * the UI.
 */
import {
  failedInputHint,
  getErrorMessage,
  getFailedInput,
  isStormLabError,
  translateHeadline,
} from "../../../platform/base/index.ts";
import type { ErrorInfo } from "../../../platform/wire/thrift/index.ts";
import { type Runtime, withTimeout } from "../../../runtime/index.ts";
import type { ClusterState } from "../../cluster-state/index.ts";
import { formatMemoryError } from "../../conf/index.ts";
import type { ComponentFailure } from "../../executor/index.ts";
import { type Conf, isLastingError } from "../../topology/index.ts";
import { listUserFrames } from "../../user-code/index.ts";
import { ErrorThrottle } from "./error-throttle.ts";

export interface ErrorReporterOptions {
  readonly runtime: Runtime;
  readonly state: ClusterState;
  /** Must hold every topology key. */
  readonly conf: Conf;
  readonly topologyId: string;
  /** This worker's host, as the UI shows it. */
  readonly host: string;
  readonly port: number;
  /** A name for the executor that has the task. */
  readonly getExecutorName: (taskId: number) => string;
  /** Replaces file names by those on the user's machine. */
  readonly mapUserPaths: (text: string) => string;
}

/** How long the worker waits for ZooKeeper to store a fatal error. */
const reportMsMax = 2000;
/** Limits the chain of causes, which can be circular. */
const causesMax = 5;

/** Returns a function that reports an error. It never rejects, and waits at most two seconds for ZooKeeper. */
export function createErrorReporter(
  options: ErrorReporterOptions,
): (failure: ComponentFailure, how: "reported" | "thrown") => Promise<void> {
  const { runtime, state, topologyId, host, port, getExecutorName, mapUserPaths } = options;
  const throttle = new ErrorThrottle(options.conf);
  return async ({ componentId, taskId, thrown }, how) => {
    const error = mapUserPaths(formatError(thrown));
    runtime.log.error(`Error in component "${componentId}" (task ${taskId}): ${error}`);
    if (!throttle.shouldReport(getExecutorName(taskId), runtime.clock.monotonicMs())) return;
    const info = { error, host, port, ...classify(thrown, how), ...translateHeadline(thrown) };
    await writeError(runtime, state, topologyId, componentId, info);
  };
}

/**
 * Returns the kind of an error. Only an error passed to `reportError` can be `lasting` (may have changed a result),
 * because a thrown error stops the task first.
 */
function classify(thrown: unknown, how: "reported" | "thrown"): Pick<ErrorInfo, "kind"> {
  if (isStormLabError(thrown)) return how === "reported" && isLastingError(thrown) ? { kind: "lasting" } : {};
  return getFailedInput(thrown) === undefined ? {} : { kind: "batch" };
}

/** Writes an error to ZooKeeper, waiting at most two seconds. Never rejects. */
export async function writeError(
  { clock, log, timers }: Runtime,
  state: ClusterState,
  topologyId: string,
  componentId: string,
  error: Omit<ErrorInfo, "error_time_secs">,
): Promise<void> {
  const error_time_secs = Math.floor(clock.nowMs() / 1000);
  const written = state.reportError(topologyId, componentId, { ...error, error_time_secs });
  await withTimeout(timers, reportMsMax, written, () => {}).catch((failure: unknown) => {
    log.warn(`Could not report the error to ZooKeeper: ${getErrorMessage(failure)}`);
  });
}

/** Formats an error followed by its causes, as Java does. The UI shows the first line and the last cause. */
export function formatError(thrown: unknown): string {
  const text = formatWithCauses(thrown, 0);
  const input = getFailedInput(thrown);
  if (input === undefined) return text;
  const [first, ...others] = text.split("\n");
  // A storm-lab error already has its own hint.
  return [`${first} (${input.en})`, ...others, ...(isStormLabError(thrown) ? [] : [failedInputHint.en])].join("\n");
}

function formatWithCauses(thrown: unknown, depth: number): string {
  const frames = listUserFrames(thrown).map((frame) => `\n    ${frame}`);
  // Include the hint, because the fix is a conf change and nothing else on a cluster shows the command for it.
  if (isStormLabError(thrown, "SL-MULTILANG-SILENT")) return `${thrown.message}: ${thrown.why}; ${thrown.hint}`;
  if (isStormLabError(thrown, "SL-MAP-FULL"))
    return `${thrown.message}: ${thrown.why}; ${thrown.hint}${frames.join("")}`;
  if (isStormLabError(thrown, "SL-MEMORY-FULL")) return formatMemoryError(thrown).error;
  if (isStormLabError(thrown)) return `${thrown.message}: ${thrown.why}${frames.join("")}`;
  const head = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
  const cause = thrown instanceof Error && depth < causesMax ? thrown.cause : undefined;
  return `${head}${frames.join("")}${cause === undefined ? "" : `\nCaused by: ${formatWithCauses(cause, depth + 1)}`}`;
}
