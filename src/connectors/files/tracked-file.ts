/** How far a file was read and acked. It follows the content, so its path and its inode may change. */
import type { EncodedText } from "../../platform/base/index.ts";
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
  hasMark,
  pickReadPart,
  type ReadPart,
  summarize,
} from "./read-part.ts";

/** Limits how often a changing file is compared in full, to about one percent of the time: 1 GB every 100 seconds. */
const comparedBytesPerMs = 10_000;
/** A restarted spout compares a file at once if it would be due within this time. */
const headStartMs = 2000;

export class TrackedFile {
  readonly key: string;
  inode: string;
  path: string;
  /** See `Offset.createdMs`. */
  createdMs: number | undefined;
  /** See `Offset.moves`. */
  moves: number;
  /** See `Offset.matchedPath`. */
  matchedPath: string | undefined;
  /** The file at the last scan, or null if no file had the content. */
  found: FoundFile | null = null;
  /** See `Offset.missingMs`. */
  missingMs: number | undefined;
  /** When a scan last found an empty file in its place. */
  emptyMs = 0;
  /** True means that the rest is read from an edited version of the file. */
  isEdited = false;
  /** Where the next read begins. After a restart, it is before the end of `read` if lines were not acked. */
  position: number;
  read: ReadPart;
  readonly acked: AckedRanges;
  readonly reader: LineReader;
  readonly #context: ErrorContext;
  readonly #options: FileSpoutOptions;
  /** The last full comparison, and the size and modification time that the file had. */
  #compared: { version: string; atMs: number; isIntact: boolean };

  constructor(context: ErrorContext, options: FileSpoutOptions, offset: Offset) {
    this.#context = context;
    this.#options = options;
    this.key = offset.key;
    this.inode = offset.inode;
    this.path = offset.path;
    this.createdMs = offset.createdMs;
    this.moves = offset.moves ?? 0;
    this.matchedPath = offset.matchedPath;
    this.missingMs = offset.missingMs;
    this.read = pickReadPart(offset);
    this.acked = new AckedRanges(offset);
    this.position = this.acked.position;
    this.reader = new LineReader(context, options);
    this.#compared = { version: "", atMs: context.runtime.clock.monotonicMs() - headStartMs, isIntact: true };
  }

  toOffset(): Offset {
    const { key, inode, path, createdMs, moves, matchedPath, missingMs } = this;
    return { key, inode, path, createdMs, moves, matchedPath, missingMs, ...this.acked.toStored(), ...this.read };
  }

  /** Notes that the content is now in `found`, inside or outside the pattern. The caller has verified that. */
  moveTo(found: FoundFile, isOutside = false): void {
    if (found.inode !== this.inode) this.moves++;
    Object.assign(this, {
      found,
      inode: found.inode,
      path: found.path,
      createdMs: found.createdMs,
      missingMs: undefined,
    });
    if (!isOutside) this.matchedPath = found.path;
    this.#compared = { ...this.#compared, version: toVersion(found), isIntact: true };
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
    this.#compared = { version: toVersion(found), atMs: nowMs, isIntact: await beginsWith(file, read) };
    if (this.#compared.isIntact && read.lineCount === undefined) await this.#completeSummary(file);
    return this.#compared.isIntact;
  }

  /** Moves past a block that `reader` has returned. */
  async advance(file: FileHandle, block: EncodedText): Promise<void> {
    this.read = await extendReadPart(file, this.read, block);
    this.position = block.from + block.bytes.length;
  }

  /** Adds what an earlier version has not stored. That version may have read lines that are refused today. */
  async #completeSummary(file: FileHandle): Promise<void> {
    const { read } = this;
    const reader = new LineReader(this.#context, this.#options, true);
    const whole = await summarize(reader, file, this.path, read.end);
    this.read = whole.end === read.end ? whole : { ...read, checksum: await computeChecksum(file, read.end) };
  }
}

function toVersion({ size, modifiedMs }: Pick<FoundFile, "size" | "modifiedMs">): string {
  return `${size} ${modifiedMs}`;
}
