/**
 * Records which students' computers have lost contact. A computer polls every few seconds while a lab is open, so
 * silence means that it is asleep, frozen or offline, or that the student has closed the lab.
 */
import type { Runtime } from "../../runtime/index.ts";
import type { ClassStore } from "./class-store.ts";
import type { Student } from "./student.ts";

const silentAfterMs = 60_000;

export class Attendance {
  readonly #runtime: Runtime;
  readonly #store: ClassStore;
  /** The monotonic time of each student's last request. That clock stops while the teacher's computer sleeps. */
  #lastSeenMs = new Map<string, number>();

  constructor(runtime: Runtime, store: ClassStore) {
    this.#runtime = runtime;
    this.#store = store;
  }

  async markHeard({ id, silentSinceMs }: Student): Promise<void> {
    const { clock } = this.#runtime;
    this.#lastSeenMs.set(id, clock.monotonicMs());
    if (silentSinceMs !== null) await this.#store.add(id, [{ line: "reconnected", atMs: clock.nowMs() }]);
  }

  async markSilent(): Promise<void> {
    const { clock } = this.#runtime;
    const present = this.#store.students.filter(({ hasLeft, silentSinceMs }) => !hasLeft && silentSinceMs === null);
    this.#lastSeenMs = new Map(present.map(({ id }) => [id, this.#lastSeenMs.get(id) ?? clock.monotonicMs()]));
    for (const [id, seenMs] of this.#lastSeenMs) {
      const forMs = Math.round(clock.monotonicMs() - seenMs);
      if (forMs >= silentAfterMs) await this.#store.add(id, [{ line: "silent", atMs: clock.nowMs() - forMs }]);
    }
  }
}
