/**
 * Reads the platform that each supervisor reports in `scheduler_meta`. Native addons must be built for that platform.
 */
import type { SupervisorInfo } from "../../platform/wire/thrift/index.ts";

export const systemKey = "storm-lab.system";

/** Returns the distinct platforms, such as `linux-x64`, sorted. Apache Storm's supervisors do not report one. */
export function listSystems(nodes: ReadonlyMap<string, SupervisorInfo>): string[] {
  return [...new Set([...nodes.values()].flatMap(({ scheduler_meta: facts }) => facts?.get(systemKey) ?? []))].sort();
}
