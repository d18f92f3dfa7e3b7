/**
 * Defines the storage layout of a changelog. The key `PREFIX/head` holds the range of records, and `PREFIX/0`,
 * `PREFIX/1` and so on are the records. A later record wins over an earlier one. A reader needs no scan, and holds only
 * a few records at a time.
 */
import { defineError, exitCodes } from "../../../platform/base/index.ts";
import { pause, type Timers } from "../../../runtime/index.ts";
import type { StateStore } from "../state-store.ts";
import { type ParsedRecord, parseRecord } from "./record.ts";

/** The maximum number of records per read. Fewer are read if they are large. */
const readRecordsMax = 64;
const readCharactersMax = 1024 * 1024;

/** The record numbers that delimit the parts of a log. The fields are in ascending order. */
export interface Head {
  /** The oldest record that is not removed yet. */
  readonly oldest: number;
  /** The oldest record that a reader needs. */
  readonly first: number;
  /** The first record of the current round of compaction. */
  readonly round: number;
  /** The first record of the open transaction, which a replay or a rollback may still replace. */
  readonly open: number;
  /** The number that the next record gets. */
  readonly end: number;
  /** The id of the open transaction, or null if there is none. */
  readonly txid: number | null;
}

export const emptyHead: Head = { oldest: 0, first: 0, round: 0, open: 0, end: 0, txid: null };

export interface LogPlace {
  readonly store: StateStore;
  /** The prefix of the log's keys, without the trailing slash. */
  readonly prefix: string;
  /** If set, a long read periodically yields to the event loop. */
  readonly timers?: Timers;
  /** The number of small writes after which compaction begins at the latest. Default: unlimited. */
  readonly roundRecordsMax?: number;
}

export function toHeadKey(prefix: string): string {
  return `${prefix}/head`;
}

/** Returns the head of each log; null where nothing was written. */
export async function readHeads(store: StateStore, prefixes: readonly string[]): Promise<readonly (Head | null)[]> {
  const texts = await store.get(prefixes.map(toHeadKey));
  return texts.map((text) => (text === undefined ? null : (JSON.parse(text) as Head)));
}

/** Visits the records that a reader needs, the oldest first. Throws SL-STATEFUL-CHANGELOG and SL-DATABASE-… errors. */
export async function readRecords<V>(
  { store, prefix, timers }: LogPlace,
  head: Head,
  visit: (record: ParsedRecord<V>, number: number) => void,
): Promise<void> {
  let count = 1;
  for (let next = head.first; next < head.end;) {
    const keys = listRecordKeys(prefix, next, Math.min(head.end, next + count));
    let characters = 0;
    for (const [index, text] of (await store.get(keys)).entries()) {
      if (text === undefined) throw missingRecordError(keys[index] as string);
      characters += text.length;
      visit(parseRecord<V>(text), next++);
    }
    const isLong = characters > readCharactersMax;
    count = isLong ? Math.ceil(count / 2) : Math.min(readRecordsMax, 2 * count);
    if (isLong && timers !== undefined) await pause(timers, 0);
  }
}

export function listRecordKeys(prefix: string, from: number, to: number): string[] {
  return Array.from({ length: Math.max(0, to - from) }, (_, index) => `${prefix}/${from + index}`);
}

const missingRecordError = defineError({
  code: "SL-STATEFUL-CHANGELOG",
  meaning: {
    en: "A changelog record is missing from the database, so the state cannot be loaded.",
    zh: "数据库中缺少一条 changelog 记录，因此无法加载状态。",
  },
  hint: {
    en: "Restore a backup of the database, or give the state a new name to start from scratch.",
    zh: "请从备份恢复数据库，或为状态改用新名称以从头开始。",
  },
  exitCode: exitCodes.refused,
  describe: (key: string) => ({
    what: { en: `record ${key} is missing from the state changelog`, zh: `状态的 changelog 缺少记录 ${key}` },
    why: {
      en: "another program deleted it from the database, or a newer worker has taken over the state",
      zh: "该记录已被其他程序从数据库中删除，或状态已被新的 worker 接管",
    },
    hint: {
      en: "if the error recurs, restore a backup of the database, or give the state a new name",
      zh: "如果错误再次出现，请从备份恢复数据库，或为状态改用新名称",
    },
  }),
});
