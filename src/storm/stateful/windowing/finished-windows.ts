/**
 * Finishes event-time windows in this order: their results are processed, the bolt's state is committed, the progress
 * is stored, and only then are their tuples acked. After a crash, a window is therefore either known to be finished, or
 * all of its tuples are replayed.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Anchors, OutputCollector, SystemContext, Tuple } from "../../topology/index.ts";
import type { ProgressStore, WindowProgress } from "./window-progress.ts";

/** The windows that closed together. */
interface Step {
  /** The tuples that later windows don't need. */
  readonly tuples: Tuple[];
  pendingResults: number;
  /** The number of windows that the bolt had been given by the end of the step. */
  processed: number;
  progress: WindowProgress | null;
}

export interface FinishOptions {
  readonly context: SystemContext;
  readonly collector: Pick<OutputCollector, "ack" | "fail">;
  readonly store: ProgressStore;
  /** True if the spouts replay every tuple that fails, also after a restart. */
  readonly sourcesResume: boolean;
  /** Returns the number of windows whose changes to the state can no longer be rolled back. */
  readonly countCommitted: () => number;
}

export class FinishedWindows {
  /** The progress of the last finished step. */
  stored: WindowProgress | null = null;
  readonly #options: FinishOptions;
  #current = createStep();
  #closed: Step[] = [];
  #processed = 0;
  #isStoring = false;
  /** The tuples that were failed because one of their results could not be delivered. */
  readonly #failed = new WeakSet<Tuple>();

  constructor(options: FinishOptions) {
    this.#options = options;
  }

  get isEmpty(): boolean {
    return this.#closed.length === 0 && this.#current.tuples.length === 0;
  }

  get tuples(): Tuple[] {
    return [...this.#closed, this.#current].flatMap(({ tuples }) => tuples);
  }

  /** The number of tuples that wait for the next checkpoint. */
  get uncommitted(): number {
    const committed = this.#options.countCommitted();
    return this.#closed.reduce((sum, { processed, tuples }) => sum + (processed > committed ? tuples.length : 0), 0);
  }

  release(tuple: Tuple): void {
    this.#current.tuples.push(tuple);
  }

  /** If a spout of the user's own has to decide about a result that keeps failing, the anchors are failed. */
  sendResult<T>(anchors: Anchors, emit: () => T): T {
    const { context, collector, sourcesResume } = this.#options;
    if (context.windowFlow === null) return emit();
    const step = this.#current;
    step.pendingResults++;
    return context.windowFlow.sendResult(emit, !sourcesResume, (isComplete) => {
      for (const anchor of isComplete ? [] : [anchors].flat()) {
        if (!this.#failed.has(anchor)) collector.fail(anchor);
        this.#failed.add(anchor);
      }
      if (--step.pendingResults === 0) void this.finish();
    });
  }

  /** Call it between two windows. */
  closeStep(processed: number, getProgress: () => WindowProgress): void {
    const step = this.#current;
    if (processed === this.#processed && step.tuples.length === 0) return;
    this.#processed = processed;
    step.processed = processed;
    step.progress = getProgress();
    this.#closed.push(step);
    this.#current = createStep();
    void this.finish();
  }

  /** Drops the steps that a rollback undoes. Returns their tuples, and the progress before them. */
  rollBack(): { tuples: Tuple[]; progress: WindowProgress | null } {
    const committed = this.#options.countCommitted();
    const undone = [...this.#closed.filter(({ processed }) => processed > committed), this.#current];
    this.#closed = this.#closed.filter((step) => !undone.includes(step));
    this.#current = createStep();
    return { tuples: undone.flatMap(({ tuples }) => tuples), progress: this.#closed.at(-1)?.progress ?? this.stored };
  }

  /** Finishes the steps that are ready. It never rejects, and the next call retries after a failure. */
  async finish(): Promise<void> {
    if (this.#isStoring) return;
    const { context, collector, store, sourcesResume, countCommitted } = this.#options;
    const waiting = this.#closed.findIndex((step) => step.pendingResults > 0 || step.processed > countCommitted());
    const count = waiting === -1 ? this.#closed.length : waiting;
    const progress = this.#closed[count - 1]?.progress;
    if (progress == null) return;
    this.#isStoring = true;
    try {
      await store.store(progress);
    } catch (error) {
      context.runtime.log.warn(`Could not store the progress of the windows yet: ${getErrorMessage(error)}`);
      // Other spouts need no ZooKeeper, so their topology keeps running without it.
      if (sourcesResume) return;
    } finally {
      this.#isStoring = false;
    }
    this.stored = progress;
    for (const { tuples } of this.#closed.splice(0, count))
      for (const tuple of tuples) if (!this.#failed.has(tuple)) collector.ack(tuple);
    await this.finish();
  }
}

function createStep(): Step {
  return { tuples: [], pendingResults: 0, processed: 0, progress: null };
}
