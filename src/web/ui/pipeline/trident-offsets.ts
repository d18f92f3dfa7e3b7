/** Reads a Trident stream's committed Kafka offsets from ZooKeeper. */
import { type BatchRanges, formatPartition, type Partition } from "../../../connectors/index.ts";
import type { TransactionalZnodes } from "../../../storm/cluster-state/index.ts";

export type OffsetStore = Pick<TransactionalZnodes, "get" | "list">;

/** The relevant fields of the coordinator's znode. `currtx` is the next batch to commit. */
interface StoredProgress {
  readonly currtx: number;
  readonly metadata: Readonly<Record<number, Readonly<Record<string, BatchRanges>>>>;
}

/** Reads the offsets of a TypeScript stream. `path` is the znode of its Trident coordinator. */
export async function readTridentOffsets(
  store: OffsetStore,
  path: string,
  stream: string,
): Promise<Map<string, number>> {
  const text = await store.get(path);
  if (!text) return new Map();
  const { currtx, metadata } = JSON.parse(text) as StoredProgress;
  return new Map(metadata[currtx - 1]?.[stream]?.map((range) => [formatPartition(range), range.to]));
}

/**
 * Reads the offsets of a Java stream. Source of the znode layout: OpaquePartitionedTridentSpoutExecutor and
 * KafkaTridentSpoutBatchMetadata of Storm 2.8.
 */
export async function readJavaOffsets(
  store: OffsetStore,
  stream: string,
  partitions: readonly Partition[],
): Promise<Map<string, number>> {
  const offsets = new Map<string, number>();
  for (const each of partitions) {
    const offset = await readJavaOffset(store, stream, `${stream}/user/${each.topic}@${each.partition}`);
    if (offset !== null) offsets.set(formatPartition(each), offset);
  }
  return offsets;
}

const attemptsMax = 5;

async function readJavaOffset(store: OffsetStore, stream: string, folder: string): Promise<number | null> {
  // Retry, because a concurrent commit deletes the previous batch's znode.
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const txids = (await store.list(folder)).map(Number).sort((a, b) => a - b);
    const current = Number(await store.get(`${stream}/coordinator/currtx`));
    const committed = txids.findLast((txid) => txid < current);
    if (committed === undefined) return null;
    const text = await store.get(`${folder}/${committed}`);
    if (text === null) continue;
    const batch = JSON.parse(text) as { readonly lastOffset: number } | null;
    return batch && batch.lastOffset + 1;
  }
  throw new Error(`the nodes below ${folder} change too fast`);
}
