/**
 * Keeps an offset for each file of a pattern, for FileSpout and for Trident's FileBatchSpout. An offset stays with the
 * task that has created it, and follows its file when that is renamed, edited or moved (docs/design/connectors.md).
 */
import type { FileHandle } from "../../runtime/index.ts";
import { requireValidPattern } from "../../storm/topology/index.ts";
import type { ErrorContext } from "../ongoing-error.ts";
import { compareVersions, rewrittenFileError } from "./edited-file.ts";
import type { FileOffsets, Offset } from "./file-offsets.ts";
import type { FileSpoutOptions } from "./file-options.ts";
import { type FoundFile, findFiles, inspectFile, leftMs, quietMs } from "./find-files.ts";
import { LineReader } from "./line-reader.ts";
import { findOutside, followRules, isExcluded, isRelated, isRotation, isSameFile, matchFiles } from "./match-files.ts";
import { beginsWith, hasHead, hasMark, markAt, nothingRead } from "./read-part.ts";
import { TrackedFile } from "./tracked-file.ts";

/** A task keeps the offsets of this many missing files, and of all that have been missing for less than an hour. */
const missingMax = 10_000;
const missingMsMin = 3_600_000;
/** The longest wait for a file that may be unfinished, or for the acks of its previous version. */
const waitMsMax = 60_000;

export interface FileTrackerOptions {
  readonly context: ErrorContext;
  readonly pattern: string;
  readonly options: FileSpoutOptions;
  readonly offsets: FileOffsets;
  /** Returns whether an offset's key, or a new file's inode, selects this task. Default: there are no other tasks. */
  readonly isMine?: ((key: string) => boolean) | undefined;
}

/** An offset whose file is sought. Without `file`, it belongs to another task. */
interface Sought extends Offset {
  readonly file?: TrackedFile;
}

export class FileTracker {
  /** This task's files, by the keys of their offsets. */
  readonly files = new Map<string, TrackedFile>();
  /** Whether the last scan has left a file with text for later, because it may continue another file. */
  isWaiting = false;
  readonly #options: FileTrackerOptions;
  /** The text of the last stored offset by key. It is empty for an offset that was only loaded. */
  readonly #stored = new Map<string, string>();
  /** When the wait for each file has begun, by inode. */
  readonly #waits = new Map<string, number>();
  /** The files that other tasks read, as JSON. They need no second look until they change. */
  #ofOthers = new Set<string>();
  /** The files that the last scan has not found. It is null before the first scan. */
  #lost: Set<TrackedFile> | null = null;

  /** `kept`: the stored offsets of all tasks. Throws SL-FILES-PATTERN. */
  constructor(options: FileTrackerOptions, kept: readonly Offset[]) {
    requireValidPattern(options.pattern);
    this.#options = options;
    for (const offset of kept.filter(({ key }) => this.#isMine(key))) {
      this.files.set(offset.key, new TrackedFile(options.context, options.options, offset));
      this.#stored.set(offset.key, "");
    }
  }

  /** Whether the stored offsets are up to date with the acked lines. */
  get isStored(): boolean {
    const isCurrent = (file: TrackedFile) => this.#stored.get(file.key) === JSON.stringify(file.toOffset());
    return this.files.size === this.#stored.size && this.files.values().every(isCurrent);
  }

  /** Returns the files that match the pattern, for all tasks. */
  list(): Promise<FoundFile[]> {
    return findFiles(this.#options.context.runtime.fs, this.#options.pattern);
  }

  /** Updates `files` from the result of `list`. No file may be read meanwhile. */
  async scan(listed: readonly FoundFile[]): Promise<void> {
    const unclaimed = new Map(listed.map((found) => [found.inode, found]));
    for (const file of this.files.values()) {
      const found = file.missingMs === undefined ? unclaimed.get(file.inode) : undefined;
      file.found = found !== undefined && (await this.#isIntact(file, found)) ? found : null;
      if (file.found === null) continue;
      file.path = file.found.path;
      file.createdMs = file.found.createdMs;
      file.matchedPath = file.path;
      unclaimed.delete(file.inode);
    }
    for (const inode of this.#waits.keys()) if (!unclaimed.has(inode)) this.#waits.delete(inode);
    await this.#settle(listed, [...unclaimed.values()]);
  }

  /** Stores the offsets that have changed. */
  async store(): Promise<void> {
    for (const file of this.files.values()) await this.#keep(file.toOffset());
    for (const key of this.#stored.keys().filter((each) => !this.files.has(each))) {
      await this.#options.offsets.forget(key);
      this.#stored.delete(key);
    }
  }

  async #keep(offset: Offset): Promise<void> {
    const text = JSON.stringify(offset);
    if (this.#stored.get(offset.key) === text) return;
    await this.#options.offsets.keep(offset);
    this.#stored.set(offset.key, text);
  }

  #isMine(key: string): boolean {
    return this.#options.isMine?.(key) ?? true;
  }

  async #isIntact(file: TrackedFile, found: FoundFile): Promise<boolean> {
    const { fs } = this.#options.context.runtime;
    return file.isUnchanged(found) || (await inspectFile(fs, found, (handle) => file.isIntact(handle, found))) === true;
  }

  /** Finds files for the offsets that have none, and begins to track the files that remain. */
  async #settle(listed: readonly FoundFile[], unclaimed: readonly FoundFile[]): Promise<void> {
    const { context, pattern } = this.#options;
    const open = unclaimed.filter((found) => !this.#ofOthers.has(JSON.stringify(found)));
    const ofOthers = new Set(unclaimed).difference(new Set(open));
    const sought = await this.#listSought(open, new Set(Array.from(ofOthers, ({ inode }) => inode)));
    // The first scan also looks for missing files, because an earlier pattern may have excluded them.
    const followed = sought.filter(({ missingMs }) => missingMs === undefined || this.#lost === null);
    const outside = await findOutside(context.runtime.fs, pattern, followed, listed);
    const matches = await matchFiles(sought, [...open, ...outside], followRules, (...pair) => this.#begins(...pair));
    for (const [offset, found] of matches) {
      if (offset.file !== undefined) await this.#move(offset.file, found, outside.has(found));
      else if (offset.inode === found.inode) ofOthers.add(found);
    }
    this.#ofOthers = new Set(Array.from(ofOthers, (found) => JSON.stringify(found)));
    this.isWaiting = false;
    const unmatched = sought.filter((offset) => !matches.has(offset));
    for (const found of new Set(open).difference(new Set(matches.values()))) {
      const related = unmatched.filter((offset) => isRelated(offset, found));
      if (!(await this.#adopt(found, related, listed))) this.isWaiting ||= found.size > 0;
    }
    this.#retire(ofOthers);
  }

  /** Returns the offsets without a file, and those of other tasks that may have a claim to the `open` files. */
  async #listSought(open: readonly FoundFile[], settledInodes: ReadonlySet<string>): Promise<Sought[]> {
    const { offsets, isMine } = this.#options;
    const own = [...this.files.values()].flatMap((file) => (file.found ? [] : { ...file.toOffset(), file }));
    if (isMine === undefined) return own;
    const wanted = open.filter((found) => isMine(found.inode) || own.some((offset) => isRelated(offset, found)));
    const isSettled = ({ inode, missingMs }: Offset) => missingMs === undefined && settledInodes.has(inode);
    const isRival = (offset: Offset) =>
      !isMine(offset.key) && !isSettled(offset) && wanted.some((found) => isRelated(offset, found));
    return wanted.length === 0 ? own : [...own, ...(await offsets.load()).filter(isRival)];
  }

  /** Returns whether the file begins with what was read up to the offset. */
  async #begins(offset: Sought, found: FoundFile): Promise<boolean> {
    const isKept = offset.inode === found.inode && offset.missingMs === undefined;
    if (isKept && offset.file !== undefined) return this.#isIntact(offset.file, found);
    // An offset of 0 has no content that another file could continue.
    if (offset.end === 0) return isKept;
    const compare = isKept ? hasMark : beginsWith;
    return (await inspectFile(this.#options.context.runtime.fs, found, (handle) => compare(handle, offset))) === true;
  }

  async #move(file: TrackedFile, found: FoundFile, isOutside: boolean): Promise<void> {
    const { inode, size, modifiedMs } = found;
    const isAnother = inode !== file.inode;
    file.moveTo(found, isOutside);
    // The other tasks must know the new inode before the file is renamed.
    if (isAnother) await this.#keep(file.toOffset());
    const nowMs = this.#options.context.runtime.clock.nowMs();
    if (isOutside && file.acked.position === size && nowMs - modifiedMs > leftMs)
      Object.assign(file, { found: null, missingMs: nowMs });
  }

  /** Begins to read a file that doesn't begin with anything that was read. Returns false if it has to wait. */
  async #adopt(found: FoundFile, related: readonly Sought[], listed: readonly FoundFile[]): Promise<boolean> {
    const { context, options } = this.#options;
    const { inode, path } = found;
    const replaced = (await this.#findRenamed(found, related)) ?? related.find((offset) => offset.path === path);
    if (replaced?.file !== undefined && found.size === 0) replaced.file.emptyMs = context.runtime.clock.nowMs();
    if (!this.#isMine(replaced?.key ?? inode)) return true;
    // The listing may have missed the new place of the content, so an offset gets a second scan.
    if (related.some(({ missingMs }) => missingMs === undefined || found.size === 0)) return false;
    if (await this.#mayBeRotating(found, listed)) return false;
    const start = replaced?.file ? await this.#findStart(found, replaced.file) : { ...nothingRead, position: 0 };
    if (start === null) return false;
    let key = replaced?.key ?? inode;
    while (replaced === undefined && this.files.has(key)) key = `${inode}-${context.runtime.random.below(2 ** 30)}`;
    const moves = replaced === undefined ? 0 : (replaced.moves ?? 0) + 1;
    const file = new TrackedFile(context, options, { ...start, key, inode, path, moves });
    file.moveTo(found);
    this.files.set(key, file);
    if (replaced?.file !== undefined && start.end > 0) {
      replaced.file.isEdited = true;
      context.reportError(rewrittenFileError(path, start.lineCount ?? 0));
    }
    return true;
  }

  /** Returns the offset that the file had under another name, if it still has most of those lines. */
  async #findRenamed(found: FoundFile, related: readonly Sought[]): Promise<Sought | undefined> {
    const { context, options } = this.#options;
    for (const offset of related.filter((each) => each.path !== found.path && isSameFile(each, found))) {
      const old = { path: found.path, read: offset, position: offset.end };
      const compare = (handle: FileHandle) =>
        compareVersions(new LineReader(context, options, true), handle, old, true);
      if (((await inspectFile(context.runtime.fs, found, compare)) ?? "other") !== "other") return offset;
    }
    return undefined;
  }

  /** Returns where to read a file that has replaced `old`, or null while that cannot be known. */
  #findStart(found: FoundFile, old: TrackedFile): Promise<Omit<Offset, "key" | "inode" | "path"> | null> {
    const { context, options } = this.#options;
    const mayGrow = this.#isRecent(found) && this.#canWait(found);
    const begunMs = Math.max(old.emptyMs, Math.min(found.createdMs ?? 0, found.modifiedMs));
    const isRefilled = begunMs - (old.missingMs ?? begunMs) > quietMs;
    return inspectFile(context.runtime.fs, found, async (handle) => {
      if (mayGrow && found.size < old.read.end && (await hasHead(handle, old.read))) return null;
      const edit = await compareVersions(new LineReader(context, options), handle, old, mayGrow, isRefilled);
      if (edit === "other") return { ...nothingRead, position: 0 };
      // Until the old version's lines are acked, only its offset can replay them after a crash.
      return edit === "unfinished" || (old.acked.position < old.position && this.#canWait(found)) ? null : edit;
    });
  }

  /** Returns true while a new file may be logrotate's copy of a log that it is about to truncate. */
  async #mayBeRotating(found: FoundFile, listed: readonly FoundFile[]): Promise<boolean> {
    const { context, isMine } = this.#options;
    const readMark = (file: FoundFile) => inspectFile(context.runtime.fs, file, (handle) => markAt(handle, found.size));
    for (const original of this.#isRecent(found) ? listed : []) {
      if (!found.path.startsWith(original.path) || !isRotation(original.path, found.path)) continue;
      // Another task may have read the log, and not have stored its offset yet.
      if (isMine !== undefined || (await readMark(original)) === (await readMark(found))) return this.#canWait(found);
    }
    return false;
  }

  #isRecent({ modifiedMs }: FoundFile): boolean {
    return this.#options.context.runtime.clock.nowMs() - modifiedMs < quietMs;
  }

  #canWait({ inode }: FoundFile): boolean {
    const nowMs = this.#options.context.runtime.clock.monotonicMs();
    const sinceMs = this.#waits.get(inode) ?? nowMs;
    this.#waits.set(inode, sinceMs);
    return nowMs - sinceMs < waitMsMax;
  }

  /** Marks the files that two scans have not found as missing, and drops those whose place another file has taken. */
  #retire(ofOthers: ReadonlySet<FoundFile>): void {
    const { context, pattern } = this.#options;
    const nowMs = context.runtime.clock.nowMs();
    const files = [...this.files.values()];
    const paths = new Set([...files.flatMap(({ found }) => found ?? []), ...ofOthers].map(({ path }) => path));
    const lost = files.filter(({ found }) => found === null);
    for (const file of lost) if (this.#lost?.has(file)) file.missingMs ??= nowMs;
    this.#lost = new Set(lost);
    const missing = lost.filter(({ missingMs }) => missingMs !== undefined);
    for (const [index, file] of missing.sort((a, b) => Number(b.missingMs) - Number(a.missingMs)).entries()) {
      const isOld = index >= missingMax && nowMs - Number(file.missingMs) > missingMsMin && !isExcluded(pattern, file);
      if (isOld || file.read.end === 0 || paths.has(file.path)) this.files.delete(file.key);
    }
  }
}
