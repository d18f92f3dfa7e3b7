/**
 * The interface between a server's memory and disk, and the roles that decide what is written (standalone, leader,
 * learner). In every role, a transaction takes these steps, in the order of zxids:
 *   proposal (encodeProposal or decodeProposal) → `append` → `sync` → [agreement] → `apply`
 * Only then is it visible to clients. `FileDatabase` implements the interface with `Runtime.fs`.
 */
import type { Proposal, SessionId, Zxid } from "../../../platform/wire/zookeeper/index.ts";
import type { Summary } from "../admin/summary.ts";
import type { ApplyResult, DataTree } from "../tree/data-tree.ts";

export interface Database {
  /** The znode tree, which only `apply` and `restore` change. `restore`, `truncate` and `load` keep the same object. */
  readonly tree: DataTree;
  /** The timeout of every open global session in ms, after the last applied transaction. */
  readonly sessions: ReadonlyMap<SessionId, number>;
  /** The last applied zxid; 0 for an empty database. */
  readonly lastProcessedZxid: Zxid;
  /** The last appended zxid, which is durable only after `sync`; ≥ `lastProcessedZxid`. */
  readonly lastLoggedZxid: Zxid;
  readonly epochs: Epochs;

  /**
   * Loads the newest valid snapshot and every later log entry, and applies all of it. Truncates an incomplete end of
   * the last log. An empty folder gets its first snapshot. Throws SL-ZK-LOG-DAMAGED (nothing on disk is changed then),
   * SL-ZK-NO-SNAPSHOT, and SL-ZK-EPOCH when acceptedEpoch is below currentEpoch.
   */
  load(): Promise<void>;

  /** Adds a transaction to the log's buffer, without I/O. The zxid must be above `lastLoggedZxid`. */
  append(proposal: Proposal): void;
  /**
   * Resolves when everything appended before the call is on stable storage. Concurrent calls share one fsync.
   * Rejects when the disk fails; the server must stop then, because nobody knows what the disk contains.
   */
  sync(): Promise<void>;
  /**
   * Applies a committed transaction to the tree, keeps it among the recent ones, and gives watch events to the
   * tree's listener. Applying it again after a fuzzy snapshot changes nothing. Starts a snapshot when one is due.
   */
  apply(proposal: Proposal): ApplyResult;

  /** The recent committed transactions in memory, oldest first (commitLogCount, at least 500). */
  readonly committed: CommittedWindow;
  /**
   * The zxid of the snapshot that was last loaded or restored. The log has every later transaction, but may lack
   * earlier ones.
   */
  readonly historyFromZxid: Zxid;
  /** Begins a new leader's epoch: `lastProcessedZxid` becomes epoch·2³² without a transaction. */
  advanceTo(zxid: Zxid): void;
  /**
   * Returns committed transactions from the log files, in order, for a learner that is older than those in memory.
   * The first one is the last at or before `zxid`. Returns null if the log does not reach back to `zxid`,
   * or the later files are larger than `bytesMax`.
   */
  readCommittedFromLog(zxid: Zxid, bytesMax: number): Promise<AsyncIterable<Proposal> | null>;
  /** The size of the newest snapshot on disk in bytes; 0: there is none. snapshotSizeFactor needs it. */
  readonly newestSnapshotBytes: number;

  /**
   * Implements TRUNC: removes everything after `zxid` on disk and in memory, and loads again. Resolves when that is
   * durable.
   */
  truncate(zxid: Zxid): Promise<void>;

  /**
   * Serializes the database for SNAP, in chunks of about 64 KiB. The result, called an image, is a snapshot's body
   * (sessions, ACL map, nodes, final "/") without file header, checksum and digest. It is fuzzy when it is read over
   * several turns, so later transactions must be sent after it.
   */
  serialize(): Generator<Buffer, void, void>;
  /** Replaces tree and sessions by a decoded image with this `zxid`. Call `takeSnapshot` before acknowledging it. */
  restore(image: SnapshotImage, zxid: Zxid): Promise<void>;
  /** Writes a snapshot of the current state, and starts a new log file. Resolves when the snapshot is durable. */
  takeSnapshot(): Promise<void>;

  /**
   * Cancels a snapshot in progress. A fuzzy snapshot picks up later changes, and must not contain any that may be
   * undone.
   */
  stopSnapshot(): Promise<void>;

  /** The times of the log's fsyncs and of snapshots since the start, in ms, for `mntr`. */
  readonly fsyncTimes: Summary;
  readonly snapshotTimes: Summary;

  close(): Promise<void>;
}

export interface CommittedWindow {
  /** The oldest and the newest zxid. Both are `lastProcessedZxid` when there are none. */
  readonly minZxid: Zxid;
  readonly maxZxid: Zxid;
  readonly length: number;
  at(index: number): Proposal;
}

/**
 * The files `acceptedEpoch` and `currentEpoch`. Each setter resolves when the new value is durable. A missing file
 * counts as the epoch of the last zxid. `current` is also raised to that epoch if the file has a lower one, which
 * happens when a learner crashes after saving the leader's snapshot but before `setCurrent`.
 */
export interface Epochs {
  readonly accepted: number;
  readonly current: number;
  setAccepted(epoch: number): Promise<void>;
  setCurrent(epoch: number): Promise<void>;
}

/**
 * Filled by a `SnapshotDecoder` from the bytes of SNAP; opaque otherwise.
 *   const decoder = new SnapshotDecoder();      // src/zookeeper/server/disk/snapshot-codec.ts
 *   let rest = decoder.push(chunk);             // null: more bytes are needed; else the bytes after the image
 *   if (rest !== null) await database.restore(decoder.image, snapZxid);
 */
export interface SnapshotImage {
  readonly tree: DataTree;
  readonly sessions: Map<SessionId, number>;
}
