/** Tracks the high and low watermarks of an outbox, and reports each transition into or out of congestion. */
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
