/**
 * Explains why a worker has not started. A Java worker that exits before its components start reports the reason only
 * in its log.
 */

import { formatJavaException, readJavaException } from "../../java/diagnose/java-exception.ts";
import { getErrorMessage, isStormLabError, splitLines } from "../../platform/base/index.ts";
import type { FileSystem } from "../../runtime/index.ts";
import type { ErrorReport } from "../cluster-state/index.ts";

/** Enough to include the first error, which follows the configuration that the worker logs at startup. */
export const readBytesMax = 512 * 1024;
const framesMax = 10;
/** After these log lines, Storm's worker reports errors itself. Source: BoltExecutor and SpoutExecutor of Storm 2.8. */
const componentsStarted = /\[INFO\] (Preparing bolt|Opening spout) /;
/** A worker logs an error for each attempt to connect to a peer that is not up yet, but keeps trying. */
const firstError = /\[ERROR\] (?!connection attempt \d+ to )(.*)\n((?:(?!\d{4}-\d\d-\d\d ).*\n)*)/;

/**
 * Returns the root cause of the first error, with its stack. `printed` is the JVM's own output, used if nothing was
 * logged. Returns null if the components have started or there is no error.
 */
export function findStartError(log: string, printed: string): string | null {
  if (componentsStarted.test(log)) return null;
  const [, message, details = ""] = firstError.exec(log) ?? [];
  const cause = readJavaException(message === undefined ? printed : details).at(-1);
  if (cause !== undefined) return [formatJavaException(cause), ...cause.frames.slice(0, framesMax)].join("\n\tat ");
  const lines = splitLines(printed).filter((line) => line !== "" && !line.startsWith("Picked up "));
  return message ?? (log === "" && lines.length > 0 ? lines.slice(0, 2).join("; ") : null);
}

/** Returns at most 512 KB. */
export async function readFrom(fs: FileSystem, path: string, position: number): Promise<string> {
  if ((await fs.stat(path)) === null) return "";
  const file = await fs.open(path, "read");
  try {
    const bytes = Buffer.alloc(readBytesMax);
    return bytes.toString("utf8", 0, await file.read(bytes, position));
  } finally {
    await file.close();
  }
}

/** Returns the topology's error for a worker whose process could not be started. */
export function formatLaunchError(error: unknown): Omit<ErrorReport, "componentId"> {
  const reason = isStormLabError(error)
    ? `${error.message}; ${error.why}; ${error.messages.hint.en}`
    : getErrorMessage(error);
  const zh = isStormLabError(error)
    ? `${error.messages.what.zh}；${error.messages.why.zh}；${error.messages.hint.zh}`
    : reason;
  return {
    error: `The supervisor could not launch a worker: ${reason}`,
    headline_zh: `supervisor 无法启动 worker：${zh}`,
  };
}
