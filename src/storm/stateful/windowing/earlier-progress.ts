/** Compares the tuples and windows of a restarted task with what it had finished before. This code is pure. */
import type { Origin } from "../../topology/index.ts";
import type { WindowProgress } from "./window-progress.ts";
import type { WindowShape } from "./windows.ts";

export class EarlierProgress {
  progress: WindowProgress | null;
  readonly #shape: WindowShape;
  /** By partition: the position up to which a tuple that arrives now is a replay. */
  readonly #positions: Map<string, number>;

  constructor(progress: WindowProgress | null, shape: WindowShape) {
    this.progress = progress;
    this.#shape = shape;
    this.#positions = new Map(progress?.positions);
  }

  /** Call it when a source has restarted. It replays the tuples since the position that it has stored. */
  addPositions(positions: ReadonlyMap<string, number>): void {
    for (const [id, position] of positions) this.#positions.set(id, Math.max(position, this.#positions.get(id) ?? 0));
  }

  /** Returns true if the tuple is known to have arrived before. */
  isReplay([, , partition, position]: Origin): boolean {
    return position !== null && position <= (this.#positions.get(partition) ?? -1);
  }

  /** Returns true if the tuple is new, and would have been late without the restart. */
  isLate(origin: Origin, atMs: number): boolean {
    return atMs < (this.progress?.markMs ?? Number.NEGATIVE_INFINITY) && origin[3] !== null && !this.isReplay(origin);
  }

  /** Returns true if only finished windows contain this time. A count may end between tuples of the same time. */
  isReleased(atMs: number): boolean {
    const releasedMs = this.progress?.releasedMs ?? Number.NEGATIVE_INFINITY;
    return this.#shape.length.unit === "ms" ? atMs <= releasedMs : atMs < releasedMs;
  }

  isFinished(endMs: number): boolean {
    const lastMs = this.progress?.endMs ?? Number.NEGATIVE_INFINITY;
    return this.#shape.slide.unit === "ms" ? endMs <= lastMs : endMs < lastMs;
  }

  /**
   * For spouts that store no position. Forgets the progress if the oldest tuple since the restart shows that they have
   * started over. `topologyId` is null if the results of the finished windows may have been lost.
   */
  checkStart(oldestMs: number, topologyId: string | null): void {
    const { progress } = this;
    const isSameRun = progress?.topologyId === topologyId;
    if (isSameRun ? oldestMs <= (progress.firstMs ?? oldestMs) : this.isReleased(oldestMs)) this.progress = null;
  }
}
