/** A union-find structure for operations. */
import type { Node } from "./node.ts";

export class DisjointSets {
  private readonly parents = new Map<Node, Node>();

  /** Returns the representative of the node's set. */
  find(node: Node): Node {
    let found = node;
    for (let up = this.parents.get(found); up !== undefined; up = this.parents.get(found)) found = up;
    return found;
  }

  join(first: Node, second: Node): void {
    const a = this.find(first);
    const b = this.find(second);
    if (a === b) return;
    // The node with the lowest number is the representative.
    if (a.number < b.number) this.parents.set(b, a);
    else this.parents.set(a, b);
  }
}
