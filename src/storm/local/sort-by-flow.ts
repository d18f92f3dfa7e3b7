/** Sorts components in data flow order. */

/** Returns ids: first the spouts, then breadth-first along the streams, then components that no spout reaches. */
export function sortByFlow(
  components: readonly { id: string; kind: string; inputs: readonly { componentId: string }[] }[],
): string[] {
  const readers = new Map<string, string[]>(components.map(({ id }) => [id, []]));
  for (const { id, inputs } of components) for (const { componentId } of inputs) readers.get(componentId)?.push(id);
  const order = new Set(components.filter(({ kind }) => kind === "spout").map(({ id }) => id));
  // The loop also visits the ids that it adds.
  for (const id of order) for (const reader of readers.get(id) ?? []) order.add(reader);
  return [...new Set([...order, ...readers.keys()])];
}
