/** Finds the lines at which a Java program adds its components and chooses their groupings. This code is pure. */
import type { LocatedCall } from "../../../java/index.ts";
import type { ComponentNode } from "../runner.ts";

const builderClass = /^org\/apache\/storm\/(topology|drpc)\/\w*(Builder|Declarer)$/;

/**
 * Adds each component's source line, found by its id as a string constant. A component with a computed id gets none.
 */
export function addDeclarations(nodes: readonly ComponentNode[], calls: readonly LocatedCall[]): ComponentNode[] {
  const found = new Map(nodes.map((node) => [node.id, node]));
  let before: LocatedCall[] = [];
  let current: ComponentNode | undefined;
  let linearBolts = 0;
  for (const call of calls) {
    const { owner, name, site } = call;
    before.push(call);
    if (!builderClass.test(owner)) continue;
    // Prefer the nearest constant, because an earlier statement may use the same string for something else.
    const nearest = [...before.filter((each) => each.site === site), ...before.toReversed()];
    const ids = nearest.flatMap(({ strings }) => strings).filter((text) => found.has(text));
    before = [];
    if (name === "setSpout" || name === "setBolt" || name === "addBolt") {
      const node = found.get(name === "addBolt" ? `bolt${linearBolts++}` : (ids[0] ?? ""));
      current = node && { ...node, site };
    } else if (name.endsWith("Grouping") && current !== undefined) {
      const isMeant = (source: string) => owner.includes("/drpc/") || source === ids[0];
      current = {
        ...current,
        inputs: current.inputs.map((input) => (isMeant(input.componentId) ? { ...input, site } : input)),
      };
    }
    if (current !== undefined) found.set(current.id, current);
  }
  return [...found.values()];
}
