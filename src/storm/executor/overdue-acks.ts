/**
 * Tells a tuple that waits behind a slow bolt from one that was lost. Queues keep their order, so while tuples of the
 * same age or older are still being acked, a tuple is probably waiting. Once those are done, it times out as usual.
 *
 * Age is measured in periods: a spout task counts its ticks, of which there is one for each message timeout. The tasks
 * of a thread share this record, because all tuples of one task may wait behind those of another. This code is pure.
 */

/** An ack shows progress for this fraction of the message timeout. */
const progressShare = 1 / 2;

export class OverdueAcks {
  /** The time of the last ack, by the period in which its tuple was emitted. */
  readonly #lastAckMs = new Map<number, number>();

  /** Records the ack of a tuple whose period has ended. */
  add(period: number, nowMs: number): void {
    this.#lastAckMs.set(period, nowMs);
  }

  /** Returns the oldest period whose tuples are still being acked, or null. Forgets the periods that are done. */
  findOldestPeriod(nowMs: number, timeoutMs: number): number | null {
    let oldest: number | null = null;
    for (const [period, ackMs] of this.#lastAckMs) {
      if (nowMs - ackMs > timeoutMs * progressShare) this.#lastAckMs.delete(period);
      else oldest = Math.min(period, oldest ?? period);
    }
    return oldest;
  }
}
