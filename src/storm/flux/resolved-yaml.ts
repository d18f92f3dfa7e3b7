/**
 * Writes a YAML topology as a Flux file without includes and variables. `submit` uploads this text, because variables
 * and included files exist only on the submitting machine.
 */
import { formatYaml } from "../conf/index.ts";
import type { FluxTopology } from "./read-flux.ts";

export function formatResolvedYaml({ definition }: FluxTopology): string {
  const { includes: _, ...rest } = definition;
  return formatYaml(rest, "1.1");
}
