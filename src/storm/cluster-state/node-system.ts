/**
 * A supervisor names its system among the facts about nodes that Storm has for schedulers.
 * Native addons must be built for it.
 */
import type { SupervisorInfo } from "../../platform/wire/thrift/index.ts";

export const systemKey = "storm-lab.system";

/** Returns each system once, sorted, such as `linux-x64`. Apache Storm's supervisors name none. */
export function listSystems(nodes: ReadonlyMap<string, SupervisorInfo>): string[] {
  return [...new Set([...nodes.values()].flatMap(({ scheduler_meta: facts }) => facts?.get(systemKey) ?? []))].sort();
}
