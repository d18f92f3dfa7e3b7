/**
 * Follows the event time of a stream so that one wrong timestamp cannot move it. A timestamp far ahead of the stream's
 * time counts only if the next one is ahead as well. Equal timestamps don't confirm each other, because one bad record
 * may be split into many tuples. This code is pure.
 */

/** How far ahead a timestamp may be without a confirmation, in addition to the allowed lateness. */
const outlierMsMin = 60_000;

export function computeOutlierMs(latenessMs: number): number {
  return outlierMsMin + latenessMs;
}

/** Both times are -Infinity until they are known. */
export interface StreamTimes {
  /** The time that the stream has certainly reached. */
  readonly confirmedMs: number;
  /** The last timestamp if it still needs a confirmation, else `confirmedMs`. */
  readonly claimedMs: number;
}

export class StreamTime implements StreamTimes {
  confirmedMs = Number.NEGATIVE_INFINITY;
  claimedMs = Number.NEGATIVE_INFINITY;
  readonly #outlierMs: number;

  constructor(outlierMs: number) {
    this.#outlierMs = outlierMs;
  }

  add(atMs: number): void {
    if (atMs === this.claimedMs) return;
    const earlierMs = Math.min(atMs, this.claimedMs);
    const laterMs = Math.max(atMs, this.claimedMs);
    if (earlierMs > this.confirmedMs) this.confirmedMs = earlierMs;
    if (laterMs - this.confirmedMs <= this.#outlierMs) this.confirmedMs = laterMs;
    this.claimedMs = Math.max(atMs, this.confirmedMs);
  }

  /** Sets the time without asking for a confirmation. */
  reset(atMs: number): void {
    this.confirmedMs = atMs;
    this.claimedMs = atMs;
  }
}

/**
 * Returns the time of each of the streams that feed one watermark. Streams confirm each other, so a claim is ignored
 * only if it is far ahead of all the others.
 */
export function listTrustedTimes(streams: readonly StreamTimes[], outlierMs: number): number[] {
  const [, secondMs = Number.NEGATIVE_INFINITY] = streams.map(({ claimedMs }) => claimedMs).sort((a, b) => b - a);
  return streams.map(({ claimedMs, confirmedMs }) => (claimedMs - secondMs > outlierMs ? confirmedMs : claimedMs));
}
