/** Follows an open file that may still grow, even after it was renamed or deleted. */
import type { Clock, FileHandle } from "../../runtime/index.ts";
import { type FoundFile, leftMs, quietMs } from "./find-files.ts";
import { decodeBlock, type Line } from "./lines.ts";
import type { TrackedFile } from "./tracked-file.ts";

export type PollResult =
  | { readonly lines: readonly Line[] }
  /** `pending`: no new data yet. `unended`: the last line may be incomplete, or the next one is refused. */
  | "pending"
  | "unended"
  /** The file was truncated or rewritten. */
  | "changed";

export class TailedFile {
  readonly inode: string;
  readonly handle: FileHandle;
  private readonly clock: Clock;
  private readonly file: TrackedFile;
  /** The time of the last change that a scan has seen. */
  private modifiedMs: number;
  /** When the file last changed, on the monotonic clock. */
  private changedMs: number;
  /** The size at the last check, or null before the first check. */
  private size: number | null = null;

  constructor(clock: Clock, file: TrackedFile, found: FoundFile, handle: FileHandle) {
    this.clock = clock;
    this.file = file;
    this.inode = found.inode;
    this.handle = handle;
    this.modifiedMs = found.modifiedMs;
    this.changedMs = clock.monotonicMs() - Math.max(0, clock.nowMs() - found.modifiedMs);
  }

  async poll(): Promise<PollResult> {
    const { file, handle } = this;
    const { acked, position: from } = file;
    const size = await handle.size();
    const nowMs = this.clock.monotonicMs();
    if (this.size !== null && size !== this.size) this.changedMs = nowMs;
    this.size = size;
    if (size === from) return "pending";
    this.modifiedMs = file.found?.modifiedMs ?? this.modifiedMs;
    if (!(await file.isIntact(handle, { size, modifiedMs: this.modifiedMs }))) return "changed";
    const takesRest = nowMs - this.changedMs >= quietMs;
    const block = await file.reader.read(handle, { path: file.path, from, takesRest });
    if (block === null) return "unended";
    if (block.from > from) acked.add(from, block.from);
    await file.advance(handle, block);
    const unacked: Line[] = [];
    for (const line of decodeBlock(block)) {
      if (acked.wasAcked(line.from, line.to)) acked.add(line.from, line.to);
      else unacked.push(line);
    }
    return { lines: unacked };
  }

  get hasUnread(): boolean {
    return Math.max(this.size ?? 0, this.file.found?.size ?? 0) > this.file.position;
  }

  /** Whether the file has not changed for so long that its writer must have moved on. */
  get isAbandoned(): boolean {
    return this.clock.monotonicMs() - this.changedMs >= leftMs;
  }
}
