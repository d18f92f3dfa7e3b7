/** Resolves the effective conf of each component of a topology. */
import type { StormTopology } from "../../../platform/wire/thrift/index.ts";
import { fetchClusterConf, type NimbusCalls } from "../../client/index.ts";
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

export interface RunningTopology extends Omit<RunningStates, "states"> {
  readonly name: string;
  readonly topology: StormTopology;
  /** The cluster's conf, overridden by the topology's. */
  readonly conf: Conf;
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

/** Returns null if the named topology is missing or killed. */
export async function fetchRunningTopology(calls: NimbusCalls, name: string): Promise<RunningTopology | null> {
  const summary = (await calls.getTopologySummaries()).find((each) => each.name === name);
  if (summary === undefined || summary.status === "KILLED") return null;
  const { id, status, num_workers: workers } = summary;
  const topology = await calls.getUserTopology({ id });
  const conf = { ...(await fetchClusterConf(calls)), ...(JSON.parse(await calls.getTopologyConf({ id })) as Conf) };
  return { id, name, isActive: status !== "INACTIVE", hasWorkers: workers > 0, topology, conf };
}

/** Returns null if there is no topology, or it has no storm-lab state. */
export function toRunningStates(running: RunningTopology | null): RunningStates | null {
  if (running === null) return null;
  const { id, name, isActive, hasWorkers, topology, conf } = running;
  const components = [...topology.spouts.values(), ...topology.bolts.values()];
  if (!components.some(({ common }) => common.json_conf?.includes(stateKeys.kind))) return null;
  return { id, isActive, hasWorkers, states: listStates(name, resolveComponents(topologyFromThrift(topology), conf)) };
}
