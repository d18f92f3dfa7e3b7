/**
 * Handles the checkpoint markers of one bolt. Once a marker has arrived from every upstream task, the bolt performs its
 * action and forwards it. Source: BaseStatefulBoltExecutor of Storm 2.8.
 */
import { isStormLabError } from "../../platform/base/index.ts";
import type { OutputCollector, OutputFieldsDeclarer, TopologyContext, Tuple } from "../topology/index.ts";
import type { CheckpointAction } from "./checkpoint-steps.ts";

/** Storm's name for the stream of markers. */
export const checkpointStreamId = "$checkpoint";

export function declareCheckpoints(declarer: OutputFieldsDeclarer): void {
  declarer.declareStream(checkpointStreamId, ["txid", "action"]);
}

export function isMarker(tuple: Tuple): boolean {
  return tuple.getSourceStreamId() === checkpointStreamId;
}

/** Returns false when the action cannot be done yet. */
export type CheckpointHandler = (action: CheckpointAction, txid: number) => Promise<boolean>;

export class CheckpointMarkers {
  readonly #collector: OutputCollector;
  readonly #handle: CheckpointHandler | null;
  readonly #sourceTasks: number;
  /** For each action and checkpoint, the tasks whose markers have arrived. */
  readonly #arrived = new Map<string, Set<number>>();
  #lastTxid = Number.NEGATIVE_INFINITY;

  /** Without a `handle`, markers are only forwarded. */
  constructor(context: TopologyContext, collector: OutputCollector, handle: CheckpointHandler | null) {
    this.#collector = collector;
    this.#handle = handle;
    const sources = [...context.getSources(context.thisComponentId)];
    const marking = sources.flatMap(([id, streams]) => (streams.has(checkpointStreamId) ? [id] : []));
    this.#sourceTasks = marking.reduce((sum, id) => sum + context.getComponentTasks(id).length, 0);
  }

  take(marker: Tuple): void | Promise<void> {
    const txid = marker.getNumber(0);
    const action = marker.getString(1) as CheckpointAction;
    if (!this.#isComplete(marker.getSourceTask(), action, txid)) {
      this.#collector.ack(marker);
      return undefined;
    }
    // A checkpoint spout that has lost its state restarts with lower ids, beginning with INITSTATE.
    const isStale = txid < this.#lastTxid && action !== "INITSTATE";
    if (isStale) this.#collector.ack(marker);
    else if (this.#handle === null) this.#completeMarker(marker, action, txid);
    else return this.#handleMarker(this.#handle, marker, action, txid);
    return undefined;
  }

  /**
   * Performs the marker's action. After a failure, the spout retries or rolls back. A permanent error stops the worker.
   */
  async #handleMarker(handle: CheckpointHandler, marker: Tuple, action: CheckpointAction, txid: number): Promise<void> {
    try {
      if (action === "INITSTATE" && txid < this.#lastTxid) await handle("ROLLBACK", txid);
      if (await handle(action, txid)) this.#completeMarker(marker, action, txid);
      else this.#collector.fail(marker);
    } catch (thrown) {
      if (!isStormLabError(thrown) || !thrown.retriable) throw thrown;
      this.#collector.reportError(thrown);
      this.#collector.fail(marker);
    }
  }

  #completeMarker(marker: Tuple, action: CheckpointAction, txid: number): void {
    if (action === "ROLLBACK") this.#arrived.clear();
    this.#lastTxid = action === "ROLLBACK" ? txid - 1 : txid;
    this.#collector.emit(checkpointStreamId, marker, [txid, action]);
    this.#collector.ack(marker);
  }

  #isComplete(sourceTask: number, action: CheckpointAction, txid: number): boolean {
    const key = `${action} ${txid}`;
    const tasks = this.#arrived.get(key) ?? new Set();
    this.#arrived.set(key, tasks.add(sourceTask));
    if (tasks.size < this.#sourceTasks) return false;
    this.#arrived.delete(key);
    return true;
  }
}
