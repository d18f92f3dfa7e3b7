/**
 * Keeps a restarted task from emitting a sliding event-time window again with only some of its tuples. The spout
 * replays the tuples that later windows still needed, but not the ones that had expired.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { getWindowsPath, resolveStatePath, type SystemContext } from "../../topology/index.ts";
import type { WindowContents } from "./windows.ts";

export class ExpiredTime {
  readonly #context: SystemContext;
  readonly #path: string;
  /** The timestamp of the newest tuple that expired in an earlier worker. */
  #inheritedMs = Number.NEGATIVE_INFINITY;
  #storedMs = Number.NEGATIVE_INFINITY;
  #isStoring = false;

  constructor(context: SystemContext) {
    const { topologyName, thisComponentId, thisTaskIndex } = context;
    const task = `${thisTaskIndex}-of-${context.getComponentTasks(thisComponentId).length}`;
    const path = `${getWindowsPath(topologyName)}/${encodeURIComponent(thisComponentId)}/${task}`;
    this.#context = context;
    this.#path = resolveStatePath(context, path);
  }

  /** Throws ZooKeeper's errors. */
  async load(): Promise<void> {
    const text = await this.#context.transactional.get(this.#path);
    if (text) this.#inheritedMs = Number(text);
  }

  /**
   * True if the window had a tuple that expired in an earlier worker and was not replayed. The tuple's tree is then
   * complete, so the whole window has been processed. `oldestMs` is the timestamp of the first tuple of this worker.
   */
  isProcessed({ startMs }: WindowContents<unknown>, oldestMs: number): boolean {
    return startMs !== null && startMs < this.#inheritedMs && this.#inheritedMs < oldestMs;
  }

  /** Never rejects. The next call retries after a failure. */
  async store(expiredMs: number): Promise<void> {
    if (expiredMs === this.#storedMs || this.#isStoring) return;
    this.#isStoring = true;
    try {
      await this.#context.transactional.set(this.#path, String(expiredMs));
      this.#storedMs = expiredMs;
    } catch (error) {
      this.#context.runtime.log.warn(`Could not store the progress of the windows yet: ${getErrorMessage(error)}`);
    }
    this.#isStoring = false;
  }
}
