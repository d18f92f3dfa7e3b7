/** Reads the results of the workers on this machine: it asks each one for its values, and follows its log. */
import { splitLines } from "../../platform/base/index.ts";
import { type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { PrintedLines } from "./printed-lines.ts";
import { throttle } from "./throttle.ts";
import type { TaskOutput, WorkerResults } from "./types.ts";
import { limitValues, mergeByName, type PublishedValues, type ValuesByTask } from "./values.ts";
import { fetchPublished, type WorkerAddress } from "./worker-server.ts";

export interface WorkerQuery {
  /** `storm.log.dir` of the worker's node. */
  readonly logDir: string;
  readonly topologyId: string;
  readonly port: number;
  readonly executors: readonly { readonly task_start: number; readonly task_end: number }[];
}

/** One reading takes at most this much from the end of a log. */
const logBytesMax = 1024 * 1024;
/** A larger file of saved values is not read. */
const savedBytesMax = 16 * 1024 * 1024;
/** More workers than a node has; the one that was asked for first is forgotten first. */
const workersMax = 256;
/** Much of this time is spent waiting for the disk. */
const timeShareMax = 0.3;

export class WorkerResultsReader {
  readonly #runtime: Runtime;
  readonly #workers = new Map<string, () => Promise<WorkerResults>>();

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  /** Rejects with `FsError` if the worker's files exist, but cannot be read. */
  read(query: WorkerQuery): Promise<WorkerResults> {
    const key = JSON.stringify(query);
    const read = this.#workers.get(key) ?? createReader(this.#runtime, query);
    this.#workers.set(key, read);
    if (this.#workers.size > workersMax) this.#workers.delete(this.#workers.keys().next().value ?? "");
    return read();
  }
}

function createReader(runtime: Runtime, query: WorkerQuery): () => Promise<WorkerResults> {
  const { logDir, topologyId, port, executors } = query;
  const address: WorkerAddress = { artifacts: `${logDir}/workers-artifacts/${topologyId}/${port}`, topologyId, port };
  const log = `${address.artifacts}/worker.log`;
  const tasks = executors.flatMap(({ task_start: first, task_end: last }) =>
    Array.from({ length: last - first + 1 }, (_, index) => first + index),
  );
  const readPrinted = throttle(runtime, timeShareMax, followLog(runtime, log));
  // A component below Apache Storm's worker is a process of its own, with a file of its own.
  const names = ["results.json", ...tasks.map((task) => `results-${task}.json`)];
  const paths = names.map((name) => `${address.artifacts}/${name}`);
  const readSaved = throttle(runtime, timeShareMax, () => readSavedValues(runtime, paths));
  return async () => {
    // Only Apache Storm's worker has this log.
    const [metrics, answer, printed] = await Promise.all([
      runtime.fs.stat(`${log}.metrics`),
      fetchPublished(runtime, address),
      readPrinted(),
    ]);
    const common = { port, isJava: metrics !== null, printed };
    if (typeof answer !== "string") return { ...common, ...answer, state: "running" };
    if (metrics !== null) return { ...common, ...(await readSaved()), state: "running" };
    if (answer === "silent") return { ...common, ...(await readSaved()), state: "silent" };
    return { ...common, values: {}, omitted: {}, state: "starting" };
  };
}

async function readSavedValues({ fs }: Runtime, paths: readonly string[]): Promise<PublishedValues> {
  const saved: ValuesByTask[] = [];
  for (const path of paths) {
    const size = (await fs.stat(path))?.size ?? 0;
    const text = size === 0 || size > savedBytesMax ? null : await readTextIfExists(fs, path);
    if (size > savedBytesMax) saved.push({ [path]: [`${size} bytes are too many to show`] });
    if (text !== null) saved.push((JSON.parse(text) as { report: { results: ValuesByTask } }).report.results);
  }
  return limitValues(mergeByName(saved));
}

/** Each call of the returned function reads what was appended since the previous one. */
function followLog({ fs }: Runtime, path: string): () => Promise<TaskOutput[]> {
  const printed = new PrintedLines();
  let [inode, position] = ["", 0];
  return async () => {
    const stat = await fs.stat(path);
    if (stat === null) return printed.list();
    // The log was rotated.
    if (stat.inode !== inode || stat.size < position) [inode, position] = [stat.inode, 0];
    if (stat.size === position) return printed.list();
    const from = Math.max(position, stat.size - logBytesMax);
    if (from > position) printed.skip();
    const buffer = Buffer.alloc(stat.size - from);
    const file = await fs.open(path, "read");
    const count = await file.read(buffer, from).finally(() => file.close());
    const end = buffer.subarray(0, count).lastIndexOf("\n") + 1;
    for (const line of splitLines(buffer.toString("utf8", 0, end))) printed.add(line);
    position = from + end;
    return printed.list();
  };
}
