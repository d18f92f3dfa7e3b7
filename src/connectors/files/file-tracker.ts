/**
 * Keeps an offset for each file of a pattern, for FileSpout and for Trident's FileBatchSpout. When files are renamed,
 * copied, replaced or rewritten, it finds out where each offset now belongs (docs/design/connectors.md).
 */
import type { ErrorContext } from "../ongoing-error.ts";
import { applyPattern, excludes } from "./excluded-files.ts";
import { type FileOffsets, findFreeInode, type Offset } from "./file-offsets.ts";
import type { FileSpoutOptions } from "./file-options.ts";
import { type FoundFile, findFiles, inspectFile, leftMs, quietMs } from "./find-files.ts";
import { findOutside, followRules, isRelated, isRotation, matchFiles } from "./match-files.ts";
import { beginsWith, hasHead, hasMark, markAt, nothingRead } from "./read-part.ts";
import { SubfolderWatch } from "./subfolder-watch.ts";
import { TrackedFile } from "./tracked-file.ts";

/** How many offsets of missing files a task keeps, in case the files come back. */
const missingMax = 256;
/** The longest wait for a file that may be an unfinished copy, or for the acks of a file that another task gets. */
const waitMsMax = 60_000;

export interface FileTrackerOptions {
  readonly context: ErrorContext;
  readonly pattern: string;
  readonly options: FileSpoutOptions;
  readonly offsets: FileOffsets;
  /** Returns whether this task reads the file with this inode. Default: there are no other tasks. */
  readonly isMine?: ((inode: string) => boolean) | undefined;
}

/** An offset whose file is sought. Without `file`, it belongs to another task. */
interface Sought extends Offset {
  readonly file?: TrackedFile;
}

export class FileTracker {
  readonly files = new Set<TrackedFile>();
  /** Whether the last scan has left a file with text for later, because it may continue another file. */
  isWaiting = false;
  readonly #options: FileTrackerOptions;
  readonly #subfolders: SubfolderWatch;
  /** Whether another task has handed over an offset that this one has yet to load. */
  #hasHandover: boolean;
  /** The text of the last stored offset by inode. It is empty for an offset that was only loaded. */
  readonly #stored = new Map<string, string>();
  /** When the wait for each file has begun, by inode. */
  readonly #waits = new Map<string, number>();
  /** The files that the last scan has not found. */
  #lost = new Set<TrackedFile>();

  /** `kept`: the stored offsets of all tasks. */
  constructor(options: FileTrackerOptions, kept: readonly Offset[]) {
    this.#options = options;
    this.#subfolders = new SubfolderWatch(options.context, options.pattern, kept.length > 0);
    this.#hasHandover = kept.some(({ inode, isHandedOver }) => isHandedOver && this.#isMine(inode));
    for (const offset of kept.filter(({ inode, isHandedOver }) => this.#isMine(inode) && !isHandedOver)) {
      this.#track(applyPattern(options.pattern, offset));
      this.#stored.set(offset.inode, "");
    }
  }

  /** Whether the stored offsets are up to date with the acked lines. */
  get isStored(): boolean {
    const files = [...this.files];
    return (
      !this.#hasHandover &&
      files.length === this.#stored.size &&
      files.every((file) => this.#stored.get(file.inode) === JSON.stringify(file.toOffset()))
    );
  }

  /** Returns the files that match the pattern, for all tasks. The first call may throw SL-FILES-SUBFOLDER. */
  async list(): Promise<FoundFile[]> {
    await this.#subfolders.check();
    return findFiles(this.#options.context.runtime.fs, this.#options.pattern);
  }

  /** Updates `files` from the result of `list`. No file may be read meanwhile. */
  async scan(listed: readonly FoundFile[]): Promise<void> {
    const unclaimed = new Map(listed.map((found) => [found.inode, found]));
    for (const file of this.files) {
      const found = file.missingMs === undefined ? unclaimed.get(file.inode) : undefined;
      file.found = found !== undefined && (await this.#isIntact(file, found)) ? found : null;
      if (file.found === null) continue;
      file.path = file.found.path;
      file.matchedPath = file.path;
      unclaimed.delete(file.inode);
    }
    await this.#settle(listed, [...unclaimed.values()]);
  }

  /** Stores the offsets that have changed, and looks for those that were handed over. */
  async store(): Promise<void> {
    const inodes = new Set<string>();
    for (const file of this.files) {
      inodes.add(file.inode);
      await this.#keep(file.toOffset());
    }
    // Forget last, so that content that has moved is never without a stored offset.
    for (const inode of this.#stored.keys()) {
      if (inodes.has(inode)) continue;
      await this.#options.offsets.forget({ inode });
      this.#stored.delete(inode);
    }
    const { offsets, isMine } = this.#options;
    if (isMine !== undefined || this.#hasHandover)
      this.#hasHandover = (await offsets.listHandedOver()).some((inode) => this.#isMine(inode));
  }

  async #keep(offset: Offset): Promise<void> {
    const text = JSON.stringify(offset);
    if (this.#stored.get(offset.inode) === text) return;
    await this.#options.offsets.keep(offset);
    this.#stored.set(offset.inode, text);
  }

  #isMine(inode: string): boolean {
    return this.#options.isMine?.(inode) ?? true;
  }

  #track(offset: Offset): TrackedFile {
    const file = new TrackedFile(this.#options.context, this.#options.options, offset);
    this.files.add(file);
    return file;
  }

  async #isIntact(file: TrackedFile, found: FoundFile): Promise<boolean> {
    const { fs } = this.#options.context.runtime;
    return file.isUnchanged(found) || (await inspectFile(fs, found, (handle) => file.isIntact(handle, found))) === true;
  }

  /** Finds files for the offsets that have none, and begins to track the files that remain. */
  async #settle(listed: readonly FoundFile[], unclaimed: readonly FoundFile[]): Promise<void> {
    const { fs } = this.#options.context.runtime;
    const sought = await this.#listSought(unclaimed);
    const isFollowed = (offset: Offset) => offset.missingMs === undefined && !excludes(this.#options.pattern, offset);
    const outside = await findOutside(fs, sought.filter(isFollowed), listed);
    const matches = await this.#match(sought, unclaimed, outside);
    for (const inode of this.#waits.keys())
      if (!unclaimed.some((found) => found.inode === inode)) this.#waits.delete(inode);
    const leaving = new Set<TrackedFile | undefined>();
    const ofOthers: FoundFile[] = [];
    for (const [{ file, inode }, found] of matches) {
      if (file === undefined && inode === found.inode) ofOthers.push(found);
      if (file === undefined) continue;
      if (this.#isMine(found.inode)) await this.#move(file, found, outside.has(found));
      else if (file.acked.position < file.position && this.#canWait(found)) leaving.add(file);
      else await this.#handOver(file, found, outside.has(found));
    }
    const isComing = [...matches].some(([{ file }, { inode }]) => file === undefined && this.#isMine(inode));
    this.isWaiting = isComing || leaving.size > 0;
    const taken = new Set(matches.values());
    const unmatched = sought.filter((offset) => !matches.has(offset) || leaving.has(offset.file));
    for (const found of unclaimed.filter((each) => this.#isMine(each.inode) && !taken.has(each))) {
      const related = unmatched.filter((offset) => isRelated(offset, found));
      if (!(await this.#adopt(found, related, listed))) this.isWaiting ||= found.size > 0;
    }
    this.#retire(leaving, ofOthers);
  }

  /** Returns the offsets without a file, and those of other tasks that may have a claim to the same files. */
  async #listSought(unclaimed: readonly FoundFile[]): Promise<Sought[]> {
    const { offsets, isMine, pattern } = this.#options;
    const listOwn = () => [...this.files].flatMap((file) => (file.found ? [] : { ...file.toOffset(), file }));
    const own = listOwn();
    const isOpen = (found: FoundFile) => this.#isMine(found.inode) || own.some((offset) => isRelated(offset, found));
    const open = isMine === undefined ? [] : unclaimed.filter(isOpen);
    if (open.length === 0 && !this.#hasHandover) return own;
    const rivals: Offset[] = [];
    for (const offset of (await offsets.load()).map((stored) => applyPattern(pattern, stored))) {
      const isOwn = this.#isMine(offset.inode) && (!offset.isHandedOver || (await this.#takeOver(offset)));
      if (!isOwn && open.some((found) => isRelated(offset, found))) rivals.push(offset);
    }
    return [...listOwn(), ...rivals];
  }

  async #match(
    sought: readonly Sought[],
    unclaimed: readonly FoundFile[],
    outside: ReadonlySet<FoundFile>,
  ): Promise<Map<Sought, FoundFile>> {
    const { fs } = this.#options.context.runtime;
    const hasContent = async (offset: Sought, found: FoundFile) => {
      const isKept = offset.inode === found.inode && offset.missingMs === undefined;
      if (isKept && offset.file !== undefined) return this.#isIntact(offset.file, found);
      // An offset of 0 has no content that another file could continue.
      if (offset.end === 0) return isKept;
      return (await inspectFile(fs, found, (handle) => (isKept ? hasMark : beginsWith)(handle, offset))) === true;
    };
    return matchFiles(sought, [...unclaimed, ...outside], followRules, hasContent);
  }

  async #move(file: TrackedFile, found: FoundFile, isOutside: boolean): Promise<void> {
    const { inode, size, modifiedMs } = found;
    if (inode !== file.inode) await this.#keep({ ...file.toOffset(), ...file.placeAt(found, isOutside) });
    file.moveTo(found, isOutside);
    const nowMs = this.#options.context.runtime.clock.nowMs();
    if (isOutside && file.acked.position === size && nowMs - modifiedMs > leftMs)
      Object.assign(file, { found: null, missingMs: nowMs });
  }

  async #handOver(file: TrackedFile, found: FoundFile, isOutside: boolean): Promise<void> {
    await this.#options.offsets.keep({ ...file.toOffset(), ...file.placeAt(found, isOutside), isHandedOver: true });
    file.isHandedOver = true;
    this.files.delete(file);
  }

  /** Returns false while this task's own offset for the inode, which is of other content, may still find its file. */
  async #takeOver(offset: Offset): Promise<boolean> {
    const holder = [...this.files].find(({ inode }) => inode === offset.inode);
    if (holder?.found === null && holder.missingMs === undefined) return false;
    if (holder?.found === null) this.#displace(holder);
    if (!holder?.found) await this.#keep(this.#track(offset).toOffset());
    await this.#options.offsets.forget(offset);
    return true;
  }

  /** Begins to read a new file from its start. Returns false if it may yet continue one of the `related` offsets. */
  async #adopt(found: FoundFile, related: readonly Offset[], listed: readonly FoundFile[]): Promise<boolean> {
    // The listing may have missed the new place of the content, so an offset gets a second scan.
    if (related.some(({ missingMs }) => missingMs === undefined || found.size === 0)) return false;
    const replaced = related.find(({ path }) => path === found.path);
    if (await this.#mayBeUnfinished(found, replaced, listed)) return false;
    const file = this.#track({ ...nothingRead, inode: found.inode, path: found.path, position: 0 });
    file.moveTo(found);
    if (replaced !== undefined && replaced.end > 0) file.replace(replaced);
    return true;
  }

  /**
   * Returns true while a new file may be turning into content that was read before: a program may be writing the
   * `replaced` file again, or logrotate may be copying a log that it is about to truncate.
   */
  async #mayBeUnfinished(
    found: FoundFile,
    replaced: Offset | undefined,
    listed: readonly FoundFile[],
  ): Promise<boolean> {
    const { fs, clock } = this.#options.context.runtime;
    const isRecent = clock.nowMs() - found.modifiedMs < quietMs;
    if (replaced !== undefined) {
      const isRestarted = await inspectFile(fs, found, (handle) => hasHead(handle, replaced));
      // A file that is unreadable for now could not be compared.
      if (isRestarted === null) return true;
      if (isRestarted && isRecent && found.size < replaced.end) return this.#canWait(found);
    }
    const readMark = (file: FoundFile) => inspectFile(fs, file, (handle) => markAt(handle, found.size));
    for (const original of isRecent ? listed : []) {
      const isCandidate = found.path.startsWith(original.path) && isRotation(original.path, found.path);
      if (!isCandidate) continue;
      // Another task may have read the log, and not have stored its offset yet.
      const isShared = this.#options.isMine !== undefined;
      if (isShared || (await readMark(original)) === (await readMark(found))) return this.#canWait(found);
    }
    return false;
  }

  #canWait({ inode }: FoundFile): boolean {
    const nowMs = this.#options.context.runtime.clock.monotonicMs();
    const sinceMs = this.#waits.get(inode) ?? nowMs;
    this.#waits.set(inode, sinceMs);
    return nowMs - sinceMs < waitMsMax;
  }

  /** Marks the files that two scans have not found as missing, and drops those whose place another file has taken. */
  #retire(leaving: ReadonlySet<TrackedFile | undefined>, ofOthers: readonly FoundFile[]): void {
    const files = [...this.files];
    const lost = files.filter((file) => file.found === null && !leaving.has(file));
    const present = [...files.flatMap(({ found }) => found ?? []), ...ofOthers];
    const paths = new Set(present.map(({ path }) => path));
    const inodes = new Set(present.map(({ inode }) => inode));
    const nowMs = this.#options.context.runtime.clock.nowMs();
    for (const file of lost) {
      if (file.missingMs !== undefined || !(this.#lost.has(file) || inodes.has(file.inode))) continue;
      file.missingMs = nowMs;
      if (excludes(this.#options.pattern, file)) file.isExcluded = true;
    }
    this.#lost = new Set(lost);
    const missing = lost.filter(({ missingMs, isExcluded }) => missingMs !== undefined && !isExcluded);
    for (const [index, file] of missing.sort((a, b) => Number(b.missingMs) - Number(a.missingMs)).entries())
      if (index >= missingMax || file.read.end === 0 || paths.has(file.path)) this.files.delete(file);
    for (const file of lost) if (inodes.has(file.inode)) this.#displace(file);
  }

  /** Frees the inode of a missing file. An excluded file keeps its offset, as an editor may have saved it again. */
  #displace(file: TrackedFile): void {
    if (file.isExcluded) file.inode = findFreeInode(file.inode, new Set(Array.from(this.files, ({ inode }) => inode)));
    else this.files.delete(file);
  }
}
