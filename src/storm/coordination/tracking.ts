/**
 * Tracks the progress of one batch in a CoordinatedBolt task. The batch is complete when every source task has reported
 * how many tuples it sent, and all of them have arrived. Source: CoordinatedBolt.TrackingInfo of Storm 2.8.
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
   * The number of emits whose target tasks are not known yet. It is briefly −1 during a direct emit, whose target is
   * reported before the emit is counted.
   */
  pendingEmits = 0;
  /** Called when the target tasks of all emits are known. */
  onEmitsResolved: (() => void) | null = null;
  /** Tuples that are acked when the batch is complete. Until then they keep the tree open. */
  readonly held: Tuple[] = [];

  /** If `waitsForId` is true, the batch also needs a tuple from the id stream. */
  constructor(waitsForId: boolean) {
    this.idReceived = !waitsForId;
  }

  countEmit(tasks: readonly number[]): void {
    for (let i = 0; i < tasks.length; i++) {
      const task = tasks[i] as number;
      this.emitted.set(task, (this.emitted.get(task) ?? 0) + 1);
    }
  }

  /** `sourceReports` is the number of reports to wait for. It is 0 for the first bolt, where each tuple is a batch. */
  isComplete(sourceReports: number): boolean {
    if (!this.idReceived) return false;
    return sourceReports === 0 || (this.reports === sourceReports && this.expected === this.received);
  }
}
