/** Keeps what a spout has emitted until it is acked, so that it can be emitted again. */

const bytesMax = 64 * 1024 * 1024;
/** An item's approximate size besides its text. */
const itemBytes = 100;

export class Unacked<T extends { readonly bytes: number }> {
  private readonly failed: T[] = [];
  private bytes = 0;

  /** True means that the spout should emit nothing new. */
  get isFull(): boolean {
    return this.bytes > bytesMax;
  }

  add(item: T): void {
    this.bytes += item.bytes + itemBytes;
  }

  ack(item: T): void {
    this.bytes -= item.bytes + itemBytes;
  }

  fail(item: T): void {
    this.failed.push(item);
  }

  /** Returns the next item to emit again, once for each fail. */
  next(): T | undefined {
    return this.failed.shift();
  }
}
