/**
 * Notices students whose machines fall silent, and writes that into the class's book.
 * A machine asks every second while `lab start` runs. So silence means that it sleeps, is frozen, has left the network,
 * or that the student has closed the lab.
 */
import { SerialQueue } from "../../platform/base/index.ts";
import { FsError, pause, type Runtime } from "../../runtime/index.ts";
import type { ClassStore } from "./class-store.ts";
import type { Reply } from "./messages.ts";

const silentAfterMs = 60_000;
const pollIntervalMs = 5000;

export class Attendance {
  readonly #runtime: Runtime;
  readonly #store: ClassStore;
  /**
   * The monotonic time at which each student was last heard.
   * That clock stands still while the teacher's machine sleeps.
   */
  readonly #lastSeenMs = new Map<string, number>();
  /** The book takes one writer at a time. */
  readonly #writes = new SerialQueue();

  constructor(runtime: Runtime, store: ClassStore) {
    this.#runtime = runtime;
    this.#store = store;
  }

  /** Returns the reply of `answer`. The student counts as heard unless the question is refused. */
  track(id: string, answer: () => Promise<Reply>): Promise<Reply> {
    const { clock } = this.#runtime;
    return this.#writes.run(async () => {
      const reply = await answer();
      const student = this.#store.findStudent(id);
      if (student === null) this.#lastSeenMs.delete(id);
      if (student === null || reply.said === "refused") return reply;
      this.#lastSeenMs.set(id, clock.monotonicMs());
      if (student.silentSinceMs !== null) await this.#store.add(id, [{ v: 1, line: "heard", atMs: clock.nowMs() }]);
      return reply;
    });
  }

  /** Marks silent students until `signal` ends. */
  async watch(signal: AbortSignal): Promise<void> {
    const { clock, timers, log } = this.#runtime;
    const startMs = clock.monotonicMs();
    for (; !signal.aborted; await pause(timers, pollIntervalMs, signal))
      await this.#writes
        .run(() => this.#poll(startMs))
        .catch((error: unknown) => {
          if (!(error instanceof FsError)) throw error;
          log.error(`the class could not save which students are offline: ${error.message}`);
        });
  }

  async #poll(startMs: number): Promise<void> {
    const { clock } = this.#runtime;
    await this.#store.readNotes();
    for (const { id, hasLeft, silentSinceMs } of this.#store.students) {
      const forMs = Math.round(clock.monotonicMs() - (this.#lastSeenMs.get(id) ?? startMs));
      // A line for a student whom the teacher has removed would bring their file back.
      if (hasLeft || silentSinceMs !== null || forMs < silentAfterMs || this.#store.isRemoved(id)) continue;
      await this.#store.add(id, [{ v: 1, line: "silent", atMs: clock.nowMs() - forMs }]);
    }
  }
}
