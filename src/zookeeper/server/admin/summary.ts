/** Summarizes durations for `mntr`: average, minimum, maximum, count and total. Source: AvgMinMaxCounter of 3.8. */

export class Summary {
  #min = Number.POSITIVE_INFINITY;
  max = 0;
  count = 0;
  sum = 0;
  /** The number of durations that the caller marked as slow. */
  slowCount = 0;

  add(value: number): void {
    this.count++;
    this.sum += value;
    if (value < this.#min) this.#min = value;
    if (value > this.max) this.max = value;
  }

  get min(): number {
    return this.count === 0 ? 0 : this.#min;
  }

  get average(): number {
    return this.count === 0 ? 0 : this.sum / this.count;
  }
}

/** Summarizes sizes in bytes. The values are −1 until the first sample. Source: BufferStats of 3.8. */
export class Sizes {
  last = -1;
  min = -1;
  max = -1;

  add(bytes: number): void {
    this.last = bytes;
    if (this.min < 0 || bytes < this.min) this.min = bytes;
    if (bytes > this.max) this.max = bytes;
  }
}
