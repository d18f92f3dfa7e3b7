/** Resolves the effective conf of each component of a topology. */
import type { NimbusCalls } from "../../client/index.ts";
import { listStates, type StateSpec } from "../../stateful/identity/index.ts";
import {
  type ComponentSpec,
  type Conf,
  isComponentKey,
  stateKeys,
  type TopologyDescription,
} from "../../topology/index.ts";
import { topologyFromThrift } from "../../user-code/index.ts";

export interface RunningStates {
  readonly id: string;
  readonly isActive: boolean;
  readonly hasWorkers: boolean;
  readonly states: readonly StateSpec[];
}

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

export async function fetchClusterConf(calls: NimbusCalls): Promise<Conf> {
  return JSON.parse(await calls.getNimbusConf()) as Conf;
}

/** Returns the states of the named topology, or null if it is missing, killed, or has no storm-lab state. */
export async function fetchRunningStates(calls: NimbusCalls, name: string): Promise<RunningStates | null> {
  const summary = (await calls.getTopologySummaries()).find((each) => each.name === name);
  if (summary === undefined || summary.status === "KILLED") return null;
  const { id, status, num_workers: workers } = summary;
  const topology = await calls.getUserTopology({ id });
  const components = [...topology.spouts.values(), ...topology.bolts.values()];
  if (!components.some(({ common }) => common.json_conf?.includes(stateKeys.kind))) return null;
  const conf = { ...(await fetchClusterConf(calls)), ...(JSON.parse(await calls.getTopologyConf({ id })) as Conf) };
  const states = listStates(name, resolveComponents(topologyFromThrift(topology), conf));
  return { id, isActive: status !== "INACTIVE", hasWorkers: workers > 0, states };
}
