/** How far a file was read and acked. It follows the content, so its path and its inode may change. */
import { defineError, type EncodedText } from "../../platform/base/index.ts";
import type { FileHandle } from "../../runtime/index.ts";
import { AckedRanges } from "../acked-ranges.ts";
import type { ErrorContext } from "../ongoing-error.ts";
import type { Offset } from "./file-offsets.ts";
import type { FileSpoutOptions } from "./file-options.ts";
import type { FoundFile } from "./find-files.ts";
import { LineReader } from "./line-reader.ts";
import {
  beginsWith,
  computeChecksum,
  extendReadPart,
  hashLines,
  hasMark,
  pickReadPart,
  type ReadPart,
} from "./read-part.ts";

/** Limits how often a changing file is compared in full, to about one percent of the time: 1 GB every 100 seconds. */
const comparedBytesPerMs = 10_000;
/** A restarted spout compares a file at once if it would be due within this time. */
const headStartMs = 2000;
const insertedBytesMax = 16 * 1024 * 1024;

export class TrackedFile {
  inode: string;
  path: string;
  /** See `Offset.matchedPath`. */
  matchedPath: string | undefined;
  /** See `Offset.isExcluded`. */
  isExcluded: boolean | undefined;
  /** The file at the last scan, or null if no file had the content. */
  found: FoundFile | null = null;
  /** See `Offset.missingMs`. */
  missingMs: number | undefined;
  /** True means that another task reads the rest. */
  isHandedOver = false;
  /** Where the next read begins. After a restart, it is before the end of `read` if lines were not acked. */
  position: number;
  read: ReadPart;
  readonly acked: AckedRanges;
  readonly reader: LineReader;
  readonly #context: ErrorContext;
  /** The last full comparison, and the size and modification time that the file had. */
  #compared: { version: string; atMs: number; isIntact: boolean };
  /** The sampled lines of the version that this file replaces, and how many of them must recur for a report. */
  #replaced: { readonly samples: Set<number>; needed: number; readonly searchEnd: number } | null = null;

  constructor(context: ErrorContext, options: FileSpoutOptions, offset: Offset) {
    this.#context = context;
    this.inode = offset.inode;
    this.path = offset.path;
    this.matchedPath = offset.matchedPath;
    this.isExcluded = offset.isExcluded;
    this.missingMs = offset.missingMs;
    this.read = pickReadPart(offset);
    this.acked = new AckedRanges(offset);
    this.position = this.acked.position;
    this.reader = new LineReader(context, options);
    this.#compared = { version: "", atMs: context.runtime.clock.monotonicMs() - headStartMs, isIntact: true };
  }

  toOffset(): Offset {
    const { inode, path, matchedPath, missingMs, isExcluded } = this;
    return { inode, path, matchedPath, missingMs, isExcluded, ...this.acked.toStored(), ...this.read };
  }

  /** Returns the fields of the offset that change if the content is in `found`, inside or outside the pattern. */
  placeAt({ inode, path }: FoundFile, isOutside: boolean) {
    const matchedPath = isOutside ? this.matchedPath : path;
    return { inode, path, matchedPath, missingMs: undefined, isExcluded: undefined };
  }

  /** Notes that the content is now in `found`, which the caller has verified. */
  moveTo(found: FoundFile, isOutside = false): void {
    Object.assign(this, { found }, this.placeAt(found, isOutside));
    this.#compared = { ...this.#compared, version: toVersion(found), isIntact: true };
  }

  /** Reports SL-FILE-REWRITTEN as soon as lines of `old` are read again. One shared line may be just a header. */
  replace({ samples, end }: ReadPart): void {
    // The same lines take twice as many bytes in UTF-16, and other lines may have been inserted.
    const searchEnd = 2 * end + insertedBytesMax;
    if (samples === undefined) this.#context.reportError(rewrittenFileError(this.path));
    else if (samples.length > 0)
      this.#replaced = { samples: new Set(samples), needed: samples.length > 2 ? 2 : 1, searchEnd };
  }

  /** Returns true if the file is intact without a look at its content. */
  isUnchanged(found: FoundFile): boolean {
    return this.#compared.isIntact && this.#compared.version === toVersion(found);
  }

  /** Returns whether the file still begins with what was read. A change far from the end may be noticed only later. */
  async isIntact(file: FileHandle, found: Pick<FoundFile, "size" | "modifiedMs">): Promise<boolean> {
    const { read } = this;
    if (!(await hasMark(file, read))) {
      this.#compared = { ...this.#compared, version: "", isIntact: false };
      return false;
    }
    const { version, atMs, isIntact } = this.#compared;
    if (version === toVersion(found)) return isIntact;
    const nowMs = this.#context.runtime.clock.monotonicMs();
    if (isIntact && nowMs - atMs < Math.floor(read.end / comparedBytesPerMs)) return true;
    if (read.checksum === undefined) this.read = { ...read, checksum: await computeChecksum(file, read.end) };
    this.#compared = { version: toVersion(found), atMs: nowMs, isIntact: await beginsWith(file, read) };
    return this.#compared.isIntact;
  }

  /** Moves past a block that `reader` has returned. */
  async advance(file: FileHandle, block: EncodedText): Promise<void> {
    this.read = await extendReadPart(file, this.read, block);
    this.position = block.from + block.bytes.length;
    const replaced = this.#replaced;
    if (replaced === null || block.from > replaced.searchEnd) return;
    for (const hash of hashLines(block)) if (replaced.samples.delete(hash)) replaced.needed--;
    if (replaced.needed > 0) return;
    this.#replaced = null;
    this.#context.reportError(rewrittenFileError(this.path));
  }
}

function toVersion({ size, modifiedMs }: Pick<FoundFile, "size" | "modifiedMs">): string {
  return `${size} ${modifiedMs}`;
}

const rewrittenFileError = defineError({
  code: "SL-FILE-REWRITTEN",
  canHeal: false,
  meaning: {
    en: "Lines that a spout had already read were changed, so it reads the file again from the start.",
    zh: "spout 已经读过的行被改动了，因此它会从头重新读取该文件。",
  },
  hint: {
    en: "Only append to a file while a topology reads it. To count just the new version, submit again with --replace --fresh.",
    zh: "topology 读取文件期间，请只向文件末尾追加内容。如果只想统计新的版本，请用 --replace --fresh 重新提交。",
  },
  describe: (path: string) => ({
    what: {
      en: `${path} was rewritten and is read again from the start, so lines that are in both versions count twice`,
      zh: `${path} 被改写，将从头重新读取，两个版本中都有的行会被统计两次`,
    },
    why: { en: "the part that had already been read has changed", zh: "已经读过的部分发生了变化" },
    details: { file: path },
  }),
});
