/** Collects information about a topology's states from nimbus, ZooKeeper and the hosts before it is submitted. */
import { hiddenText, isStormLabError } from "../../../platform/base/index.ts";
import { stretchTimeout, withTimeout } from "../../../runtime/index.ts";
import { fetchClusterConf } from "../../client/index.ts";
import { inheritStateConf, listSources, listStates } from "../../stateful/identity/index.ts";
import { type ComponentSpec, type Conf, countTasks, stateKeys, topologyHostKey } from "../../topology/index.ts";
import type { StateAccess, SubmitContext } from "../context.ts";
import type { RestoredTopology } from "../savepoint/fit.ts";
import { fetchRunningTopology, resolveComponents, toRunningStates } from "./components.ts";
import type { InspectedState, SubmitFacts } from "./decide.ts";
import { passwordNeededError } from "./errors.ts";
import type { Placement } from "./placement.ts";
import { type ProbedState, probeState } from "./probe-hosts.ts";
import { readStateRecords, type StateRecords } from "./records.ts";

export interface Inspection extends SubmitFacts {
  /** The topology's conf, with the keys that it inherits. */
  readonly conf: Conf;
  readonly components: readonly ComponentSpec[];
  readonly placement: Placement;
  readonly states: readonly (InspectedState & ProbedState)[];
}

/** The timeout for reading from ZooKeeper, which a client may be unable to reach even though it reaches nimbus. */
const recordsTimeoutMs = 10_000;

/** Read-only. Throws SL-STATE-MISMATCH, SL-STATEFUL-PROVIDER, SL-DATABASE-ADDRESS and the errors of nimbus. */
export async function inspectStates(
  { client: { calls }, onEvent }: SubmitContext,
  access: StateAccess,
  topology: RestoredTopology,
  isApache: boolean,
): Promise<Inspection> {
  const { name, description } = topology;
  const [clusterConf, running, { supervisors }] = await Promise.all([
    fetchClusterConf(calls),
    fetchRunningTopology(calls, name).then(toRunningStates),
    calls.getClusterInfo(),
  ]);
  const keepsSomething =
    description.components.some(({ conf }) => stateKeys.kind in conf) || (running?.states.length ?? 0) > 0;
  const records = keepsSomething ? await tryReadRecords(access, topology) : null;
  const inherited = records === null ? {} : findInheritedConf(topology, clusterConf, records);
  if (Object.keys(inherited).length > 0) onEvent({ type: "confInherited", name, conf: inherited });
  const conf = { ...inherited, ...topology.conf };
  const components = resolveComponents(description, { ...clusterConf, ...conf });
  const chosenHost = conf[topologyHostKey];
  const placement = {
    topologyName: name,
    hosts: supervisors.map(({ host }) => host).sort(),
    chosenHost: typeof chosenHost === "string" && !isApache ? chosenHost : null,
    followsFiles: !isApache,
  };
  const tasks = new Map(components.map((each) => [each.id, countTasks(each.parallelismHint, each.conf)]));
  const states = listStates(name, components).map(async (state) => ({
    state,
    tasks: tasks.get(state.component.id) ?? 1,
    ...(await probeState(access.probe, placement, state, records?.files ?? [])),
  }));
  return {
    name,
    conf,
    components,
    placement,
    records,
    running,
    states: await Promise.all(states),
    positions: listSources(name, components).flatMap(({ path }) => path ?? []),
    hasDatabaseStream: components.some((each) => each.conf[stateKeys.kind] === "database"),
  };
}

/** Returns null if ZooKeeper does not respond, or does not let this client read. */
async function tryReadRecords({ savepoints }: StateAccess, topology: RestoredTopology): Promise<StateRecords | null> {
  const reading = readStateRecords(savepoints.transactional, topology).catch((error: unknown) => {
    if (isStormLabError(error) && error.code.startsWith("SL-ZK-")) return null;
    throw error;
  });
  return await withTimeout(
    savepoints.runtime.timers,
    stretchTimeout(savepoints.runtime.timers, recordsTimeoutMs),
    reading,
    () => null,
  );
}

function findInheritedConf(
  { name, description, conf }: RestoredTopology,
  clusterConf: Conf,
  records: StateRecords,
): Conf {
  const named = new Map(resolveComponents(description, conf).map((each) => [each.id, each.conf]));
  const inherited: Record<string, unknown> = {};
  for (const state of listStates(name, resolveComponents(description, { ...clusterConf, ...conf }))) {
    const recorded = records.states.get(state.identityPath)?.identity;
    if (recorded === undefined) continue;
    for (const [key, value] of Object.entries(
      inheritStateConf(state, named.get(state.component.id) ?? conf, recorded),
    )) {
      if (value === clusterConf[key]) continue;
      if (String(value).includes(hiddenText)) throw passwordNeededError(state, key, String(value));
      inherited[key] = value;
    }
  }
  return inherited;
}
