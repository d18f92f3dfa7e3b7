/** Distinguishes a topology's configuration keys from the keys that only locate the cluster. */
import { topologyDefaults } from "../topology/index.ts";
import { knownKeys } from "./known-keys.ts";

/** The topology conf key for the agent options that redirect connections to the cluster's services. */
export const agentOptionsKey = "storm-lab.worker.agent.options";
/** Marks a topology of `storm-lab dev --cluster`. It holds the id of that command's session. */
export const devSessionKey = "storm-lab.dev.session";

/** True for Storm's topology keys, for storm-lab's own ones, for a worker's memory, and for the user's keys. */
export function isTopologyKey(key: string): boolean {
  if (key === "worker.heap.memory.mb") return true;
  return key.startsWith("topology.") || Object.hasOwn(topologyDefaults, key) || !Object.hasOwn(knownKeys, key);
}
