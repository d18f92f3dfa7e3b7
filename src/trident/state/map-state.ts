/**
 * A key-value state that applies each batch exactly once. A batch is written atomically with a commit record. A
 * transactional state skips a replayed batch. An opaque state first undoes the earlier attempt, because the tuples may
 * differ.
 *
 * Storm stores a transaction id with each value instead, and therefore counts a tuple twice if a replay moves it to a
 * later batch.
 *
 * User code receives copies of the values, so it may modify them.
 */
import {
  defineError,
  exitCodes,
  findMax,
  pluralize,
  type ReportableError,
  type StormLabError,
  writeJson,
} from "../../platform/base/index.ts";
import { decodeKey, encodeKey, hashString, type Values } from "../../storm/topology/index.ts";
import { copyValue } from "../copy-value.ts";
import { earlierRunError, missingBatchesError, stateAheadError, toWriteFailure } from "./commit-errors.ts";
import { tridentPartitionsError } from "./errors.ts";
import type { Guarantee, MapState } from "./state.ts";
import { choosePartition } from "./state-key.ts";

/** The last batch that a partition has committed. */
export interface CommitRecord<T> {
  readonly txid: number;
  /** The index of the task, and how many tasks there were. */
  readonly partition: number;
  readonly partitions: number;
  /**
   * A checksum of the batch's updates, in transactional states only. Null means that other tasks committed the batch.
   */
  readonly checksum: number | null;
  /** The previous value of each of the batch's keys, or null for a new key. Only in opaque states. */
  readonly before: readonly (readonly [key: string, value: T | null])[];
}

export interface Backing<T> {
  get(keys: readonly string[]): Promise<readonly (T | undefined)[]>;
  /** Writes the changes atomically. `commit` is null if the state keeps no commit records. */
  write(changes: ReadonlyMap<string, T | undefined>, commit: CommitRecord<T> | null): Promise<void>;
  /** Returns the commit records of all partitions. */
  readCommits(): Promise<readonly CommitRecord<T>[]>;
  /** Returns true if the database has lost this commit, for example because it was restored from a backup. */
  hasLost?(commit: CommitRecord<T>): Promise<boolean>;
  close(): Promise<void>;
}

export interface MapStateOptions<T> {
  readonly name: string;
  readonly guarantee: Guarantee;
  readonly backing: Backing<T>;
  readonly partition: number;
  readonly partitions: number;
  /** Called with SL-TRIDENT-GAP if the state lacks earlier batches of its stream. Default: the gap is ignored. */
  readonly onGap?: (error: ReportableError) => void;
  /** Whether this is a local run. Default: false. */
  readonly isLocal?: boolean;
  /** Atomically replaces all commit records after the number of tasks has changed. Omitted for a read-only task. */
  readonly replaceCommits?: (commits: readonly CommitRecord<T>[]) => Promise<void>;
}

export class KeyedMapState<T> implements MapState<T> {
  private readonly options: MapStateOptions<T>;
  private last: CommitRecord<T> | null;
  /** Whether a failed write may have succeeded, in which case the commit records must be reread. */
  private isUnsure = false;
  /** Changes of the batch that is being committed. Undefined removes a key. */
  private changes = new Map<string, T | undefined>();
  /** The value that each changed key had before. Only an opaque state records it. */
  private before: CommitRecord<T>["before"][number][] = [];
  private checksum = 0;
  private isDone = false;
  private hasBegun = false;

  /**
   * Opens the state. After rescaling, a task's first commit would overwrite a commit record that another task needs, so
   * each task first rewrites all records. That is safe because no batch is committed until all tasks have opened.
   */
  static async open<T>(options: MapStateOptions<T>): Promise<KeyedMapState<T>> {
    const { backing, partitions, replaceCommits } = options;
    const isDivided = (commits: readonly CommitRecord<T>[]) =>
      commits.length === partitions && commits.every((commit) => commit.partitions === partitions);
    const commits = await backing.readCommits();
    if (replaceCommits === undefined || isDivided(commits)) return new KeyedMapState(options, commits);
    // Scan again, because the first scan may have seen only part of another task's concurrent write.
    const again = await backing.readCommits();
    if (isDivided(again)) return new KeyedMapState(options, again);
    const divided = divideCommits(commits, options);
    if (divided !== commits) await replaceCommits(divided);
    return new KeyedMapState(options, divided);
  }

  private constructor(options: MapStateOptions<T>, commits: readonly CommitRecord<T>[]) {
    this.options = options;
    this.last = findLastCommit(commits, options);
  }

  /** The last committed transaction, or 0 if there is none or the state keeps no commit records. */
  get txid(): number {
    return this.last?.txid ?? 0;
  }

  async multiGet(keys: readonly Values[]): Promise<readonly (T | undefined)[]> {
    const values = await this.options.backing.get(keys.map(encodeKey));
    return values.map(copyValue);
  }

  async beginCommit(txid: number): Promise<void> {
    const { name, guarantee, backing } = this.options;
    if (this.last !== null && (await backing.hasLost?.(this.last))) this.isUnsure = true;
    if (this.isUnsure) this.last = findLastCommit(await backing.readCommits(), this.options);
    this.isUnsure = false;
    this.changes = new Map();
    this.before = [];
    this.checksum = 0;
    const newest = this.last?.txid ?? 0;
    if (this.options.isLocal && !this.hasBegun && txid === 1 && newest > 1) throw earlierRunError(name, newest);
    if (txid < newest) throw stateAheadError(name, newest, txid);
    this.hasBegun = true;
    const nextTxid = newest + 1;
    if (txid > nextTxid && guarantee !== "none") this.options.onGap?.(missingBatchesError(name, nextTxid, txid - 1));
    const isAgain = txid === this.last?.txid;
    this.isDone = isAgain && guarantee === "transactional";
    if (!isAgain || guarantee !== "opaque") return;
    this.before = [...(this.last?.before ?? [])];
    for (const [key, value] of this.before) this.changes.set(key, value ?? undefined);
  }

  /** Updates the keys, and returns their new values. If `update` returns undefined, the key is removed. */
  async multiUpdate<A>(
    keys: readonly Values[],
    additions: readonly A[],
    update: (stored: T | undefined, addition: A) => T,
  ): Promise<readonly T[]> {
    const texts = keys.map(encodeKey);
    if (this.options.guarantee === "transactional") {
      for (const [index, key] of texts.entries())
        this.checksum = (this.checksum + hashString(`${key} ${writeJson(additions[index])}`)) | 0;
    }
    const stored = await this.read(texts);
    if (this.isDone) return stored.map(copyValue) as readonly T[];
    const { changes, before } = this;
    const isOpaque = this.options.guarantee === "opaque";
    return texts.map((key, index) => {
      // The batch may contain the same key twice.
      const isChanged = changes.has(key);
      const current = isChanged ? changes.get(key) : stored[index];
      const value = update(copyValue(current), additions[index] as A);
      if (isOpaque && !isChanged) before.push([key, current ?? null]);
      changes.set(key, copyValue(value));
      return value;
    });
  }

  /** Sets a key of an opaque state without reading or copying. A replay restores `before`. Undefined means no value. */
  put(key: Values, value: T | undefined, before: T | undefined): void {
    const text = encodeKey(key);
    if (!this.changes.has(text)) this.before.push([text, before ?? null]);
    this.changes.set(text, value);
  }

  async commit(txid: number): Promise<void> {
    const { name, guarantee, backing, partition, partitions } = this.options;
    if (this.isDone) {
      if ((this.last?.checksum ?? this.checksum) !== this.checksum) throw notReplayedError(name, txid);
      return;
    }
    const commit: CommitRecord<T> = {
      txid,
      partition,
      partitions,
      checksum: this.checksum,
      before: this.before,
    };
    try {
      await backing.write(this.changes, guarantee === "none" ? null : commit);
    } catch (error) {
      this.isUnsure = true;
      throw toWriteFailure(name, error);
    }
    if (guarantee !== "none") this.last = commit;
  }

  /** Commits a batch without tuples, to undo any earlier attempt and to record that no transaction is missing. */
  async commitEmpty(txid: number): Promise<void> {
    await this.beginCommit(txid);
    await this.commit(txid);
  }

  close(): Promise<void> {
    return this.options.backing.close();
  }

  private async read(keys: readonly string[]): Promise<readonly (T | undefined)[]> {
    const { changes } = this;
    if (changes.size === 0) return keys.length === 0 ? [] : this.options.backing.get(keys);
    const missing = keys.filter((key) => !changes.has(key));
    const found = missing.length === 0 ? [] : await this.options.backing.get(missing);
    let next = 0;
    return keys.map((key) => (key === missing[next] ? found[next++] : changes.get(key)));
  }
}

/** Returns the commit record to continue from. */
function findLastCommit<T>(commits: readonly CommitRecord<T>[], options: MapStateOptions<T>): CommitRecord<T> | null {
  if (options.guarantee === "none") return null;
  return divideCommits(commits, options).find(({ partition }) => partition === options.partition) ?? null;
}

/**
 * Redistributes the commit records for the current number of tasks. Returns the same list if that number is unchanged.
 */
function divideCommits<T>(
  commits: readonly CommitRecord<T>[],
  options: MapStateOptions<T>,
): readonly CommitRecord<T>[] {
  const { partitions, guarantee, name } = options;
  const txid = findMax(commits.map((commit) => commit.txid));
  const latest = commits.filter((commit) => commit.txid === txid);
  const first = latest[0];
  if (first === undefined || first.partitions === partitions) return commits;
  if (latest.length < first.partitions && guarantee === "transactional")
    throw halfCommittedError(name, first, partitions);
  const byPartition = Map.groupBy(
    latest.flatMap(({ before }) => before),
    ([key]) => choosePartition(decodeKey(key) as Values, partitions),
  );
  return Array.from({ length: partitions }, (_, partition) => {
    return { txid, partition, partitions, checksum: null, before: byPartition.get(partition) ?? [] };
  });
}

const notReplayedError = defineError({
  code: "SL-TRIDENT-REPLAY",
  meaning: {
    en: "A batch was replayed with different tuples, although its spout guarantees identical replays.",
    zh: "spout 保证原样重发批次，但重发的批次含有不同的 tuple。",
  },
  hint: {
    en: "use an opaque state, or correct the spout's emitBatch",
    zh: "改用 opaque 状态，或改正 spout 的 emitBatch",
  },
  exitCode: exitCodes.refused,
  describe: (name: string, txid: number) => ({
    what: {
      en: `transaction ${txid} was replayed with different tuples, but state "${name}" has already counted the original ones`,
      zh: `事务 ${txid} 重发时包含的 tuple 与之前不同，但状态“${name}”已统计了原来的 tuple`,
    },
    why: {
      en: "a transactional state requires a spout that replays each batch with the same tuples",
      zh: "事务型状态要求 spout 重发的批次包含完全相同的 tuple",
    },
  }),
});

function halfCommittedError<T>(name: string, { txid, partitions }: CommitRecord<T>, now: number): StormLabError {
  return tridentPartitionsError({
    what: {
      en: `state "${name}" has transaction ${txid} in only some of its ${partitions} partitions, and the partition count is now ${now}`,
      zh: `状态“${name}”的 ${partitions} 个分区中只有部分包含事务 ${txid}，而现在的分区数为 ${now}`,
    },
    why: {
      en: "only the original partitions record which keys have not been counted yet",
      zh: "只有原来的分区记录了哪些 key 尚未统计",
    },
    hint: {
      en: `run the topology once with ${pluralize(partitions, "task")} for this state before changing the number, or use an opaque state`,
      zh: `请先将该状态的 task 数量设为 ${partitions} 并运行一次 topology，再修改数量；或改用 opaque 状态`,
    },
  });
}
