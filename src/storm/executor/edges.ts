/**
 * Collects the edges of a tuple that has several anchors. The tuple has one edge in each tree. If several anchors
 * belong to the same tree, it gets the XOR of their edges. Trees are compared by id, because two tuples from another
 * worker may each have their own `Root` of the same tree.
 */
import type { EdgeIds } from "./edge-ids.ts";
import type { ExtraAnchor, Root } from "./tuple.ts";

interface Edge extends ExtraAnchor {
  edgeHi: number;
  edgeLo: number;
  /** The next edge whose tree id has the same low half. */
  readonly next: Edge | undefined;
}

export class Edges {
  readonly all: Edge[] = [];
  /** Edges by the low half of the tree's id. A window's result may be anchored to very many tuples. */
  readonly #byLow = new Map<number, Edge>();

  add(root: Root, ids: EdgeIds): void {
    const alike = this.#byLow.get(root.lo);
    let edge = alike;
    while (edge !== undefined && edge.root.hi !== root.hi) edge = edge.next;
    if (edge === undefined) {
      const made = { root, edgeHi: ids.hi, edgeLo: ids.lo, next: alike };
      this.#byLow.set(root.lo, made);
      this.all.push(made);
      return;
    }
    edge.edgeHi ^= ids.hi;
    edge.edgeLo ^= ids.lo;
  }
}
