/**
 * The format of saved windows in ZooKeeper. A record's znode holds its header, and is written last. Its children hold
 * the tuples as tagged JSON, compressed and cut into pieces that fit a znode.
 */
import { gunzipSync, gzipSync } from "node:zlib";
import {
  type ComponentSpec,
  countTasks,
  eventTimeKey,
  formatGroupings,
  getWindowsPath,
  isWindowed,
  kafkaGroupKey,
  listUpstreamIds,
  resolveStatePath,
  type StreamId,
  stateKeys,
  type TopologyContext,
  type TransactionalState,
} from "../../topology/index.ts";
import { isRenamed } from "../identity/compare.ts";
import { needsReleasedTuples } from "./window-change.ts";
import { readWindowShape } from "./window-conf.ts";
import type { WindowProgress } from "./window-progress.ts";
import type { WindowShape } from "./windows.ts";

/** Half of ZooKeeper's default limit for a znode. */
const pieceChars = 512 * 1024;
/** ZooKeeper keeps all data in memory. This is enough for about a million short tuples. */
const piecesMax = 16;

export interface SavedStream extends StreamId {
  readonly fields: readonly string[];
}

export interface RecordHeader {
  /** The index of the task that saved the record, and the number of the bolt's tasks. */
  readonly taskIndex: number;
  readonly tasks: number;
  /** See `formatGroupings`. Default: unknown. */
  readonly groupings?: readonly string[];
  readonly streams: readonly SavedStream[];
  /** See `listWindowSources`. Default: unknown. */
  readonly sources?: readonly string[];
  /** The number of tuples at the start of the list that the bolt has already seen in a window. */
  readonly seen: number;
  /**
   * The number of seen tuples that have expired, which the bolt has yet to learn. Absent if it never calls
   * `getExpired`.
   */
  readonly expired?: number | undefined;
  /** The end of the next time-based window, if any. */
  readonly endMs: number | null;
  /** The length and slide. Absent if unknown, or if the length is in processing time, which starts anew anyway. */
  readonly shape?: WindowShape | undefined;
  /** Only in a savepoint. In ZooKeeper it has a znode of its own, because it is stored with every window. */
  readonly progress?: WindowProgress | undefined;
}

/** `stream` is an index into the header's streams, and `sourceIndex` into the tasks of that stream's component. */
export type SavedTuple = readonly [stream: number, sourceIndex: number, values: readonly unknown[]];

export interface WindowRecord {
  readonly header: RecordHeader;
  /** A list of `SavedTuple`s as tagged JSON. */
  readonly text: string;
}

type Component = Pick<ComponentSpec, "id" | "conf" | "inputs">;
type Topology = Pick<TopologyContext, "conf" | "topologyName">;

/** Returns true if each saved stream is still an input, and has no field that the saved tuples lack. */
export function fitsInputs({ streams }: Pick<RecordHeader, "streams">, inputs: readonly SavedStream[]): boolean {
  return streams.every((saved) => findStream(inputs, saved)?.fields.every((field) => saved.fields.includes(field)));
}

/** Returns the inputs of a windowed bolt, or none if the topology has no such bolt. */
export function listWindowInputs(components: readonly ComponentSpec[], boltId: string): SavedStream[] {
  const bolt = components.find(({ id, conf }) => id === boltId && isWindowed(conf));
  return (bolt?.inputs ?? []).map(({ componentId, streamId }) => {
    const fields = components.find(({ id }) => id === componentId)?.streams[streamId]?.fields ?? [];
    return { componentId, streamId, fields };
  });
}

/** Returns the user's spouts whose tuples reach the bolt. */
function listUpstreamSpouts(components: readonly Component[], boltId: string): Component[] {
  const bolt = components.find(({ id }) => id === boltId);
  const upstream = bolt === undefined ? new Set() : listUpstreamIds(bolt, components);
  return components.filter(({ id, inputs }) => upstream.has(id) && inputs.length === 0 && !id.startsWith("$"));
}

/** Returns true if all of the bolt's spouts continue from stored positions after a restart. */
export function hasResumingSources(components: readonly Component[], boltId: string): boolean {
  return listUpstreamSpouts(components, boltId).every(({ conf }) => stateKeys.kind in conf);
}

/** Names the positions of the bolt's spouts. A spout with another one would read the saved tuples again. */
export function listWindowSources(components: readonly Component[], boltId: string): string[] {
  return listUpstreamSpouts(components, boltId)
    .filter(({ conf }) => stateKeys.kind in conf)
    .map(({ id, conf }) => String(conf[kafkaGroupKey] ?? id));
}

/** Returns the znodes of the records that these components cannot replay, by bolt id. Throws ZooKeeper's errors. */
export async function findUnfitRecords(
  state: TransactionalState,
  topology: Topology,
  components: readonly ComponentSpec[],
): Promise<Map<string, string>> {
  const unfit = new Map<string, string>();
  for (const { boltId, path, headers } of await readAllHeaders(state, topology)) {
    const inputs = listWindowInputs(components, boltId);
    const sources = listWindowSources(components, boltId);
    const fits = (header: RecordHeader) => fitsInputs(header, inputs) && !isRenamed(header.sources ?? [], sources);
    if (!headers.every(fits)) unfit.set(boltId, path);
  }
  return unfit;
}

/** Returns the ids of the bolts for which `isResized` holds. Throws ZooKeeper's errors. */
export async function findResizedWindows(
  state: TransactionalState,
  topology: Topology,
  components: readonly ComponentSpec[],
): Promise<string[]> {
  return (await readAllHeaders(state, topology))
    .filter(({ boltId, headers, lastRun }) => {
      const resumes = lastRun !== null && !isRenamed(lastRun.sources ?? [], listWindowSources(components, boltId));
      return [...headers, ...(resumes ? [lastRun] : [])].some((header) => isResized(header, components, boltId));
    })
    .map(({ boltId }) => boltId);
}

/**
 * Returns the ids of the event-time bolts that have a spout more than in their last run. Its records would be late.
 * Throws ZooKeeper's errors.
 */
export async function findWindowsWithNewSpout(
  state: TransactionalState,
  topology: Topology,
  components: readonly Component[],
): Promise<string[]> {
  const isAdded = (boltId: string, known: readonly string[] | undefined) =>
    known !== undefined && listWindowSources(components, boltId).some((source) => !known.includes(source));
  return (await readAllHeaders(state, topology))
    .filter(({ boltId }) => components.some(({ id, conf }) => id === boltId && eventTimeKey in conf))
    .filter(({ boltId, lastRun }) => isAdded(boltId, lastRun?.sources))
    .map(({ boltId }) => boltId);
}

/** Returns true if the bolt's length, slide or tasks have changed so that its first windows would be incomplete. */
export function isResized(header: RecordHeader, components: readonly ComponentSpec[], boltId: string): boolean {
  const { shape, tasks, groupings = [] } = header;
  const bolt = components.find(({ id, conf }) => id === boltId && isWindowed(conf));
  if (shape === undefined || bolt === undefined) return false;
  // Each task has its own watermark, so the one that took over the tuples could repeat or skip their windows.
  const isMoved = tasks !== countTasks(bolt.parallelismHint, bolt.conf) || isRenamed(groupings, formatGroupings(bolt));
  if (isMoved && tasks > 1 && eventTimeKey in bolt.conf) return true;
  return needsReleasedTuples(shape, readWindowShape(bolt.conf), true);
}

export function findStream(streams: readonly SavedStream[], { componentId, streamId }: StreamId) {
  return streams.find((each) => each.componentId === componentId && each.streamId === streamId);
}

/** The records of one bolt. Each method throws ZooKeeper's errors. */
export class WindowRecords {
  readonly #state: TransactionalState;
  readonly #boltPath: string;
  readonly path: string;

  constructor(state: TransactionalState, topology: Topology, boltId: string) {
    this.#state = state;
    this.#boltPath = `${resolveWindowsPath(topology)}/${encodeURIComponent(boltId)}`;
    this.path = `${this.#boltPath}/saved`;
  }

  /** Returns the header of the last run that received tuples. Unlike a record, it outlasts empty windows. */
  readLastRun(): Promise<RecordHeader | null> {
    return this.#readHeaderAt(this.#boltPath);
  }

  async writeLastRun(header: RecordHeader): Promise<void> {
    await this.#state.set(this.#boltPath, JSON.stringify(header));
  }

  /** Returns the sorted names of the records. */
  list(): Promise<string[]> {
    return this.#state.list(this.path);
  }

  /** Returns null if the record is unfinished. */
  async read(name: string): Promise<WindowRecord | null> {
    const header = await this.readHeader(name);
    if (header === null) return null;
    const path = `${this.path}/${name}`;
    const children = await this.#state.list(path);
    const pieces = await Promise.all(children.map((_, index) => this.#state.get(`${path}/${index}`)));
    return { header, text: gunzipSync(Buffer.from(pieces.join(""), "base64")).toString() };
  }

  /** Throws a RangeError if the record is too large. */
  async write(name: string, { header, text }: WindowRecord): Promise<void> {
    const path = `${this.path}/${name}`;
    const packed = gzipSync(text).toString("base64");
    if (packed.length > piecesMax * pieceChars) throw new RangeError("the tuples take more than 8 MB when compressed");
    for (let start = 0; start < packed.length; start += pieceChars)
      await this.#state.set(`${path}/${start / pieceChars}`, packed.slice(start, start + pieceChars));
    await this.#state.set(path, JSON.stringify(header));
  }

  /** Clears the header first, so that an interrupted removal leaves an unfinished record, not a damaged one. */
  async remove(name: string): Promise<void> {
    await this.#state.set(`${this.path}/${name}`, "");
    await this.#state.remove(`${this.path}/${name}`);
  }

  readHeader(name: string): Promise<RecordHeader | null> {
    return this.#readHeaderAt(`${this.path}/${name}`);
  }

  async #readHeaderAt(path: string): Promise<RecordHeader | null> {
    const text = await this.#state.get(path);
    return text ? (JSON.parse(text) as RecordHeader) : null;
  }
}

async function readAllHeaders(state: TransactionalState, topology: Topology) {
  const boltIds = (await state.list(resolveWindowsPath(topology))).map(decodeURIComponent);
  return Promise.all(
    boltIds.map(async (boltId) => {
      const records = new WindowRecords(state, topology, boltId);
      const headers = await Promise.all((await records.list()).map((name) => records.readHeader(name)));
      const lastRun = await records.readLastRun();
      return { boltId, path: records.path, headers: headers.filter((header) => header !== null), lastRun };
    }),
  );
}

function resolveWindowsPath(topology: Topology): string {
  return resolveStatePath(topology, getWindowsPath(topology.topologyName));
}
