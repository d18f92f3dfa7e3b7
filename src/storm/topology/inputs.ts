/** Describes how tuples reach a component. This code is pure. */
import type { ComponentSpec } from "./description.ts";
import { listGroupingFields } from "./groupings.ts";

type Component = Pick<ComponentSpec, "id" | "inputs">;

/** The result includes the component itself. */
export function listUpstreamIds(component: Component, components: readonly Component[]): ReadonlySet<string> {
  const ids = new Set([component.id]);
  // The loop also visits the ids that it adds.
  for (const id of ids)
    for (const { componentId } of components.find((each) => each.id === id)?.inputs ?? []) ids.add(componentId);
  return ids;
}

/** Returns how a bolt's inputs are divided among its tasks, such as `fields(word)`. */
export function formatGroupings({ inputs }: Component): string[] {
  return inputs
    .filter(({ streamId }) => streamId !== "$checkpoint")
    .map(({ grouping }) => `${grouping.type}(${listGroupingFields(grouping).join(", ")})`);
}
