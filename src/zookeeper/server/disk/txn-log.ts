/**
 * Writes the log. Entries collect in memory until `sync`. One write and one fsync store everything that has collected
 * during the previous fsync (group commit). After `roll`, the next entry begins a new file.
 */
import { must } from "../../../platform/base/index.ts";
import type { Proposal } from "../../../platform/wire/zookeeper/index.ts";
import type { FileHandle, Log, Runtime } from "../../../runtime/index.ts";
import type { Summary } from "../admin/summary.ts";
import { diskError } from "../errors.ts";
import { encodeEntry, logHeader, logName } from "./log-file.ts";
import { SyncedMarkFile } from "./synced-mark.ts";

export interface TxnLogOptions {
  /** The folder `version-2` of dataLogDir. */
  readonly directory: string;
  /** The forceSync setting. False sacrifices durability, and logs a warning at startup. */
  readonly forceSync: boolean;
  /** The key fsync.warningthresholdms. */
  readonly fsyncWarningMs: number;
}

interface Batch {
  /** Set when a new file begins with these entries. */
  readonly startsFile: string | null;
  readonly chunks: Buffer[];
}

interface Waiter {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

export class TxnLog {
  readonly #runtime: Runtime;
  readonly #log: Log;
  readonly #options: TxnLogOptions;
  #pending: Batch[] = [];
  #rollNext = true;
  readonly #mark: SyncedMarkFile;
  #handle: FileHandle | null = null;
  #name = "";
  #position = 0;
  #running: Waiter | null = null;
  #next: Waiter | null = null;
  #failure: unknown = null;
  /** The times of the fsyncs in ms, for `mntr`. */
  readonly fsyncTimes: Summary;

  constructor(runtime: Runtime, options: TxnLogOptions, fsyncTimes: Summary) {
    this.#runtime = runtime;
    this.#log = runtime.log;
    this.#options = options;
    this.fsyncTimes = fsyncTimes;
    this.#mark = new SyncedMarkFile(runtime, options.directory);
  }

  append(proposal: Proposal): void {
    const entry = encodeEntry(proposal);
    if (this.#rollNext) {
      this.#rollNext = false;
      this.#pending.push({ startsFile: logName(proposal.header.zxid), chunks: [logHeader, entry] });
      return;
    }
    const last = this.#pending.at(-1);
    if (last === undefined) this.#pending.push({ startsFile: null, chunks: [entry] });
    else last.chunks.push(entry);
  }

  /** Makes the next entry begin a new file. */
  roll(): void {
    this.#rollNext = true;
  }

  /** See `Database.sync`. */
  sync(): Promise<void> {
    if (this.#failure !== null) return Promise.reject(this.#failure);
    if (this.#pending.length === 0) return this.#next?.promise ?? this.#running?.promise ?? Promise.resolve();
    if (this.#next !== null) return this.#next.promise;
    const waiter = createWaiter();
    this.#next = waiter;
    // `#run` clears `#next` synchronously, so the promise is returned from the local variable.
    if (this.#running === null) void this.#run();
    return waiter.promise;
  }

  async close(): Promise<void> {
    await this.sync().catch(() => undefined);
    const handle = this.#handle;
    this.#handle = null;
    this.#rollNext = true;
    await handle?.close();
    await this.#mark.close();
  }

  /** Writes and syncs batches until none is pending. Never rejects; errors go to the callers of `sync`. */
  async #run(): Promise<void> {
    while (this.#next !== null) {
      const waiter = this.#next;
      this.#running = waiter;
      this.#next = null;
      const batches = this.#pending;
      this.#pending = [];
      try {
        await this.#flush(batches);
        waiter.resolve();
      } catch (error) {
        this.#failure = diskError(error, { en: "writing the transaction log", zh: "写事务日志" });
        waiter.reject(this.#failure);
        this.#refuseNext();
      }
    }
    this.#running = null;
  }

  #refuseNext(): void {
    this.#next?.reject(this.#failure);
    this.#next = null;
  }

  async #flush(batches: readonly Batch[]): Promise<void> {
    for (const batch of batches) {
      if (batch.startsFile !== null) await this.#open(batch.startsFile);
      const bytes = batch.chunks.length === 1 ? batch.chunks[0]! : Buffer.concat(batch.chunks);
      await must(this.#handle, "the open log file").write(bytes, this.#position);
      this.#position += bytes.length;
    }
    await this.#fsync();
  }

  async #open(name: string): Promise<void> {
    if (this.#handle !== null) {
      await this.#fsync();
      await this.#handle.close();
    }
    this.#name = name;
    this.#log.info(`Creating new log file: ${name}`);
    this.#handle = await this.#runtime.fs.open(`${this.#options.directory}/${name}`, "create-new");
    this.#position = 0;
    await this.#mark.begin(name);
    await this.#runtime.fs.syncDirectory(this.#options.directory);
  }

  async #fsync(): Promise<void> {
    if (!this.#options.forceSync) return;
    const startMs = this.#runtime.clock.monotonicMs();
    await must(this.#handle, "the open log file").sync();
    const tookMs = this.#runtime.clock.monotonicMs() - startMs;
    this.fsyncTimes.add(tookMs);
    this.#mark.record({ log: this.#name, bytes: this.#position });
    if (tookMs > this.#options.fsyncWarningMs) {
      this.fsyncTimes.slowCount++;
      this.#log.warn(
        `fsync-ing the write ahead log in ${this.#options.directory}/${this.#name} took ${Math.round(tookMs)}ms which will ` +
          `adversely effect operation latency. File size is ${this.#position} bytes. See the ZooKeeper troubleshooting guide`,
      );
    }
  }
}

function createWaiter(): Waiter {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // If one caller has stopped waiting, an error of the disk must not become an unhandled rejection.
  // The others still get it.
  promise.catch(() => undefined);
  return { promise, resolve, reject };
}
