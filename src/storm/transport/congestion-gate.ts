/**
 * A gate has the two marks of an outbox. It reports once that the outbox is congested, and once that it no longer is.
 */
import type { WaterMarks } from "./transport.ts";

export class CongestionGate {
  readonly #marks: WaterMarks;
  readonly #onChange: (congested: boolean) => void;
  #congested = false;

  constructor(marks: WaterMarks, onChange: (congested: boolean) => void) {
    this.#marks = marks;
    this.#onChange = onChange;
  }

  get congested(): boolean {
    return this.#congested;
  }

  /** Call it whenever `waitingBytes` has changed. */
  update(waitingBytes: number): void {
    if (this.#congested ? waitingBytes > this.#marks.lowMarkBytes : waitingBytes <= this.#marks.highMarkBytes) return;
    this.#congested = !this.#congested;
    this.#onChange(this.#congested);
  }
}
