/**
 * Finds cycles among components. Storm permits them, and storm-lab warns about them. Back-pressure does not apply
 * within a cycle, because its components would wait for one another forever.
 */

/** A component that reads from others. */
interface Subscriber {
  readonly id: string;
  readonly inputs: readonly { readonly componentId: string }[];
}

/**
 * Returns the strongly connected groups of more than one component, and each component that subscribes to itself.
 * The ids are sorted.
 */
export function findCycles(all: readonly Subscriber[]): string[][] {
  const components = findBehindCycles(all);
  const reach = new Map(components.map((component) => [component.id, findReachable(component.id, components)]));
  const cycles: string[][] = [];
  const seen = new Set<string>();
  for (const { id } of components) {
    if (seen.has(id) || !reach.get(id)?.has(id)) continue;
    const group = components
      .map((other) => other.id)
      .filter((other) => reach.get(id)?.has(other) && reach.get(other)?.has(id));
    for (const member of group) seen.add(member);
    cycles.push(group);
  }
  return cycles;
}

/**
 * Returns the components on or downstream of a cycle, usually none. This must be fast, because a topology is rebuilt
 * for each of its tasks.
 */
function findBehindCycles(components: readonly Subscriber[]): Subscriber[] {
  const ids = new Set(components.map(({ id }) => id));
  const readers = new Map<string, string[]>([...ids].map((id) => [id, []]));
  const sources = new Map<string, Set<string>>();
  for (const { id, inputs } of components) {
    const from = new Set(inputs.map(({ componentId }) => componentId).filter((source) => ids.has(source)));
    sources.set(id, from);
    for (const source of from) readers.get(source)?.push(id);
  }
  const clear = [...ids].filter((id) => sources.get(id)?.size === 0);
  // The loop also visits the entries that it adds.
  for (const id of clear) {
    for (const reader of readers.get(id) ?? []) {
      sources.get(reader)?.delete(id);
      if (sources.get(reader)?.size === 0) clear.push(reader);
    }
  }
  return components.filter(({ id }) => sources.get(id)?.size !== 0);
}

/** Returns the ids of the components downstream of `start`, which include `start` only if it is on a cycle. */
export function findReachable(start: string, components: readonly Subscriber[]): Set<string> {
  const reached = new Set<string>();
  const open = [start];
  for (let source = open.pop(); source !== undefined; source = open.pop()) {
    for (const component of components) {
      if (reached.has(component.id) || !component.inputs.some((input) => input.componentId === source)) continue;
      reached.add(component.id);
      open.push(component.id);
    }
  }
  return reached;
}
