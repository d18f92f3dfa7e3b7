/**
 * Counts what a task of a CoordinatedBolt knows of one id. The id is complete when every source task has told how many
 * tuples it sent, and all of these have come. Source: CoordinatedBolt.TrackingInfo of Storm 2.8.
 */
import type { Tuple } from "../topology/index.ts";

export class Tracking {
  /** How many source tasks have reported. */
  reports = 0;
  expected = 0;
  received = 0;
  idReceived: boolean;
  failed = false;
  finishing = false;
  /** How many tuples this task has emitted to each task. */
  readonly emitted = new Map<number, number>();
  /**
   * Emits whose target tasks the worker has not told yet.
   * A direct emit is told before it is counted, which gives −1 for a moment.
   */
  pendingEmits = 0;
  /** Called when the worker has told all target tasks. */
  onEmitsResolved: (() => void) | null = null;
  /** Tuples that are acked when the id is complete. Until then they keep the tree open. */
  readonly held: Tuple[] = [];

  /** `waitsForId`: an id tuple must come, too. */
  constructor(waitsForId: boolean) {
    this.idReceived = !waitsForId;
  }

  countEmit(tasks: readonly number[]): void {
    for (let i = 0; i < tasks.length; i++) {
      const task = tasks[i] as number;
      this.emitted.set(task, (this.emitted.get(task) ?? 0) + 1);
    }
  }

  /** `sourceReports`: the number of reports to wait for. 0: this is the first bolt, and each tuple is all of its id. */
  isThrough(sourceReports: number): boolean {
    if (!this.idReceived) return false;
    return sourceReports === 0 || (this.reports === sourceReports && this.expected === this.received);
  }
}
