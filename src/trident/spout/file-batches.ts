/** Decides which lines of which files belong to a batch. Each batch begins where the one before it ended. */

import {
  type BatchDescription,
  type BatchLimit,
  compareAge,
  countLines,
  type FileOffsets,
  type FileSpoutOptions,
  FileTracker,
  type FoundFile,
  MissingFiles,
  type Offset,
  openFound,
  pickReadPart,
  quietMs,
  type ReadPart,
  requireFilesHost,
  restoreFiles,
  saveFiles,
  type TrackedFile,
} from "../../connectors/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { RestoredContent, SavedEntries, SystemContext } from "../../storm/topology/index.ts";
import type { BatchCoordinator } from "./spout.ts";

/** Whole lines of a file, for one task to read, and a summary of the file up to their end. */
export interface FileRange extends Omit<ReadPart, "end"> {
  /** The key of the file's offset. Default: the inode. */
  readonly key?: string;
  /** See `Offset.moves`. */
  readonly moves?: number;
  readonly inode: string;
  readonly path: string;
  readonly from: number;
  readonly to: number;
  readonly lines: number;
  /** The file's encoding, so that a replay gives the same lines. Default: the spout's option, or UTF-8. */
  readonly encoding?: string;
  /** True means that a lone CR ends a line. */
  readonly endsAtCr?: boolean;
  /** The host that has found the file. It is absent in a local run. */
  readonly host?: string;
}

/** The maximum number of ranges, and of listed files, in a batch. Both must fit in one znode. */
const rangesMax = 256;
/** File batches have a lower size limit than others, because a replay cannot shrink them. */
const bytesMax = 16 * 1024 * 1024;
/** The interval between scans while there is nothing to read. */
const pollIntervalMs = 200;

export class FileBatches implements BatchCoordinator<readonly FileRange[]> {
  readonly #context: SystemContext;
  readonly #runtime: Runtime;
  readonly #pattern: string;
  readonly #options: FileSpoutOptions;
  readonly #missing: MissingFiles;
  readonly #offsets: FileOffsets;
  /** Knows how far the batches have read. It is null until the first batch is planned. */
  #tracker: FileTracker | null = null;
  /** The ranges of the next batch. An empty list means that the last scan found nothing. */
  #next: readonly FileRange[] = [];
  #isAllRead = false;
  /** For each path in the last scan, whether the batch limit left lines unread. */
  #backlogs = new Map<string, boolean>();
  #nextPollMs = 0;

  constructor(context: SystemContext, pattern: string, offsets: FileOffsets, options: FileSpoutOptions) {
    this.#options = options;
    this.#context = context;
    this.#runtime = context.runtime;
    this.#pattern = pattern;
    this.#missing = new MissingFiles(context, pattern);
    this.#offsets = offsets;
  }

  async isReady(_txid: number, previous: readonly FileRange[] | null, limit: BatchLimit): Promise<boolean> {
    if (this.#next.length > 0) return true;
    const nowMs = this.#runtime.clock.monotonicMs();
    if (nowMs < this.#nextPollMs) return false;
    this.#tracker ??= new FileTracker(
      { context: this.#context, pattern: this.#pattern, options: this.#options, offsets: this.#offsets },
      await this.#loadOffsets(previous ?? []),
    );
    this.#next = await this.#take(this.#tracker, limit);
    if (this.#next.length === 0) this.#nextPollMs = nowMs + pollIntervalMs;
    return this.#next.length > 0;
  }

  isExhausted(): boolean {
    return this.#isAllRead && this.#next.length === 0;
  }

  initializeTransaction(): readonly FileRange[] {
    const ranges = this.#next;
    this.#next = [];
    return ranges;
  }

  describeBatch(ranges: readonly FileRange[]): BatchDescription {
    const partitions = Array.from(this.#backlogs, ([file, hasBacklog]) => ({ fields: { file }, hasBacklog }));
    return {
      records: keepFileRanges(ranges).reduce((sum, { lines }) => sum + lines, 0),
      hasBacklog: partitions.some(({ hasBacklog }) => hasBacklog),
      partitions: partitions.length > rangesMax ? partitions.length : partitions,
    };
  }

  /** Lists the file offsets for a savepoint. `previous`: the last committed batch. */
  async *save(previous: readonly FileRange[] | null): SavedEntries {
    yield* saveFiles(this.#runtime, this.#pattern, await this.#loadOffsets(previous ?? []));
  }

  /**
   * Restores the offsets of a savepoint. The caller must discard its previous batch, whose inodes may be invalid on
   * this host.
   */
  async restore(restored: RestoredContent): Promise<void> {
    await this.#offsets.replace(await restoreFiles(this.#context, this.#pattern, restored));
  }

  /** Continues where the last coordinator stopped. */
  async #loadOffsets(previous: readonly FileRange[]): Promise<Offset[]> {
    const byKey = new Map((await this.#offsets.load()).map((offset) => [offset.key, offset]));
    for (const offset of keepFileRanges(previous).map(toEndOffset)) {
      const stored = byKey.get(offset.key);
      const isNewer = (stored?.moves ?? 0) > (offset.moves ?? 0);
      if (!isNewer)
        byKey.set(offset.key, { ...offset, createdMs: stored?.createdMs, matchedPath: stored?.matchedPath });
    }
    const offsets = [...byKey.values()];
    await requireFilesHost(this.#context, offsets);
    return offsets;
  }

  async #take(tracker: FileTracker, limit: BatchLimit): Promise<readonly FileRange[]> {
    const listed = await tracker.list();
    await this.#missing.check(listed.length);
    await tracker.scan(listed);
    // ZooKeeper has recorded all earlier batches by now, so it is safe to store the offsets at their ends.
    await tracker.store();
    const ranges: FileRange[] = [];
    this.#isAllRead = !tracker.isWaiting;
    this.#backlogs = new Map();
    const left = { records: limit.records, bytes: Math.min(limit.bytes, bytesMax) };
    const present = [...tracker.files.values()].flatMap((file) =>
      file.found === null ? [] : { file, found: file.found },
    );
    for (const { file, found } of present.sort((a, b) => compareAge(a.found, b.found))) {
      this.#backlogs.set(found.path, false);
      while (file.position < found.size) {
        const isFull = Math.min(left.records, left.bytes, rangesMax - ranges.length) <= 0;
        const range = isFull ? null : await this.#takeRange(file, found, left.records);
        if (range === null) {
          this.#backlogs.set(found.path, isFull);
          this.#isAllRead = false;
          break;
        }
        ranges.push(range);
        left.records -= range.lines;
        left.bytes -= range.to - range.from;
      }
    }
    return ranges;
  }

  /** Returns the file's next range, or null if it has no more complete lines or has changed since the scan. */
  async #takeRange(file: TrackedFile, found: FoundFile, linesMax: number): Promise<FileRange | null> {
    const { fs, clock } = this.#runtime;
    const { inode, path } = found;
    const handle = await openFound(fs, found);
    if (handle === null) return null;
    try {
      if (!(await file.isIntact(handle, found))) return null;
      const takesRest = clock.nowMs() - found.modifiedMs >= quietMs;
      const block = await file.reader.read(handle, { path, from: file.position, takesRest });
      if (block === null) return null;
      const { from, bytes, encoding, endsAtCr } = block;
      const { lines, to } = countLines(block, linesMax);
      await file.advance(handle, { ...block, bytes: bytes.subarray(0, to - from) });
      file.acked.add(file.acked.position, to);
      const { end: _end, ...summary } = file.read;
      const { host } = this.#context;
      return {
        key: file.key,
        moves: file.moves,
        inode,
        path,
        from,
        to,
        lines,
        ...(encoding === "utf-8" ? {} : { encoding }),
        ...(endsAtCr ? { endsAtCr } : {}),
        ...summary,
        ...(host === null ? {} : { host }),
      };
    } finally {
      await handle.close();
    }
  }
}

/** Drops the partition names of a Kafka spout that has used the same stream name before. */
export function keepFileRanges(metadata: readonly (FileRange | string | null)[]): FileRange[] {
  return metadata.filter((each) => each !== null && typeof each === "object");
}

export function toEndOffset(range: FileRange): Offset {
  const { inode, key = inode, moves, path, to, host } = range;
  return { key, inode, moves, path, host, position: to, ...pickReadPart({ ...range, end: to }) };
}
