/** Follows a file that may still grow, even after it was renamed. */
import type { FileHandle, Runtime } from "../../runtime/index.ts";
import { type AckedPosition, AckedRanges } from "../acked-ranges.ts";
import { type FoundFile, leftMs, openFound, quietMs } from "./find-files.ts";
import type { LineReader } from "./line-reader.ts";
import { decodeBlock, type Line, markAt } from "./lines.ts";
import type { ReadPart } from "./rewritten-files.ts";

export type PollResult =
  | { readonly lines: readonly Line[] }
  /** `pending`: no new data yet. `unended`: the last line may be incomplete, or the next one is refused. */
  | "pending"
  | "unended"
  /** The file was truncated or rewritten. */
  | "emptied";

export class TailedFile {
  readonly inode: string;
  path: string;
  /** Whether the file was renamed or deleted, so that it no longer matches the pattern. */
  isLeft = false;
  /** The time of the last change that a scan has seen. */
  modifiedMs: number;
  /** The file that has since taken this one's path, until the tailer has compared the two. */
  successor: FoundFile | null = null;
  readonly acked: AckedRanges;
  readonly handle: FileHandle;
  private readonly runtime: Runtime;
  private readonly reader: LineReader;
  private position: number;
  private mark: string;
  /** When the file last changed, on the monotonic clock. */
  private changedMs: number;
  /** The size at the last check, or null before the first check. */
  private size: number | null = null;
  /** The value of `modifiedMs` when the mark was last compared. */
  private comparedMs: number;

  private constructor(
    runtime: Runtime,
    found: FoundFile,
    handle: FileHandle,
    acked: AckedRanges,
    { position, mark }: ReadPart,
    reader: LineReader,
  ) {
    this.runtime = runtime;
    this.reader = reader;
    this.inode = found.inode;
    this.path = found.path;
    this.handle = handle;
    this.modifiedMs = found.modifiedMs;
    this.comparedMs = found.modifiedMs;
    this.position = position;
    this.mark = mark;
    this.acked = acked;
    this.changedMs = runtime.clock.monotonicMs() - Math.max(0, runtime.clock.nowMs() - found.modifiedMs);
  }

  /** Opens the file, or returns null if it has been renamed. `before`: the previous reader's offset and mark. */
  static async open(
    runtime: Runtime,
    found: FoundFile,
    before: (AckedPosition & { readonly mark: string }) | null,
    reader: LineReader,
  ): Promise<TailedFile | null> {
    const handle = await openFound(runtime.fs, found);
    if (handle === null) return null;
    const isSame = before !== null && (await markAt(handle, before.position)) === before.mark;
    const acked = new AckedRanges(isSame ? before : { position: 0 });
    const { position } = acked;
    return new TailedFile(runtime, found, handle, acked, { position, mark: await markAt(handle, position) }, reader);
  }

  get readPart(): ReadPart {
    return { position: this.position, mark: this.mark };
  }

  /** Opens a file that begins with the lines read so far, and lets their acks count for it. */
  async continueIn(found: FoundFile): Promise<TailedFile | null> {
    const handle = await openFound(this.runtime.fs, found);
    return handle && new TailedFile(this.runtime, found, handle, this.acked, this.readPart, this.reader);
  }

  async poll(): Promise<PollResult> {
    const size = await this.handle.size();
    if (size < this.position) return "emptied";
    const nowMs = this.runtime.clock.monotonicMs();
    if (this.size !== null && size !== this.size) this.changedMs = nowMs;
    this.size = size;
    if (size === this.position && this.comparedMs === this.modifiedMs) return "pending";
    this.comparedMs = this.modifiedMs;
    if ((await markAt(this.handle, this.position)) !== this.mark) return "emptied";
    if (size === this.position) return "pending";
    const isQuiet = nowMs - this.changedMs >= quietMs;
    const block = await this.reader.read(this.handle, { path: this.path, from: this.position, takesRest: isQuiet });
    if (block === null) return "unended";
    const lines = decodeBlock(block);
    if (block.from > this.position) this.acked.add(this.position, block.from);
    this.position = block.from + block.bytes.length;
    this.mark = await markAt(this.handle, this.position);
    const unacked: Line[] = [];
    for (const line of lines) {
      if (this.acked.wasAcked(line.from, line.to)) this.acked.add(line.from, line.to);
      else unacked.push(line);
    }
    return { lines: unacked };
  }

  /** Whether the file no longer matches the pattern, is fully acked, and has not changed for a while. */
  get isDone(): boolean {
    if (!this.isLeft || this.acked.position !== this.position || this.size !== this.position) return false;
    return this.runtime.clock.monotonicMs() - this.changedMs >= leftMs;
  }
}
