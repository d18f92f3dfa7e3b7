/** Collects information about a topology's states from nimbus, ZooKeeper and the hosts before it is submitted. */
import { hiddenText, isStormLabError } from "../../../platform/base/index.ts";
import { stretchTimeout, withTimeout } from "../../../runtime/index.ts";
import { fetchClusterConf, isOutdatedCluster } from "../../client/index.ts";
import { inheritStateConf, listStates } from "../../stateful/identity/index.ts";
import {
  type ComponentSpec,
  type Conf,
  countTasks,
  nameComponentSpecs,
  savepointKeys,
  sinkAddressKey,
  stateKeys,
  storesProgress,
  topologyHostKey,
} from "../../topology/index.ts";
import type { StateAccess, SubmitContext } from "../context.ts";
import type { RestoredTopology } from "../savepoint/fit.ts";
import { resolveComponents } from "./components.ts";
import { passwordNeededError } from "./errors.ts";
import type { InspectedState, Program } from "./misfits.ts";
import type { Placement } from "./placement.ts";
import { type ProbedState, probeState } from "./probe-hosts.ts";
import { readStoredProgress, type StateRecords, type StoredProgress } from "./records.ts";

export interface Inspection extends Program {
  /** The settings that the topology takes over from its last run. */
  readonly inherited: Conf;
  /** Null if the topology keeps nothing, or ZooKeeper could not be read. */
  readonly progress: StoredProgress | null;
  /** True if the cluster runs an earlier storm-lab, whose workers would not load all of the progress. */
  readonly isOutdated: boolean;
  readonly placement: Placement;
  readonly states: readonly (InspectedState & ProbedState)[];
}

interface Inspected {
  readonly topology: RestoredTopology;
  /** The user's source texts. */
  readonly sources: readonly string[];
  readonly isApache: boolean;
}

/** Finds the clients with which a bolt of the user's may write to a database. */
const clientPackages = "node:sqlite|better-sqlite3|mysql2?|pg|ioredis|redis|mongodb|kafkajs";
const clientPattern = new RegExp(
  String.raw`\b(MysqlConnection|KafkaProducer)\b|(?:from|require\(|import\()\s*["'](${clientPackages})["'/]`,
  "g",
);

/** The timeout for reading from ZooKeeper, which a client may be unable to reach even though it reaches nimbus. */
const recordsTimeoutMs = 10_000;

/** Read-only. Throws SL-STATE-MISMATCH, SL-STATEFUL-PROVIDER, SL-DATABASE-ADDRESS and the errors of nimbus. */
export async function inspectStates(
  { client: { calls } }: SubmitContext,
  access: StateAccess,
  { topology, sources, isApache }: Inspected,
): Promise<Inspection> {
  const { name, description } = topology;
  const [clusterConf, { supervisors }] = await Promise.all([fetchClusterConf(calls), calls.getClusterInfo()]);
  const progress = storesProgress(description.components) ? await tryReadProgress(access, topology) : null;
  const inherited = progress === null ? {} : findInheritedConf(topology, clusterConf, progress.current);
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
  const specs = listStates(name, components);
  const states = specs.map(async (state) => ({
    state,
    tasks: tasks.get(state.component.id) ?? 1,
    ...(await probeState(access.probe, placement, state, progress?.current.files ?? [])),
  }));
  return {
    ...{ name, inherited, components, placement, progress },
    isOutdated: isOutdatedCluster(clusterConf),
    states: await Promise.all(states),
    outsideStores: listOutsideStores(components, sources),
    hasDatabaseStream: components.some((each) => each.conf[stateKeys.kind] === "database"),
  };
}

/** Names each by its address, its client, or the component that writes a Trident state of the user's own class. */
function listOutsideStores(components: readonly ComponentSpec[], sources: readonly string[]): string[] {
  const sinks = components.flatMap(({ conf }) => (conf[sinkAddressKey] ?? []) as string);
  const clients = sources.flatMap((text) =>
    [...text.matchAll(clientPattern)].map(([, own, other]) => own ?? other ?? ""),
  );
  const custom = components.filter(({ conf }) => savepointKeys.states in conf && !(savepointKeys.stateNames in conf));
  return [...new Set([...sinks, ...clients, ...custom.map(({ id }) => nameComponentSpecs(components).getName(id))])];
}

/** Returns null if ZooKeeper does not respond, or does not let this client read. */
async function tryReadProgress(
  { savepoints }: StateAccess,
  topology: RestoredTopology,
): Promise<StoredProgress | null> {
  const reading = readStoredProgress(savepoints.transactional, topology).catch((error: unknown) => {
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
