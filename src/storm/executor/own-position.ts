/**
 * Gives a finite spout of the user's own a position, so that a state doesn't count its tuples again after a planned
 * restart. A drain stores how many tuples the spout had emitted when it was exhausted. If the next worker's spout
 * begins with the same tuple, that many are skipped.
 */
import { inspect } from "node:util";
import {
  getComponentsPath,
  isLocalRun,
  listUpstreamIds,
  resolveStatePath,
  type SystemContext,
  stateKeys,
} from "../topology/index.ts";

interface StoredPosition {
  /** Another submit may have another program. */
  readonly topologyId: string;
  /** The first tuple and its message id. */
  readonly first: string | null;
  readonly count: number;
}

export class OwnPosition {
  readonly #context: SystemContext;
  readonly #path: string;
  #stored: StoredPosition | null = null;
  #first: string | null = null;
  /** The number of emitted tuples that have not failed. */
  #count = 0;

  /** Returns null if the spout stores its position itself, or feeds no state on a cluster. */
  static create(context: SystemContext): OwnPosition | null {
    const { components, conf, thisComponentId: id } = context;
    if (isLocalRun(context) || stateKeys.kind in conf || id.startsWith("$")) return null;
    const feedsState = components.some(
      (each) => stateKeys.kind in each.conf && listUpstreamIds(each, components).has(id),
    );
    return feedsState ? new OwnPosition(context) : null;
  }

  private constructor(context: SystemContext) {
    const { topologyName, thisComponentId, thisTaskIndex } = context;
    const folder = `${getComponentsPath(topologyName)}/${encodeURIComponent(thisComponentId)}`;
    this.#context = context;
    this.#path = resolveStatePath(context, `${folder}/${thisTaskIndex}`);
  }

  /** Throws ZooKeeper's errors. */
  async load(): Promise<void> {
    const stored = JSON.parse((await this.#context.transactional.get(this.#path)) || "null") as StoredPosition | null;
    if (stored?.topologyId === this.#context.topologyId) this.#stored = stored;
  }

  /** Throws ZooKeeper's errors. */
  async store(): Promise<void> {
    const { transactional, topologyId } = this.#context;
    if (this.#count <= this.#skipped) return;
    const position = { topologyId, first: this.#first, count: this.#count };
    await transactional.set(this.#path, JSON.stringify(position));
    this.#stored = position;
  }

  /** Counts a tuple. Returns false if an earlier worker has emitted it. */
  isNew(values: readonly unknown[], messageId: unknown): boolean {
    this.#first ??= inspect([values, messageId]);
    return ++this.#count > this.#skipped;
  }

  noteFailure(): void {
    this.#count--;
  }

  get #skipped(): number {
    return this.#stored?.first === this.#first ? this.#stored.count : 0;
  }
}
