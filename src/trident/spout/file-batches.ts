/** Decides which lines of which files belong to a batch. Each batch begins where the one before it ended. */

import {
  type BatchDescription,
  type BatchLimit,
  continuesFile,
  countLines,
  type FileOffsets,
  type FileSpoutOptions,
  type FoundFile,
  findFiles,
  findNamesake,
  findRenamed,
  LineReader,
  leftMs,
  MissingFiles,
  markAt,
  type Offset,
  openFound,
  quietMs,
  reportRewrite,
  requireFilesHost,
  restoreFiles,
  saveFiles,
} from "../../connectors/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { RestoredContent, SavedEntries, SystemContext } from "../../storm/topology/index.ts";
import type { BatchCoordinator } from "./spout.ts";

/** Whole lines of a file, for one task to read. */
export interface FileRange {
  readonly inode: string;
  readonly path: string;
  readonly from: number;
  readonly to: number;
  readonly lines: number;
  /** The file's encoding, so that a replay gives the same lines. Default: the spout's option, or UTF-8. */
  readonly encoding?: string;
  /** A checksum of the bytes just before `to`, from `markAt`. */
  readonly mark: string;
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
  /** The reader of each file by its inode, which knows the file's encoding. */
  readonly #readers = new Map<string, LineReader>();
  readonly #missing: MissingFiles;
  readonly #offsets: FileOffsets;
  /** For each inode, how far the batches have read. Null means that it is not known yet. */
  #positions: Map<string, Offset> | null = null;
  /** The ranges of the next batch. An empty list means that the last scan found nothing. */
  #next: readonly FileRange[] = [];
  #isAllRead = false;
  /** For each path in the last scan, whether the batch limit left lines unread. */
  #backlogs = new Map<string, boolean>();
  #nextPollMs = 0;
  /** The modification time of each file at the last scan, by inode. A rewritten file may keep its size. */
  #modifiedMs = new Map<string, number>();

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
    this.#positions ??= await this.#restorePositions(previous ?? []);
    this.#next = await this.#take(this.#positions, limit);
    if (this.#next.length === 0) this.#nextPollMs = nowMs + pollIntervalMs;
    return this.#next.length > 0;
  }

  isExhausted(): boolean {
    return this.#isAllRead && this.#next.length === 0;
  }

  /**
   * Returns the next batch's ranges. Also stores the previous batch's end offsets, which is safe only now that
   * ZooKeeper has recorded that batch.
   */
  async initializeTransaction(_txid: number, previous: readonly FileRange[] | null): Promise<readonly FileRange[]> {
    const ends = new Map((previous ?? []).map((range) => [range.inode, toEndOffset(range)]));
    await Promise.all([...ends].map(([inode, offset]) => this.#offsets.keep(inode, offset)));
    const ranges = this.#next;
    this.#next = [];
    return ranges;
  }

  describeBatch(ranges: readonly FileRange[]): BatchDescription {
    const partitions = Array.from(this.#backlogs, ([file, hasBacklog]) => ({ fields: { file }, hasBacklog }));
    return {
      records: ranges.reduce((sum, { lines }) => sum + lines, 0),
      hasBacklog: partitions.some(({ hasBacklog }) => hasBacklog),
      partitions: partitions.length > rangesMax ? partitions.length : partitions,
    };
  }

  /** Lists the file offsets for a savepoint. `previous`: the last committed batch. */
  async *save(previous: readonly FileRange[] | null): SavedEntries {
    yield* saveFiles(this.#runtime.fs, this.#pattern, await this.#restorePositions(previous ?? []));
  }

  /**
   * Restores the offsets of a savepoint. The caller must discard its previous batch, whose inodes may be invalid on
   * this host.
   */
  async restore(restored: RestoredContent): Promise<void> {
    await this.#offsets.replace(await restoreFiles(this.#context, this.#pattern, restored));
  }

  /** Continues where the last coordinator stopped. */
  async #restorePositions(previous: readonly FileRange[]): Promise<Map<string, Offset>> {
    const positions = await this.#offsets.load();
    for (const range of previous) positions.set(range.inode, toEndOffset(range));
    await requireFilesHost(this.#context, positions);
    return positions;
  }

  async #take(positions: Map<string, Offset>, limit: BatchLimit): Promise<readonly FileRange[]> {
    const ranges: FileRange[] = [];
    this.#isAllRead = true;
    this.#backlogs = new Map();
    const left = { records: limit.records, bytes: Math.min(limit.bytes, bytesMax) };
    const files = await this.#find(positions);
    for (const found of files) {
      this.#backlogs.set(found.path, false);
      if (this.#modifiedMs.get(found.inode) !== found.modifiedMs) await this.#restartIfRewritten(positions, found);
      let offset = positions.get(found.inode);
      if (found.size === (offset?.position ?? 0)) continue;
      do {
        const isFull = Math.min(left.records, left.bytes, rangesMax - ranges.length) <= 0;
        const range = isFull ? null : await this.#findRange(found, offset, left.records);
        if (range === null) {
          this.#backlogs.set(found.path, isFull);
          this.#isAllRead = false;
          break;
        }
        ranges.push(range);
        left.records -= range.lines;
        left.bytes -= range.to - range.from;
        offset = toEndOffset(range);
        positions.set(found.inode, offset);
      } while (offset.position < found.size);
    }
    this.#modifiedMs = new Map(files.map(({ inode, modifiedMs }) => [inode, modifiedMs]));
    return ranges;
  }

  async #restartIfRewritten(positions: Map<string, Offset>, found: FoundFile): Promise<void> {
    const offset = positions.get(found.inode);
    const file = offset === undefined ? null : await openFound(this.#runtime.fs, found);
    if (offset === undefined || file === null) return;
    if ((await markAt(file, offset.position).finally(() => file.close())) === offset.mark) return;
    if (offset.path === found.path) reportRewrite(this.#context, found, offset.position);
    positions.delete(found.inode);
  }

  /** Finds the files that match the pattern, and unfinished files that matched it earlier. */
  async #find(positions: Map<string, Offset>): Promise<readonly FoundFile[]> {
    const { fs, clock } = this.#runtime;
    const found = await findFiles(fs, this.#pattern);
    const inodes = new Set(found.map(({ inode }) => inode));
    for (const [inode, offset] of positions) {
      if (inodes.has(inode)) continue;
      const { path, position } = offset;
      const successor = findNamesake(found, path, positions);
      if (successor !== undefined && (await continuesFile(fs, this.#context, successor, inode, offset))) {
        const moved = { ...offset, path: successor.path };
        await this.#offsets.keep(successor.inode, moved);
        positions.set(successor.inode, moved);
      }
      const renamed = await findRenamed(fs, path, inode);
      const isDone = renamed?.size === position && clock.nowMs() - renamed.modifiedMs > leftMs;
      if (renamed !== undefined && !isDone) found.push(renamed);
      else {
        positions.delete(inode);
        this.#readers.delete(inode);
        await this.#offsets.forget(inode);
      }
    }
    this.#missing.check(found.length);
    return found;
  }

  /** Returns the file's next range, or null if it has no more complete lines. */
  async #findRange(found: FoundFile, offset: Offset | undefined, linesMax: number): Promise<FileRange | null> {
    const { fs, clock } = this.#runtime;
    const file = await openFound(fs, found);
    if (file === null) return null;
    try {
      const isSame = offset !== undefined && (await markAt(file, offset.position)) === offset.mark;
      const from = isSame ? offset.position : 0;
      const reader = this.#readers.get(found.inode) ?? new LineReader(this.#context, this.#options);
      this.#readers.set(found.inode, reader);
      const takesRest = clock.nowMs() - found.modifiedMs >= quietMs;
      const block = await reader.read(file, { path: found.path, from, takesRest });
      if (block === null) return null;
      const { lines, to } = countLines(block, linesMax);
      const { host } = this.#context;
      return {
        inode: found.inode,
        path: found.path,
        from: block.from,
        to,
        lines,
        ...(block.encoding === "utf-8" ? {} : { encoding: block.encoding }),
        mark: await markAt(file, to),
        ...(host === null ? {} : { host }),
      };
    } finally {
      await file.close();
    }
  }
}

function toEndOffset({ path, to, mark, host }: FileRange): Offset {
  return { path, position: to, mark, ...(host === undefined ? {} : { host }) };
}
