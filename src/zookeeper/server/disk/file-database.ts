/**
 * A server's database on disk. Tree and sessions are in memory, log and snapshots in `version-2`.
 * recovery.ts and purge.ts contain recovery and purging; log-file.ts and snapshot-file.ts the format of the files.
 */
import { assert } from "../../../platform/base/index.ts";
import { opCode, type Proposal, type SessionId, type Zxid } from "../../../platform/wire/zookeeper/index.ts";
import { makeDurableDirectory, type Runtime } from "../../../runtime/index.ts";
import { Summary } from "../admin/summary.ts";
import { diskError } from "../errors.ts";
import type { ApplyResult } from "../tree/data-tree.ts";
import { DataTree } from "../tree/data-tree.ts";
import { CommittedRing } from "./committed-ring.ts";
import type { Database, SnapshotImage } from "./database.ts";
import { EpochFiles } from "./epoch-files.ts";
import {
  listNumberedFiles,
  readCommittedFromLog,
  recover,
  type TornLog,
  truncateLogAfter,
  truncateTail,
} from "./recovery.ts";
import { serializeImage } from "./snapshot-codec.ts";
import { writeSnapshot } from "./snapshot-file.ts";
import { TxnLog } from "./txn-log.ts";

export interface FileDatabaseOptions {
  readonly dataDir: string;
  readonly dataLogDir: string;
  /** A snapshot is taken after a random number of transactions, between half of this and this. Default: 100,000. */
  readonly snapCount: number;
  /**
   * Like `snapCount`, but for the bytes logged since the last snapshot (snapSizeLimitInKb). Zero or less disables it.
   * Default: 4 GiB.
   */
  readonly snapBytes: number;
  /** How many committed transactions stay in memory. Default 500. */
  readonly commitLogCount: number;
  /** Whether the transaction log is fsynced. Default: true. */
  readonly forceSync: boolean;
  /** An fsync that takes longer than this is logged as a warning. Default: 1000. */
  readonly fsyncWarningMs: number;
  /** snapshot.trust.empty: accepts a log without a snapshot. Default false. */
  readonly trustEmptySnapshot: boolean;
  /** The ensemble from zoo.cfg, which overrides the stored `/zookeeper/config`. Default: null, for an empty node. */
  readonly configText?: string | null;
}

export const databaseDefaults = {
  snapCount: 100_000,
  snapBytes: 4 * 2 ** 30,
  commitLogCount: 500,
  forceSync: true,
  fsyncWarningMs: 1000,
  trustEmptySnapshot: false,
} as const;

export const versionFolder = "version-2";

export class FileDatabase implements Database {
  readonly tree = new DataTree();
  readonly sessions = new Map<SessionId, number>();
  readonly committed: CommittedRing;
  readonly epochs: EpochFiles;
  readonly snapDirectory: string;
  readonly logDirectory: string;
  lastProcessedZxid: Zxid = 0;
  lastLoggedZxid: Zxid = 0;
  historyFromZxid: Zxid = 0;
  newestSnapshotBytes = 0;
  readonly fsyncTimes = new Summary();
  readonly snapshotTimes = new Summary();
  readonly #runtime: Runtime;
  readonly #options: FileDatabaseOptions;
  #log: TxnLog;
  #txnsSinceSnapshot = 0;
  #bytesSinceSnapshot = 0;
  #snapshotTxnThreshold = 0;
  #snapshotByteThreshold = 0;
  #snapshotting: Promise<void> | null = null;
  #closing = false;
  #onFailure: (error: unknown) => void = () => undefined;

  constructor(runtime: Runtime, options: FileDatabaseOptions) {
    this.#runtime = runtime;
    this.#options = options;
    this.committed = new CommittedRing(options.commitLogCount, () => this.lastProcessedZxid);
    this.snapDirectory = `${options.dataDir}/${versionFolder}`;
    this.logDirectory = `${options.dataLogDir}/${versionFolder}`;
    this.epochs = new EpochFiles(runtime, this.snapDirectory);
    this.#log = this.#createLog();
  }

  /** Sets the handler for failures of background snapshots. */
  onFailure(handler: (error: unknown) => void): void {
    this.#onFailure = handler;
  }

  async load(): Promise<void> {
    try {
      await this.#finishSnapshot();
      await this.#log.close();
      this.#log = this.#createLog();
      await this.#makeDirectories();
      await this.#recover(Number.POSITIVE_INFINITY);
      await this.#makeDurable();
      await this.epochs.load(this.lastProcessedZxid);
      // A standalone server takes a snapshot at startup, like Apache's. An ensemble member does so only if it has none,
      // because the next leader may still undo the loaded transactions.
      const isAlone = this.#options.configText == null;
      if (this.newestSnapshotBytes === 0 || (isAlone && this.#txnsSinceSnapshot > 0)) await this.takeSnapshot();
      this.#drawSnapshotTime();
    } catch (error) {
      throw diskError(error, { en: "loading the database", zh: "加载数据库" });
    }
  }

  append(proposal: Proposal): void {
    const { zxid } = proposal.header;
    assert(zxid > this.lastLoggedZxid, `zxid ${zxid} is logged after ${this.lastLoggedZxid}`);
    this.lastLoggedZxid = zxid;
    this.#bytesSinceSnapshot += proposal.bytes.length;
    this.#log.append(proposal);
  }

  sync(): Promise<void> {
    return this.#log.sync();
  }

  apply(proposal: Proposal): ApplyResult {
    const result = this.#replay(proposal);
    this.#txnsSinceSnapshot++;
    if (this.#isSnapshotDue()) void this.takeSnapshot().catch((error: unknown) => this.#onFailure(error));
    return result;
  }

  advanceTo(zxid: Zxid): void {
    if (zxid > this.lastProcessedZxid) this.lastProcessedZxid = zxid;
    if (zxid > this.lastLoggedZxid) this.lastLoggedZxid = zxid;
  }

  readCommittedFromLog(zxid: Zxid, bytesMax: number): Promise<AsyncIterable<Proposal> | null> {
    return readCommittedFromLog(this.#runtime.fs, this.logDirectory, zxid, this.lastProcessedZxid, bytesMax);
  }

  async truncate(zxid: Zxid): Promise<void> {
    try {
      await this.#finishSnapshot();
      await this.#forgetLogAfter(zxid);
      await this.#recover(zxid);
    } catch (error) {
      throw diskError(error, { en: "truncating the transaction log", zh: "截断事务日志" });
    }
  }

  serialize(): Generator<Buffer, void, void> {
    return serializeImage(this, this.lastProcessedZxid);
  }

  async restore(image: SnapshotImage, zxid: Zxid): Promise<void> {
    await this.#finishSnapshot();
    if (this.lastLoggedZxid > zxid) await this.#forgetLogAfter(zxid);
    this.#adopt(image);
    this.committed.clear();
    this.historyFromZxid = zxid;
    this.lastProcessedZxid = zxid;
    this.lastLoggedZxid = zxid;
    this.#log.roll();
  }

  async takeSnapshot(): Promise<void> {
    while (this.#snapshotting !== null) await this.#snapshotting.catch(() => undefined);
    const running = this.#writeSnapshot();
    this.#snapshotting = running;
    try {
      await running;
    } finally {
      if (this.#snapshotting === running) this.#snapshotting = null;
    }
  }

  stopSnapshot(): Promise<void> {
    return this.#finishSnapshot();
  }

  async close(): Promise<void> {
    await this.#finishSnapshot();
    await this.#log.close();
  }

  #createLog(): TxnLog {
    const { forceSync, fsyncWarningMs } = this.#options;
    return new TxnLog(this.#runtime, { directory: this.logDirectory, forceSync, fsyncWarningMs }, this.fsyncTimes);
  }

  async #makeDirectories(): Promise<void> {
    await makeDurableDirectory(this.#runtime.fs, this.snapDirectory);
    await makeDurableDirectory(this.#runtime.fs, this.logDirectory);
  }

  /**
   * Syncs the loaded files. After a process crash, their data may be only in the page cache, but other servers will
   * rely on it as this server's history, so it must survive a power failure.
   */
  async #makeDurable(): Promise<void> {
    const { fs } = this.#runtime;
    const newest = (await listNumberedFiles(fs, this.logDirectory, "log")).at(-1);
    if (newest !== undefined) {
      const handle = await fs.open(newest.path, "read-write");
      try {
        await handle.sync();
      } finally {
        await handle.close();
      }
    }
    for (const directory of new Set([this.snapDirectory, this.logDirectory])) await fs.syncDirectory(directory);
  }

  async #recover(upTo: Zxid): Promise<void> {
    const { fs, log } = this.#runtime;
    this.tree.reset();
    this.sessions.clear();
    this.committed.clear();
    this.historyFromZxid = 0;
    this.lastProcessedZxid = 0;
    const folders = {
      snapDirectory: this.snapDirectory,
      logDirectory: this.logDirectory,
      dataDir: this.#options.dataDir,
    };
    const tails: TornLog[] = [];
    const found = await recover(fs, log, folders, this.#options.trustEmptySnapshot, {
      onImage: (image, zxid) => {
        this.#adopt(image);
        this.historyFromZxid = zxid;
        this.lastProcessedZxid = zxid;
      },
      onTransaction: (proposal) => {
        if (proposal.header.zxid <= upTo) this.#replay(proposal);
      },
      onTornTail: (tail) => tails.push(tail),
    });
    this.#restoreConfigNode();
    // Modify the disk only now, after all files were read successfully.
    for (const tail of tails) await truncateTail(fs, log, tail);
    this.newestSnapshotBytes = found.snapshotBytes;
    this.lastLoggedZxid = this.lastProcessedZxid;
    this.#txnsSinceSnapshot = found.transactionCount;
  }

  /** Removes transactions that the leader lacks. They were never committed, and must not reappear after a restart. */
  async #forgetLogAfter(zxid: Zxid): Promise<void> {
    await this.#log.close();
    await truncateLogAfter(this.#runtime.fs, this.logDirectory, this.snapDirectory, zxid);
    this.#log = this.#createLog();
  }

  #adopt(image: SnapshotImage): void {
    this.tree.adopt(image.tree);
    this.sessions.clear();
    for (const [id, timeoutMs] of image.sessions) this.sessions.set(id, timeoutMs);
    this.#restoreConfigNode();
  }

  #restoreConfigNode(): void {
    if (this.#options.configText != null) this.tree.setConfigNode(this.#options.configText, 0);
  }

  #replay(proposal: Proposal): ApplyResult {
    const { header, txn } = proposal;
    const result = this.tree.apply(proposal);
    if (txn.kind === "createSession") this.sessions.set(header.clientId, txn.timeoutMs);
    else if (header.type === opCode.closeSession) this.sessions.delete(header.clientId);
    if (header.zxid > this.lastProcessedZxid) this.lastProcessedZxid = header.zxid;
    this.committed.push(proposal);
    return result;
  }

  #isSnapshotDue(): boolean {
    if (this.#snapshotting !== null || this.#closing) return false;
    if (this.#txnsSinceSnapshot > this.#snapshotTxnThreshold) return true;
    return this.#options.snapBytes > 0 && this.#bytesSinceSnapshot > this.#snapshotByteThreshold;
  }

  /**
   * Randomizes the next snapshot threshold, so that an ensemble's servers do not all take snapshots at the same time.
   */
  #drawSnapshotTime(): void {
    const { snapCount, snapBytes } = this.#options;
    const { random } = this.#runtime;
    this.#snapshotTxnThreshold = Math.floor(snapCount / 2 + (random.float() * snapCount) / 2);
    this.#snapshotByteThreshold = Math.floor(snapBytes / 2 + (random.float() * snapBytes) / 2);
  }

  async #writeSnapshot(): Promise<void> {
    const zxid = this.lastProcessedZxid;
    const startMs = this.#runtime.clock.monotonicMs();
    this.#txnsSinceSnapshot = 0;
    this.#bytesSinceSnapshot = 0;
    this.#drawSnapshotTime();
    this.#log.roll();
    this.#runtime.log.info(
      `Snapshotting: 0x${zxid.toString(16)} to ${this.snapDirectory}/snapshot.${zxid.toString(16)}`,
    );
    try {
      const bytes = await writeSnapshot(this.#runtime.fs, this.snapDirectory, zxid, this, () => this.#closing);
      if (bytes !== null) this.newestSnapshotBytes = bytes;
      this.snapshotTimes.add(this.#runtime.clock.monotonicMs() - startMs);
    } catch (error) {
      throw diskError(error, { en: "writing a snapshot", zh: "写快照" });
    }
  }

  /** Waits until a running snapshot has stopped after its current piece. */
  async #finishSnapshot(): Promise<void> {
    this.#closing = true;
    while (this.#snapshotting !== null) await this.#snapshotting.catch(() => undefined);
    this.#closing = false;
  }
}
