/** Finds the files of a pattern for one task, follows them through renames, and stores how far they were read. */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { Runtime, Timer } from "../../runtime/index.ts";
import type { SavedContent } from "../../storm/topology/index.ts";
import type { ErrorContext } from "../ongoing-error.ts";
import type { FileOffsets, Offset } from "./file-offsets.ts";
import { type FoundFile, findFiles, findRenamed } from "./find-files.ts";
import type { LineReader } from "./line-reader.ts";
import { type Line, markAt } from "./lines.ts";
import { continuesFile, findNamesake, reportRewrite } from "./rewritten-files.ts";
import { TailedFile } from "./tailed-file.ts";

/** How often new files are looked for and offsets are stored. */
const roundMs = 1000;

interface FileTailerOptions {
  readonly runtime: Runtime;
  readonly context: ErrorContext;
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
  /** The inode that each path had at the last scan, also for the files of other tasks. */
  private inodeByPath = new Map<string, string>();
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
    for (const file of [...this.files.values()]) if (file.successor !== null) await this.handOver(file, file.successor);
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
    const inodes = new Set(found.map(({ inode }) => inode));
    for (const [inode, { path }] of kept)
      if (!inodes.has(inode)) this.inodeByPath.set(findNamesake(found, path, kept)?.path ?? path, inode);
    const replaced = [...this.files.values()].filter(({ successor }) => successor !== null);
    for (const each of found.filter(({ inode }) => isMine(inode))) {
      const known = this.files.get(each.inode);
      const offset = kept.get(each.inode);
      const previous =
        replaced.find(({ path }) => path === each.path) ?? this.files.get(this.inodeByPath.get(each.path) ?? "");
      if (known !== undefined) Object.assign(known, { path: each.path, modifiedMs: each.modifiedMs });
      else if (offset !== undefined) await this.resume(each, offset);
      else if (previous?.path === each.path) previous.successor = each;
      else if (!replaced.some(({ successor }) => successor?.inode === each.inode)) await this.tailNew(each);
    }
    this.inodeByPath = new Map(found.map(({ path, inode }) => [path, inode]));
    for (const file of this.files.values()) file.isLeft = !inodes.has(file.inode);
    for (const inode of this.unreadable) if (!inodes.has(inode)) this.unreadable.delete(inode);
    this.options.onFound(found.length);
  }

  private async tail(found: FoundFile, before: Offset | null): Promise<TailedFile | null> {
    const file = await TailedFile.open(this.options.runtime, found, before, this.options.createReader());
    if (file !== null) this.files.set(found.inode, file);
    return file;
  }

  private async resume(found: FoundFile, before: Offset): Promise<void> {
    const file = await this.tail(found, before);
    if (file?.readPart.position === 0 && before.path === found.path)
      reportRewrite(this.options.context, found, before.position);
  }

  /** Follows the file that has taken the path of `old`, from where `old` was if it begins with the same lines. */
  private async handOver(old: TailedFile, found: FoundFile): Promise<void> {
    const { runtime, context } = this.options;
    const isContinued = await continuesFile(runtime.fs, context, found, old.inode, { ...old.readPart, path: old.path });
    const file = isContinued ? await old.continueIn(found) : null;
    if (file !== null) {
      this.files.set(found.inode, file);
      await this.release(old);
    } else if (!isContinued) await this.tailNew(found);
    old.successor = null;
  }

  /** Returns the offset that another task or worker has stored for this path, if `found` continues that file. */
  private async findInherited(found: FoundFile): Promise<Offset | null> {
    const { runtime, context, offsets } = this.options;
    const inode = this.inodeByPath.get(found.path) ?? found.inode;
    if (inode === found.inode || this.files.has(inode)) return null;
    const offset = (await offsets.load()).get(inode);
    return offset !== undefined && (await continuesFile(runtime.fs, context, found, inode, offset)) ? offset : null;
  }

  /** Starts following a new file. An unreadable file is retried each round, and does not block the others. */
  private async tailNew(found: FoundFile): Promise<void> {
    try {
      await this.tail(found, await this.findInherited(found));
      this.unreadable.delete(found.inode);
    } catch (error) {
      if (this.unreadable.has(found.inode)) return;
      this.unreadable.add(found.inode);
      this.options.runtime.log.error(`${found.path} cannot be read: ${getErrorMessage(error)}`);
    }
  }

  /** Finds a file that was renamed while the spout was stopped, and no longer matches the pattern. */
  private async tailRenamed(inode: string, offset: Offset): Promise<void> {
    const { runtime } = this.options;
    const found = await findRenamed(runtime.fs, offset.path, inode);
    const file = found === undefined ? null : await this.tail(found, offset);
    if (file?.acked.toStored().position === offset.position) {
      file.isLeft = true;
      return;
    }
    // The inode has been reused by another file.
    if (file !== null) await this.release(file);
    else this.done.add(inode);
  }

  /** Rereads a truncated or rewritten file from the start. Its unacked lines stay in memory. */
  private async restartTruncated(file: TailedFile): Promise<void> {
    await this.release(file);
    const found = await findFiles(this.options.runtime.fs, file.path);
    const same = found.find(({ inode }) => inode === file.inode);
    if (same === undefined) return;
    reportRewrite(this.options.context, same, file.readPart.position);
    await this.tail(same, null);
  }

  private async release(file: TailedFile): Promise<void> {
    this.files.delete(file.inode);
    this.done.add(file.inode);
    await file.handle.close();
  }

  private async keepOffsets(): Promise<void> {
    const { offsets } = this.options;
    // Forget last, so that a file that continues another one is never without a stored offset.
    const done = [...this.done];
    for (const { inode, path, acked, handle } of this.files.values()) {
      const stored = acked.toStored();
      if (!offsets.has(inode, path, stored))
        await offsets.keep(inode, { path, ...stored, mark: await markAt(handle, stored.position) });
    }
    for (const inode of done) {
      if (!this.files.has(inode)) await offsets.forget(inode);
      this.done.delete(inode);
    }
  }
}
