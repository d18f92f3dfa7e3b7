/** Resolves the effective conf of each component of a topology. */
import { type ComponentSpec, type Conf, isComponentKey, type TopologyDescription } from "../../topology/index.ts";

/** `conf` is the topology's conf. */
export function resolveComponents(
  { components }: Pick<TopologyDescription, "components">,
  conf: Conf,
): ComponentSpec[] {
  return components.map((component) => {
    const own = Object.entries(component.conf).filter(([key]) => isComponentKey(key));
    return { ...component, conf: { ...conf, ...Object.fromEntries(own) } };
  });
}
