/**
 * A small file beside the logs that records how much of the newest log is surely on stable storage. It distinguishes an
 * unfinished last write, whose sectors may arrive in any order, from damage to acknowledged data: damage below the mark
 * is never an unfinished write. The mark is written without a sync, so it may be too low, but never too high. Apache
 * ZooKeeper ignores the file. Without it, every valid entry after damage counts as acknowledged.
 */
import { type FileHandle, type FileSystem, type Runtime, readBytesIfExists } from "../../../runtime/index.ts";
import { adler32 } from "./adler32.ts";

export interface SyncedMark {
  /** The file name of the log. */
  readonly log: string;
  readonly bytes: number;
}

const markName = "synced";
const markBytes = 64;
/** The mark alternates between two slots in different sectors, so that a torn write leaves one slot readable. */
const slotBytes = 512;
const slotCount = 2;

export class SyncedMarkFile {
  readonly #runtime: Runtime;
  readonly #path: string;
  #handle: FileHandle | null = null;
  #next: SyncedMark | null = null;
  #writing: Promise<void> | null = null;
  #slot = 0;

  constructor(runtime: Runtime, directory: string) {
    this.#runtime = runtime;
    this.#path = `${directory}/${markName}`;
  }

  /** Starts the mark for a new log file. It is durable once this resolves and the caller has synced the folder. */
  async begin(log: string): Promise<void> {
    await this.#waitForWrites();
    this.#handle ??= await this.#runtime.fs.open(this.#path, "create");
    const slots = Buffer.alloc(slotCount * slotBytes);
    for (let slot = 0; slot < slotCount; slot++) encode({ log, bytes: 0 }).copy(slots, slot * slotBytes);
    await this.#handle.write(slots, 0);
    await this.#handle.sync();
  }

  /** Records a mark without waiting. A newer mark replaces one that is not written yet. */
  record(mark: SyncedMark): void {
    this.#next = mark;
    this.#writing ??= this.#write();
  }

  async close(): Promise<void> {
    await this.#waitForWrites();
    const handle = this.#handle;
    this.#handle = null;
    await handle?.close();
  }

  async #waitForWrites(): Promise<void> {
    while (this.#writing !== null) await this.#writing;
  }

  /** Writes the mark. Never rejects, because a mark that is too low is safe. */
  async #write(): Promise<void> {
    try {
      while (this.#next !== null && this.#handle !== null) {
        const mark = this.#next;
        this.#next = null;
        this.#slot = (this.#slot + 1) % slotCount;
        await this.#handle.write(encode(mark), this.#slot * slotBytes);
      }
    } catch {
      this.#next = null;
    }
    this.#next = null;
    this.#writing = null;
  }
}

/** Returns the larger of the two marks. Returns null if none is readable. */
export async function readSyncedMark(fs: FileSystem, directory: string): Promise<SyncedMark | null> {
  const bytes = await readBytesIfExists(fs, `${directory}/${markName}`);
  if (bytes === null) return null;
  let best: SyncedMark | null = null;
  for (let slot = 0; slot < slotCount; slot++) {
    const mark = decode(bytes.subarray(slot * slotBytes, slot * slotBytes + markBytes));
    if (mark !== null && (best === null || mark.bytes > best.bytes)) best = mark;
  }
  return best;
}

function encode(mark: SyncedMark): Buffer {
  const bytes = Buffer.alloc(markBytes, " ");
  bytes.write(`${mark.log} ${mark.bytes}`, 8, "latin1");
  bytes.writeUInt32BE(adler32(bytes.subarray(8)), 0);
  return bytes;
}

function decode(bytes: Buffer): SyncedMark | null {
  if (bytes.length !== markBytes || bytes.readUInt32BE(0) !== adler32(bytes.subarray(8))) return null;
  const [log, count] = bytes.toString("latin1", 8).trim().split(" ");
  return log === undefined || count === undefined ? null : { log, bytes: Number(count) };
}
