/**
 * The changelogs of a Trident state: one for each task. Changing the number of tasks starts a new layout, and each new
 * task imports its keys from the previous layout's logs. The keys of a state `NAME` are:
 * - `NAME/changelog/layout`: the number of the current layout.
 *   Every write is conditional on it, so an earlier layout never changes.
 * - `NAME/changelog/L/partitions`: the number of tasks of layout L, until that layout is removed.
 * - `NAME/changelog/L/I/…`: the epoch, the head and the records of task I.
 * - `NAME/changelog/L/I/divided`: the earlier number of tasks, if an import has divided the keys by their hashes.
 *
 * An import is complete when its log has an open transaction. No batch is committed before all tasks have opened, so a
 * layout with an incomplete import has no new data, and the next import skips it.
 */
import { findMax, type StormLabError } from "../../platform/base/index.ts";
import type { Timers } from "../../runtime/index.ts";
import {
  Changelog,
  Changes,
  fencedError,
  fenceStore,
  type Head,
  listRecordKeys,
  readHeads,
  readRecords,
  type StateStore,
  skipKey,
  toHeadKey,
  unpackKey,
  ValueTable,
} from "../../storm/stateful/index.ts";
import type { Values } from "../../storm/topology/index.ts";
import { tridentPartitionsError } from "./errors.ts";
import { choosePartition, fromTableKey } from "./state-key.ts";

/** The number of keys imported, or records removed, in one write. */
const importKeysMax = 65_536;
const removalsMax = 1000;
/** The maximum number of attempts when several tasks race to create a layout. */
const attemptsMax = 10;

export interface PartitionOptions {
  readonly store: StateStore;
  readonly name: string;
  /** The index of the task, and the number of tasks. */
  readonly partition: number;
  readonly partitions: number;
  /** The hash seed of the `KeyTable`. */
  readonly seed: number;
  readonly timers?: Timers;
}

export interface Partition<T> {
  readonly table: ValueTable<T>;
  readonly log: Changelog<T>;
  /** The changes of the last batch, which the table does not have yet. */
  readonly open: Changes<T>;
  /** Throws SL-TRIDENT-PARTITIONS for a key that belongs to another task. Absent if keys were never redistributed. */
  readonly checkKey?: (key: Values) => void;
}

interface Layout {
  /** The prefix of the layout's database keys. */
  readonly prefix: string;
  /** The head of each task's log. */
  readonly heads: readonly (Head | null)[];
}

/** Makes this task the only writer of its partition, and loads it. */
export async function openPartition<T>(options: PartitionOptions): Promise<Partition<T>> {
  const { name, partition, partitions, seed } = options;
  const number = await enterLayout(options);
  const prefix = `${toLayoutPrefix(name, number)}/${partition}`;
  const expected = new Map([[toLayoutKey(name), String(number)]]);
  const store = await fenceStore(options.store, { name, epochKey: `${prefix}/epoch`, expected });
  const table = new ValueTable<T>(seed);
  const own = { table, log: new Changelog({ ...options, store, prefix }, table), open: new Changes<T>() };
  await own.log.load(own.open);
  const earlier = await readEarlierLayouts(store, name, number);
  const [oldest] = earlier;
  if (oldest !== undefined) {
    if (own.log.txid === null) {
      const source = earlier.findLast(isComplete) ?? oldest;
      await store.write(new Map([[toDividedKey(prefix), await findDivided(options, source)]]));
      await importKeys(options, source, own);
    }
    const current = await readLayout(store, name, number);
    if (current !== null && isComplete(current)) for (const layout of earlier) await removeLayout(store, layout);
  }
  const [divided] = await store.get([toDividedKey(prefix)]);
  if (divided === undefined) return own;
  // If a single task had all keys, the import could not verify the partitioning, so check each key when it is written.
  const checkKey = (key: Values): void => {
    if (choosePartition(key, partitions) !== partition) throw notGroupedError(name, Number(divided), partitions);
  };
  return { ...own, checkKey };
}

/** Returns the earlier number of tasks if this or an earlier import redistributes the keys, and otherwise undefined. */
async function findDivided({ store, partition, partitions }: PartitionOptions, { prefix, heads }: Layout) {
  if (partitions === 1 || heads.every((head) => (head?.end ?? 0) === 0)) return undefined;
  if (heads.length !== partitions) return String(heads.length);
  const [divided] = await store.get([toDividedKey(`${prefix}/${partition}`)]);
  return divided;
}

/** Returns the number of the current layout, first creating a new layout if the number of tasks has changed. */
async function enterLayout({ store, name, partitions }: PartitionOptions): Promise<number> {
  const layoutKey = toLayoutKey(name);
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const [text] = await store.get([layoutKey]);
    const number = Number(text ?? 0);
    if ((await readLayout(store, name, number))?.heads.length === partitions) return number;
    const begun = new Map([
      [layoutKey, String(number + 1)],
      [`${toLayoutPrefix(name, number + 1)}/partitions`, String(partitions)],
    ]);
    if (await store.writeIf(new Map([[layoutKey, text]]), begun)) return number + 1;
  }
  throw fencedError(name);
}

async function readLayout(store: StateStore, name: string, number: number): Promise<Layout | null> {
  const prefix = toLayoutPrefix(name, number);
  const [partitions] = await store.get([`${prefix}/partitions`]);
  if (partitions === undefined) return null;
  const logs = Array.from({ length: Number(partitions) }, (_, partition) => `${prefix}/${partition}`);
  return { prefix, heads: await readHeads(store, logs) };
}

/** Returns the layouts before this one that are not removed yet, the oldest first. */
async function readEarlierLayouts(store: StateStore, name: string, current: number): Promise<readonly Layout[]> {
  const layouts: Layout[] = [];
  for (let number = current - 1; number > 0; number--) {
    const layout = await readLayout(store, name, number);
    if (layout === null) break;
    layouts.unshift(layout);
  }
  return layouts;
}

function isComplete({ heads }: Layout): boolean {
  return heads.every((head) => head !== null && head.txid !== null);
}

/**
 * Imports this task's keys from an earlier layout. The last batch stays open, because only some of the old tasks may
 * have committed it, so its replay starts from the previous values. Repeating an interrupted import writes the same
 * values.
 */
async function importKeys<T>(options: PartitionOptions, source: Layout, own: Partition<T>): Promise<void> {
  const { table, log, open } = own;
  const txid = findMax(
    source.heads.map((head) => head?.txid ?? 0),
    0,
  );
  const openValues = await readOwnKeys(options, source, txid, table);
  let part: { numbers: number[]; values: T[] } = { numbers: [], values: [] };
  // An empty write triggers any pending compaction now, because compaction renumbers the table's keys.
  await log.write(null, { size: 0, ...part });
  log.settle();
  for (let number = 0; number < table.keys.size; number++) {
    const value = table.at(number);
    if (value !== undefined) {
      part.numbers.push(number);
      part.values.push(value);
    }
    if (part.numbers.length < importKeysMax && number + 1 < table.keys.size) continue;
    await log.write(null, { size: part.numbers.length, ...part });
    log.settle();
    part = { numbers: [], values: [] };
  }
  open.clear();
  for (const [key, value] of openValues) open.set(table.keys.add(key), value);
  await log.write(txid, open);
}

/** Puts this task's final values into the table, and returns its changes of the transaction `txid`. */
async function readOwnKeys<T>(options: PartitionOptions, source: Layout, txid: number, table: ValueTable<T>) {
  const { name, partition, partitions } = options;
  const before = source.heads.length;
  const openValues = new Map<string | number, T | undefined>();
  for (const [index, head] of source.heads.entries()) {
    if (head === null || (before === partitions && index !== partition)) continue;
    await readRecords<T>(
      { ...options, prefix: `${source.prefix}/${index}` },
      head,
      ({ packedKeys, values }, record) => {
        const isOpen = head.txid === txid && record >= head.open;
        for (let i = 0, from = 0; from < packedKeys.length; i++, from = skipKey(packedKeys, from)) {
          const tableKey = unpackKey(packedKeys, from);
          if (before !== partitions) {
            const key = fromTableKey(tableKey);
            if (choosePartition(key, before) !== index) throw notGroupedError(name, before, partitions);
            if (choosePartition(key, partitions) !== partition) continue;
          }
          if (isOpen) openValues.set(tableKey, values[i]);
          else table.set(table.keys.add(tableKey), values[i]);
        }
      },
    );
  }
  return openValues;
}

/** Removes a layout: records first, then heads, then the task count, so that an interrupted removal can resume. */
async function removeLayout(store: StateStore, { prefix, heads }: Layout): Promise<void> {
  const remove = (keys: readonly string[]) => store.write(new Map(keys.map((key) => [key, undefined])));
  for (const [partition, head] of heads.entries()) {
    const log = `${prefix}/${partition}`;
    const end = head?.end ?? 0;
    for (let from = head?.oldest ?? 0; from < end; from += removalsMax)
      await remove(listRecordKeys(log, from, Math.min(end, from + removalsMax)));
    await remove([toHeadKey(log), `${log}/epoch`, toDividedKey(log)]);
  }
  await remove([`${prefix}/partitions`]);
}

function toLayoutKey(name: string): string {
  return `${name}/changelog/layout`;
}

function toDividedKey(logPrefix: string): string {
  return `${logPrefix}/divided`;
}

function toLayoutPrefix(name: string, number: number): string {
  return `${name}/changelog/${number}`;
}

function notGroupedError(name: string, before: number, now: number): StormLabError {
  const tasks = before === 1 ? "1 task" : `${before} tasks`;
  return tridentPartitionsError({
    what: {
      en: `state "${name}" was written by ${tasks} and cannot be redistributed across ${now}`,
      zh: `状态“${name}”由 ${before} 个 task 写入，无法重新分配给 ${now} 个 task`,
    },
    why: {
      en: "the stream was not partitioned by the state's keys, so several tasks may hold the same key",
      zh: "该 stream 未按状态的 key 分区，因此同一个 key 可能存在于多个 task 中",
    },
    hint: {
      en: `go back to ${tasks} for this state; no data has been lost`,
      zh: `请重新用 ${before} 个 task 运行这个状态；数据没有丢失`,
    },
  });
}
