/** Keeps the records that a spout has read ahead, while it emits only the partitions that a window waits for. */
import type { SourceFlow } from "../storm/topology/index.ts";

/** Returns true for the partitions that the spout may emit now. */
export type PartitionFilter = (partitionId: string) => boolean;

const all: PartitionFilter = () => true;

/** Returns null if the spout may emit nothing new. `isFull` is true if it has reached a limit of its own. */
export function findPartitionFilter(flow: SourceFlow | null, isFull: boolean): PartitionFilter | null {
  if (flow === null) return isFull ? null : all;
  return isFull || flow.isAtLimit ? (partitionId) => flow.isAwaited(partitionId) : all;
}

export class SetAside<T> {
  /** Not a `#` member, because each task gets a copy of its spout. */
  private readonly queues = new Map<string, { readonly items: T[]; next: number }>();

  get isEmpty(): boolean {
    return this.queues.size === 0;
  }

  has(partitionId: string): boolean {
    return this.queues.has(partitionId);
  }

  add(partitionId: string, item: T): void {
    const queue = this.queues.get(partitionId);
    if (queue === undefined) this.queues.set(partitionId, { items: [item], next: 0 });
    else queue.items.push(item);
  }

  /** Returns the oldest record of a partition that passes the filter. */
  take(filter: PartitionFilter): T | undefined {
    if (this.isEmpty) return undefined;
    for (const [partitionId, queue] of this.queues) {
      if (!filter(partitionId)) continue;
      if (queue.next + 1 === queue.items.length) this.queues.delete(partitionId);
      return queue.items[queue.next++];
    }
    return undefined;
  }
}
