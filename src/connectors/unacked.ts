/** Keeps what a spout has emitted until it is acked, so that it can be emitted again. */
import type { InFlightLimit } from "./in-flight-limit.ts";

const bytesMax = 64 * 1024 * 1024;
/** An item's approximate size besides its text. */
const itemBytes = 100;

interface Item {
  readonly bytes: number;
  /** The time of the last emit. `Unacked` sets it to distinguish a timeout from a bolt's `fail`. */
  emittedMs: number;
}

export class Unacked<T extends Item> {
  private readonly failed: T[] = [];
  private readonly limit: InFlightLimit | null;
  private bytes = 0;

  /** If `limit` is null, only memory use limits the items in flight. */
  constructor(limit: InFlightLimit | null) {
    this.limit = limit;
  }

  /** True means that the spout should emit nothing new. */
  get isFull(): boolean {
    return this.bytes > bytesMax || this.failed.length > 0 || this.limit?.hasRoom() === false;
  }

  add(item: T): void {
    this.bytes += item.bytes + itemBytes;
    item.emittedMs = this.limit?.onEmit() ?? 0;
  }

  ack(item: T): void {
    this.bytes -= item.bytes + itemBytes;
    this.limit?.onAck();
  }

  /** Marks an item as failed. It does not count as in flight until its `retry`, so it does not block other items. */
  fail(item: T): void {
    this.limit?.onFail(item.emittedMs);
  }

  retry(item: T): void {
    this.failed.push(item);
  }

  /** Returns the next item to emit again, once for each `retry`, if there is room for it. */
  next(): T | undefined {
    const item = this.failed[0];
    if (item === undefined || this.limit?.hasRoom() === false) return undefined;
    item.emittedMs = this.limit?.onEmit() ?? 0;
    return this.failed.shift();
  }
}
