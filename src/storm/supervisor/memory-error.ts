/** Finds out whether V8 aborted a Node worker because its heap was full. Such a worker cannot report that itself. */
import { splitLines } from "../../platform/base/index.ts";
import { type Child, type FileSystem, readTextIfExists } from "../../runtime/index.ts";
import { type ErrorReport, memoryWarningFile } from "../cluster-state/index.ts";
import { formatMemoryError, heapFullError, isHeapFullLine, type MemoryProblem } from "../conf/index.ts";
import { readFrom } from "./start-error.ts";

export interface EndedWorker {
  /** `artifacts` is the worker's log folder, and `home` is its own folder. */
  readonly artifacts: string;
  readonly home: string;
  readonly topologyName: string;
  /** The limit that the user has set. */
  readonly limitMb: number | null;
}

/** Node's exit code after an abort, on a system without signals. */
const abortedCode = 134;
/** Reading the end of the log is enough, because only a native stack trace follows V8's message. */
const tailBytes = 16 * 1024;

/** Returns the error for the topology. Returns null if the worker exited for another reason. */
export async function readMemoryError(
  fs: FileSystem,
  { artifacts, home, topologyName, limitMb }: EndedWorker,
  { code, signal }: Awaited<Child["exited"]>,
): Promise<ErrorReport | null> {
  if (signal !== "SIGABRT" && code !== abortedCode) return null;
  const path = `${artifacts}/worker.log.err`;
  const size = (await fs.stat(path))?.size ?? 0;
  const lines = splitLines(await readFrom(fs, path, Math.max(0, size - tailBytes)));
  // Look only at the last abort, which ends with a native stack trace. Earlier workers wrote to this file too.
  const stackAt = lines.findLastIndex((line) => line.includes("Native stack trace"));
  if (!lines.slice(Math.max(0, stackAt - 2)).some(isHeapFullLine)) return null;
  const warning = await readTextIfExists(fs, `${home}/${memoryWarningFile}`);
  const warned = warning ? (JSON.parse(warning) as MemoryProblem) : null;
  return { componentId: "__system", ...formatMemoryError(heapFullError(warned, limitMb, topologyName)) };
}
