/** Tracks how far a source is done, although its ranges are acked in any order. */

export class AckedRanges {
  /** Everything before this position is acked. */
  position: number;
  /** Acked ranges after it, by their beginnings. Each begins where another ends. */
  private readonly later = new Map<number, number>();

  constructor(position: number) {
    this.position = position;
  }

  add(from: number, to: number): void {
    this.later.set(from, to);
    for (let end = this.later.get(this.position); end !== undefined; end = this.later.get(this.position)) {
      this.later.delete(this.position);
      this.position = end;
    }
  }
}
