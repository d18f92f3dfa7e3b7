/** Reads from the logs of a Java worker why it has exited, for the causes that it cannot report itself. */
import { findComponentInLog } from "../../java/diagnose/java-exception.ts";
import {
  ErrorLineFinder,
  findSubprocessError,
  formatSubprocessEnd,
  isSubprocessEnd,
  splitLines,
} from "../../platform/base/index.ts";
import type { FileSystem } from "../../runtime/index.ts";
import type { ErrorReport } from "../cluster-state/index.ts";
import { formatMemoryError, isJavaHeapFull, javaHeapError } from "../conf/index.ts";
import { findStartError, readBytesMax, readFrom } from "./start-error.ts";

export interface StartingWorker {
  /** The worker's log folder. */
  readonly artifacts: string;
  readonly topologyName: string;
  /** NaN if no option limits the heap. */
  readonly heapMb: number;
}

/** Java's exit code after SIGTERM. */
const terminatedCode = 143;

/**
 * Call it before the worker starts, because earlier workers of the slot have written to the same files. The returned
 * function takes the exit code (null after a signal), and finds a full heap, a dead subprocess or a failed start.
 */
export async function watchJavaExit(
  fs: FileSystem,
  { artifacts, topologyName, heapMb }: StartingWorker,
): Promise<(code: number | null) => Promise<ErrorReport | null>> {
  const paths = ["worker.log", "worker.log.err", "worker.log.out"].map((name) => `${artifacts}/${name}`);
  const readSizes = () => Promise.all(paths.map(async (path) => (await fs.stat(path))?.size ?? 0));
  const read = (positions: number[]) => Promise.all(paths.map((path, at) => readFrom(fs, path, positions[at] ?? 0)));
  const starts = await readSizes();
  return async (code) => {
    if (code === 0 || code === terminatedCode) return null;
    const tails = (await readSizes()).map((size, at) => Math.max(starts[at] ?? 0, size - readBytesMax));
    const [lastLog = "", ...lastPrinted] = await read(tails);
    const events = lastLog.split(/^(?=\d{4}-\d\d-\d\d \S+ \S+ .*\[[A-Z]+\] )/m);
    const ofHeap = [...events, ...lastPrinted.flatMap(splitLines)].filter(isJavaHeapFull).join("\n");
    if (ofHeap !== "" && heapMb > 0) {
      const error = javaHeapError(Math.ceil(heapMb), findComponentInLog(ofHeap), topologyName);
      return { componentId: "__system", ...formatMemoryError(error) };
    }
    if (code === null) return null;
    const [log = "", ...printed] = await read(starts);
    return findUnreportedOutput(events) ?? toWorkerReport(findStartError(log, printed.join("")));
  };
}

/** Attributes an error to the worker, and not to a component. */
function toWorkerReport(error: string | null): ErrorReport | null {
  return error === null ? null : { componentId: "__system", error };
}

/**
 * Storm logs the standard error of a subprocess under the component's id whenever it sends a tuple. The exception for
 * the end of the subprocess then lacks that output.
 */
function findUnreportedOutput(events: readonly string[]): ErrorReport | null {
  const end = events.find((event) => isSubprocessEnd(event) || event.includes("[INFO] Shutting down executor "));
  const componentId = end !== undefined && isSubprocessEnd(end) ? findComponentInLog(end) : null;
  if (componentId === null || events.some((event) => findSubprocessError(event) !== "")) return null;
  const finder = new ErrorLineFinder();
  for (const event of events) {
    const [, logger, output = ""] = /^\S+ \S+ (.+?) Thread-.*? \[INFO\] (.*)/s.exec(event) ?? [];
    if (logger === componentId) finder.add(output);
  }
  return finder.text === "" ? null : { componentId, error: formatSubprocessEnd(finder.text) };
}
