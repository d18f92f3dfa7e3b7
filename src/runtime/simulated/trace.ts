/**
 * Records events as a rolling hash, which must match between runs of the same seed, and optionally as readable lines.
 */

import { foldNumber } from "../random.ts";

export class Trace {
  /** The number of entries recorded so far. */
  count = 0;
  readonly #timeline: ((line: string) => void) | undefined;
  #low = 0x811c9dc5;
  #high = 0x2545f491;

  constructor(timeline: ((line: string) => void) | undefined) {
    this.#timeline = timeline;
  }

  /** Whether the timeline is enabled. Callers format a line only if it is. */
  get readable(): boolean {
    return this.#timeline !== undefined;
  }

  record(timeUs: number, who: number, what: number, detail = 0): void {
    this.count++;
    this.#low = foldNumber(foldNumber(this.#low, timeUs * 1000), detail);
    this.#high = foldNumber(foldNumber(this.#high, who), what);
  }

  printLine(timeUs: number, who: string, text: string): void {
    this.#timeline?.(`${(timeUs / 1000).toFixed(3).padStart(14)} ms  ${who.padEnd(16)} ${text}`);
  }

  /** The hash of all entries, as 16 hexadecimal digits. */
  get hash(): string {
    return toHex(this.#low) + toHex(this.#high);
  }
}

/** The kinds of trace entries. */
export const traced = {
  turn: 1,
  start: 2,
  exit: 3,
  segment: 4,
  reset: 5,
  frame: 6,
  file: 7,
  log: 8,
  fault: 9,
  random: 10,
} as const;

/** A cheap fingerprint of the first and last 64 bytes and the length. */
export function hashBytes(bytes: Uint8Array): number {
  const length = bytes.length;
  let hash = 0x811c9dc5 ^ length;
  const head = Math.min(length, 64);
  for (let i = 0; i < head; i++) hash = Math.imul(hash ^ bytes[i]!, 0x01000193);
  for (let i = Math.max(head, length - 64); i < length; i++) hash = Math.imul(hash ^ bytes[i]!, 0x01000193);
  return hash | 0;
}

function toHex(value: number): string {
  return (value >>> 0).toString(16).padStart(8, "0");
}
