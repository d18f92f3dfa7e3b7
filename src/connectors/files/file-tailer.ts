/** Finds the files of a pattern for one task, follows them through renames, and stores how far they were read. */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { SavedContent } from "../../storm/topology/index.ts";
import type { FileOffsets, Offset } from "./file-offsets.ts";
import { type FoundFile, findFiles, findRenamed } from "./find-files.ts";
import type { LineReader } from "./line-reader.ts";
import { type Line, markAt } from "./lines.ts";
import { TailedFile } from "./tailed-file.ts";

/** How often new files are looked for and offsets are stored. */
const roundMs = 1000;

interface FileTailerOptions {
  readonly runtime: Runtime;
  readonly pattern: string;
  readonly offsets: FileOffsets;
  /** Creates the reader of one file. */
  readonly createReader: () => LineReader;
  /** Returns whether the file with this inode is assigned to this task. */
  readonly isMine: (inode: string) => boolean;
  /** Called after each scan with the total number of files for all tasks. */
  readonly onFound: (count: number) => void;
}

export interface ReadLines {
  readonly file: TailedFile;
  readonly lines: readonly Line[];
}

export class FileTailer {
  private readonly options: FileTailerOptions;
  /** The open files by inode, least recently read first. Only `next` closes a file. */
  private readonly files = new Map<string, TailedFile>();
  private readonly done = new Set<string>();
  /** The inodes of unreadable files whose error has already been logged. */
  private readonly unreadable = new Set<string>();
  private timer: Timer | null = null;
  private round: Promise<void> | null = null;

  constructor(options: FileTailerOptions) {
    this.options = options;
  }

  /** Starts following the files from the stored offsets. */
  async begin(kept: ReadonlyMap<string, Offset>): Promise<void> {
    const { runtime } = this.options;
    await this.find(kept);
    for (const [inode, offset] of kept)
      if (this.options.isMine(inode) && !this.files.has(inode)) await this.tailRenamed(inode, offset);
    this.timer = runtime.timers.every(roundMs, () => {
      this.round ??= this.scan();
    });
  }

  /** Whether the stored offsets are up to date with the acked lines. */
  get isStored(): boolean {
    const { offsets } = this.options;
    return (
      this.done.size === 0 &&
      [...this.files.values()].every(({ inode, path, acked }) => offsets.has(inode, path, acked.toStored()))
    );
  }

  /** Returns why a savepoint cannot hold the file offsets, or null if it can. */
  findRefusal(): SavedContent | null {
    const files = [...this.files.values()];
    return files.flatMap(({ path, acked }) => acked.findRefusal(`${path}:${acked.position}`) ?? [])[0] ?? null;
  }

  /**
   * Returns the next lines of one file. Returns "read" if all files are read to the end, and "later" if a file ends
   * with a line that may be incomplete.
   */
  async next(): Promise<ReadLines | "read" | "later"> {
    let isAllRead = true;
    for (const [inode, file] of [...this.files]) {
      const answer = await file.poll();
      if (answer === "emptied") await this.restartTruncated(file);
      else if (answer === "unended") isAllRead = false;
      else if (answer !== "pending") {
        this.files.delete(inode);
        this.files.set(inode, file);
        return { file, lines: answer.lines };
      } else if (file.isDone) await this.release(file);
    }
    return isAllRead ? "read" : "later";
  }

  async close(): Promise<void> {
    this.timer?.cancel();
    await this.round;
    await this.tryToKeep(() => this.keepOffsets());
    await Promise.all([...this.files.values()].map(({ handle }) => handle.close()));
    this.files.clear();
  }

  private async scan(): Promise<void> {
    await this.tryToKeep(async () => {
      await this.find(new Map());
      await this.keepOffsets();
    });
    this.round = null;
  }

  /** Runs `work` and tolerates a failure (a closed file, a ZooKeeper outage), because the next round retries it. */
  private async tryToKeep(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.options.runtime.log.info(`could not save the file positions: ${getErrorMessage(error)}`);
    }
  }

  private async find(kept: ReadonlyMap<string, Offset>): Promise<void> {
    const { runtime, pattern, isMine } = this.options;
    const found = await findFiles(runtime.fs, pattern);
    for (const each of found.filter(({ inode }) => isMine(inode))) {
      const known = this.files.get(each.inode);
      const offset = kept.get(each.inode);
      if (known !== undefined) known.path = each.path;
      else if (offset !== undefined) await this.tail(each, offset);
      else await this.tailNew(each);
    }
    const inodes = new Set(found.map(({ inode }) => inode));
    for (const file of this.files.values()) file.isLeft = !inodes.has(file.inode);
    for (const inode of this.unreadable) if (!inodes.has(inode)) this.unreadable.delete(inode);
    this.options.onFound(found.length);
  }

  private async tail(found: FoundFile, before: Offset | null): Promise<TailedFile | null> {
    const file = await TailedFile.open(this.options.runtime, found, before, this.options.createReader());
    if (file !== null) this.files.set(found.inode, file);
    return file;
  }

  /** Starts following a new file. An unreadable file is retried each round, and does not block the others. */
  private async tailNew(found: FoundFile): Promise<void> {
    try {
      await this.tail(found, null);
      this.unreadable.delete(found.inode);
    } catch (error) {
      if (this.unreadable.has(found.inode)) return;
      this.unreadable.add(found.inode);
      this.options.runtime.log.error(`${found.path} cannot be read: ${getErrorMessage(error)}`);
    }
  }

  /** Finds a file that was renamed while the spout was stopped, and no longer matches the pattern. */
  private async tailRenamed(inode: string, offset: Offset): Promise<void> {
    const { runtime, offsets } = this.options;
    const found = await findRenamed(runtime.fs, offset.path, inode);
    const file = found === undefined ? null : await this.tail(found, offset);
    if (file?.acked.toStored().position === offset.position) {
      file.isLeft = true;
      return;
    }
    // The inode has been reused by another file.
    if (file !== null) await this.release(file);
    else await offsets.forget(inode);
  }

  /** Rereads a truncated file from the start. Its unacked lines stay in memory. */
  private async restartTruncated(file: TailedFile): Promise<void> {
    await this.release(file);
    const found = await findFiles(this.options.runtime.fs, file.path);
    for (const each of found) if (each.inode === file.inode) await this.tail(each, null);
  }

  private async release(file: TailedFile): Promise<void> {
    this.files.delete(file.inode);
    this.done.add(file.inode);
    await file.handle.close();
  }

  private async keepOffsets(): Promise<void> {
    const { offsets } = this.options;
    for (const inode of this.done) {
      if (!this.files.has(inode)) await offsets.forget(inode);
      this.done.delete(inode);
    }
    for (const { inode, path, acked, handle } of this.files.values()) {
      const stored = acked.toStored();
      if (!offsets.has(inode, path, stored))
        await offsets.keep(inode, { path, ...stored, mark: await markAt(handle, stored.position) });
    }
  }
}
