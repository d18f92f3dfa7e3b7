/** Tracks a source's progress when its ranges are acked out of order (docs/design/connectors.md). */
import type { SavedContent } from "../storm/topology/index.ts";

/** Bytes of a file, or offsets of a partition. `to` is not included. */
type Range = readonly [from: number, to: number];

/** Everything before `position` is acked, except for the gaps. */
export interface AckedPosition {
  readonly position: number;
  /** The unacked ranges, in ascending order. Default: none. */
  readonly gaps?: readonly Range[];
}

/** The maximum number of stored gaps. They take about 25 kB in ZooKeeper. */
const gapsMax = 1000;

export class AckedRanges {
  /** Everything before this position is acked. */
  position: number;
  /** The acked ranges after `position`, indexed by start and by end. Adjacent ranges are merged. */
  private readonly ends = new Map<number, number>();
  private readonly beginnings = new Map<number, number>();
  /** The ranges that an earlier run acked and this run has not reached yet, in descending order. */
  private readonly earlier: Range[];

  constructor(start: AckedPosition) {
    const { position, gaps = [] } = start;
    this.position = findFirstUnacked(start);
    this.earlier = gaps.map(([, to], index): Range => [to, gaps[index + 1]?.[0] ?? position]).reverse();
  }

  add(from: number, to: number): void {
    const end = this.ends.get(to) ?? to;
    if (end !== to) {
      this.ends.delete(to);
      this.beginnings.delete(end);
    }
    if (from === this.position) {
      this.position = end;
      return;
    }
    const beginning = this.beginnings.get(from) ?? from;
    this.beginnings.delete(from);
    this.ends.set(beginning, end);
    this.beginnings.set(end, beginning);
  }

  /**
   * Returns true if an earlier run acked the range. The caller should then pass it to `add` instead of emitting it.
   * Ranges must be queried in ascending order.
   */
  wasAcked(from: number, to: number): boolean {
    for (let next = this.earlier.at(-1); next !== undefined; next = this.earlier.at(-1)) {
      if (next[1] >= to) return next[0] <= from;
      this.earlier.pop();
    }
    return false;
  }

  /** Returns the parts of this range that no run has acked, in ascending order. */
  listUnacked(from: number, to: number): Range[] {
    const { position, gaps } = this.findGaps();
    return [...gaps, [position, to] as const]
      .map(([beginning, end]): Range => [Math.max(beginning, from), Math.min(end, to)])
      .filter(([beginning, end]) => beginning < end);
  }

  /** Returns the position to store for a later run, truncated to at most `gapsMax` gaps. */
  toStored(): AckedPosition {
    const { position, gaps } = this.findGaps();
    if (gaps.length === 0) return { position };
    return { position: gaps[gapsMax]?.[0] ?? position, gaps: gaps.slice(0, gapsMax) };
  }

  /**
   * Returns why a savepoint is impossible, or null if `toStored` is complete. `firstUnacked` describes the record at
   * `position`.
   */
  findRefusal(firstUnacked: string): SavedContent | null {
    if (this.findGaps().gaps.length <= gapsMax) return null;
    const why = {
      en: `more than ${gapsMax} records have failed and are waiting to be replayed; the first is ${firstUnacked}`,
      zh: `超过 ${gapsMax} 条记录失败后在等待重发；第一条是 ${firstUnacked}`,
    };
    return { kind: "refused", why };
  }

  private findGaps(): Required<AckedPosition> {
    const gaps: Range[] = [];
    let { position } = this;
    for (const [from, to] of [...this.ends, ...this.earlier].sort(([a], [b]) => a - b)) {
      if (from > position) gaps.push([position, from]);
      position = Math.max(position, to);
    }
    return { position, gaps };
  }
}

/** Returns the position at which reading resumes. */
export function findFirstUnacked({ position, gaps }: AckedPosition): number {
  return gaps?.[0]?.[0] ?? position;
}
