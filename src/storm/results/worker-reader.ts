/** Reads the results of the workers on this machine: it asks each one for its values, and tails its log. */

import { splitLines } from "../../platform/base/index.ts";
import { type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { Listings } from "./listings.ts";
import { PrintedLines } from "./printed-lines.ts";
import type { StoredReader } from "./stored/stored-reader.ts";
import { throttle } from "./throttle.ts";
import type { ListingRequest, ResultsRequest, TaskOutput, WorkerResults } from "./types.ts";
import { limitValues, mergeSaved, type SavedReport } from "./values.ts";
import { fetchListingPart, fetchPublished, type WorkerAddress } from "./worker-server.ts";

export interface WorkerQuery {
  /** `storm.log.dir` of the worker's node. */
  readonly logDir: string;
  readonly topologyId: string;
  readonly port: number;
  readonly executors: readonly { readonly task_start: number; readonly task_end: number }[];
}

/** The maximum number of bytes read from the end of a log at a time. */
const logBytesMax = 1024 * 1024;
/** A larger file of saved values is not read. */
const savedBytesMax = 16 * 1024 * 1024;
/** The size of the worker cache, more than any node needs. The oldest entry is evicted first. */
const workersMax = 256;
/** The maximum fraction of time spent reading. It can be high because much of it is spent waiting for the disk. */
const timeShareMax = 0.3;

type Reader = (request: ResultsRequest) => Promise<WorkerResults>;

export class WorkerResultsReader {
  readonly #runtime: Runtime;
  readonly #openStored: (() => Promise<StoredReader>) | undefined;
  readonly #workers = new Map<string, Reader>();

  /** Without `openStored`, no states are read. */
  constructor(runtime: Runtime, openStored?: () => Promise<StoredReader>) {
    this.#openStored = openStored;
    this.#runtime = runtime;
  }

  /** Rejects with `FsError` if the worker's files exist, but cannot be read. */
  async read(query: WorkerQuery, request: ResultsRequest): Promise<WorkerResults> {
    const key = JSON.stringify(query);
    const read = this.#workers.get(key) ?? createReader(this.#runtime, query);
    this.#workers.set(key, read);
    if (this.#workers.size > workersMax) this.#workers.delete(this.#workers.keys().next().value ?? "");
    const [results, stored] = await Promise.all([read(request), this.#readStates(query, request)]);
    return stored.length === 0 ? results : { ...results, stored };
  }

  async #readStates({ topologyId, executors }: WorkerQuery, { states }: ResultsRequest) {
    const { firstTasks = [], rowsMax = 0 } = states ?? {};
    const ids = firstTasks.flatMap(([id, task]) => (executors.some((own) => own.task_start === task) ? id : []));
    if (ids.length === 0 || this.#openStored === undefined) return [];
    return (await this.#openStored()).readStates(topologyId, ids, rowsMax);
  }
}

function createReader(runtime: Runtime, query: WorkerQuery): Reader {
  const { logDir, topologyId, port, executors } = query;
  const address: WorkerAddress = { artifacts: `${logDir}/workers-artifacts/${topologyId}/${port}`, topologyId, port };
  const log = `${address.artifacts}/worker.log`;
  const tasks = executors.flatMap(({ task_start: first, task_end: last }) =>
    Array.from({ length: last - first + 1 }, (_, index) => first + index),
  );
  const readPrinted = throttle(runtime, timeShareMax, followLog(runtime, log));
  // Under Apache Storm's worker, each task is a subprocess that writes its own file.
  const names = ["results.json", ...tasks.map((task) => `results-${task}.json`)];
  const paths = names.map((name) => `${address.artifacts}/${name}`);
  const readSaved = throttle(runtime, timeShareMax, async () =>
    limitValues(mergeSaved(await readSavedReports(runtime, paths, savedBytesMax))),
  );
  const savedListings = new Listings(runtime, () => listSaved(runtime, paths));
  const readListing = async (request: ListingRequest): Promise<WorkerResults> => {
    const isJava = (await runtime.fs.stat(`${log}.metrics`)) !== null;
    const listing = isJava ? await savedListings.readPart(request) : await fetchListingPart(runtime, address, request);
    const common = { port, isJava, printed: [], values: {}, omitted: {} };
    return typeof listing === "string" ? { ...common, state: "silent" } : { ...common, state: "running", listing };
  };
  return async ({ entriesMax, listing }) => {
    if (listing !== undefined) return readListing(listing);
    // A `.metrics` log identifies a Java worker, because only Apache Storm's worker writes one.
    const [metrics, response, printed] = await Promise.all([
      runtime.fs.stat(`${log}.metrics`),
      fetchPublished(runtime, address, entriesMax),
      readPrinted(),
    ]);
    const common = { port, isJava: metrics !== null, printed };
    if (typeof response !== "string") return { ...common, ...response, state: "running" };
    if (metrics !== null) return { ...common, ...(await readSaved()), state: "running" };
    if (response === "silent") return { ...common, ...(await readSaved()), state: "silent" };
    return { ...common, values: {}, omitted: {}, state: "starting" };
  };
}

async function readSavedReports({ fs }: Runtime, paths: readonly string[], bytesMax: number): Promise<SavedReport[]> {
  const saved: SavedReport[] = [];
  for (const path of paths) {
    const size = (await fs.stat(path))?.size ?? 0;
    const text = size === 0 || size > bytesMax ? null : await readTextIfExists(fs, path);
    if (size > bytesMax)
      saved.push({
        results: { [path]: [`too large to show (${size} bytes)`] },
        omitted: { [path]: { entries: 0, sum: 0 } },
      });
    if (text !== null) saved.push((JSON.parse(text) as { report: SavedReport }).report);
  }
  return saved;
}

/** Builds a listing from the result files of an Apache Storm worker. Their size was limited when they were written. */
async function listSaved(runtime: Runtime, paths: readonly string[]): Promise<string> {
  const { values, omitted } = mergeSaved(await readSavedReports(runtime, paths, Number.POSITIVE_INFINITY));
  const results = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, [value]]));
  return JSON.stringify({ report: { results, omitted } satisfies SavedReport });
}

/** Each call of the returned function reads what was appended since the previous one. */
function followLog({ fs }: Runtime, path: string): () => Promise<TaskOutput[]> {
  const printed = new PrintedLines();
  let inode = "";
  let position = 0;
  return async () => {
    const stat = await fs.stat(path);
    if (stat === null) return printed.list();
    // The log was rotated.
    if (stat.inode !== inode || stat.size < position) {
      inode = stat.inode;
      position = 0;
    }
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
