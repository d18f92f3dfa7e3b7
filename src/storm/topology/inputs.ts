/** Describes how tuples reach a component. This code is pure. */
import type { ComponentSpec } from "./description.ts";

type Component = Pick<ComponentSpec, "id" | "inputs">;

/** The result includes the component itself. */
export function listUpstreamIds(component: Component, components: readonly Component[]): ReadonlySet<string> {
  const ids = new Set([component.id]);
  // The loop also visits the ids that it adds.
  for (const id of ids)
    for (const { componentId } of components.find((each) => each.id === id)?.inputs ?? []) ids.add(componentId);
  return ids;
}
