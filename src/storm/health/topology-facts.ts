/**
 * Fetches the health facts of one topology from nimbus and ZooKeeper. A healthy, stateless topology takes two requests.
 */

import { isSubprocessEnd } from "../../platform/base/index.ts";
import {
  type ClusterSummary,
  findBottlenecks,
  getComponentConf,
  listDependencyKeys,
  type TopologySummary,
} from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { mainRoutesKey } from "../../services/routes.ts";
import { listDrpcFunctions, listMissingBlobs, type NimbusCalls, nameComponents } from "../client/index.ts";
import { listMappedBlobs } from "../conf/index.ts";
import { type Conf, readLastingRecords, savepointKeys, stateKeys, topologyHostKey } from "../topology/states.ts";
import { recurrenceSecs } from "./error-rules.ts";
import { isFromApacheNimbus, type TopologyFacts } from "./facts.ts";
import { findLastingProblems } from "./result-rules.ts";
import type { StateQuery } from "./source.ts";
import { findTupleProblems } from "./tuple-rules.ts";

const confKeys = [
  "topology.workers",
  "topology.message.timeout.secs",
  "worker.heap.memory.mb",
  topologyHostKey,
  mainRoutesKey,
  stateKeys.earlierComponents,
  savepointKeys.restoreId,
];

/**
 * `mayUseServices` is false if the cluster has no service, whose loss of data would be a lasting error. Rejects with
 * the errors of nimbus, such as NotAliveException.
 */
export async function fetchTopologyFacts(
  calls: NimbusCalls,
  queryState: StateQuery,
  summary: TopologySummary,
  mayUseServices = true,
): Promise<TopologyFacts> {
  const { id, name } = summary;
  const info = await fetchInfo(calls, id);
  const wholeConf = JSON.parse(await calls.getTopologyConf({ id })) as Conf;
  const conf = Object.fromEntries(confKeys.map((key) => [key, wholeConf[key]]));
  const missingBlobs = await fetchMissingBlobs(calls, info, wholeConf);
  const hasErrors = info.losses !== undefined || [...info.errors.values()].some(({ length }) => length > 0);
  // storm-lab's nimbus assigns a generation to every stateful topology in TypeScript. Apache's does not.
  const mayKeepState = stateKeys.generation in wholeConf || isFromApacheNimbus(info) || info.is_java === true;
  const lasting =
    hasErrors || mayKeepState || mayUseServices
      ? await queryState((state) => readLastingRecords(state, name))
      : { errors: {}, acknowledged: null };
  const facts = { summary, info, conf, missingBlobs, lasting, names: new Map(), windowedBolts: [], tickedBolts: [] };
  const needsNames =
    hasErrors || [findLastingProblems(facts), findTupleProblems(facts), findBottlenecks(info)].flat().length > 0;
  return needsNames ? { ...facts, ...(await fetchComponents(calls, id, wholeConf)) } : facts;
}

/** The DRPC functions by topology id, for each observer. A topology's spouts never change. */
const knownFunctions = new WeakMap<Runtime, Map<string, readonly string[]>>();

/** Downloads a topology's structure only the first time. Forgets the topologies that `cluster` no longer lists. */
export async function fetchDrpcFunctions(
  runtime: Runtime,
  calls: NimbusCalls,
  id: string,
  cluster: ClusterSummary,
): Promise<readonly string[]> {
  const known = knownFunctions.get(runtime) ?? new Map<string, readonly string[]>();
  knownFunctions.set(runtime, known);
  for (const old of known.keys()) if (!cluster.topologies.some((each) => each.id === old)) known.delete(old);
  const functions = known.get(id) ?? listDrpcFunctions(await calls.getUserTopology({ id }));
  known.set(id, functions);
  return functions;
}

/** Checks the code and the library jars one by one only after a supervisor has missed a blob. */
async function fetchMissingBlobs(calls: NimbusCalls, info: TopologyFacts["info"], conf: Conf): Promise<string[]> {
  const { id, errors, missing_dependencies = [] } = info;
  const own = errors.get("__system")?.[0]?.kind === "missing-blob" ? await fetchCodeKeys(calls, id) : [];
  const keys = new Set([...own, ...missing_dependencies, ...listMappedBlobs(conf).map(({ key }) => key)]);
  return keys.size === 0 ? [] : listMissingBlobs(calls, [...keys]);
}

async function fetchCodeKeys(calls: NimbusCalls, id: string): Promise<string[]> {
  const { getTopologyBlobKeys } = await import("../cluster-state/index.ts");
  return [...Object.values(getTopologyBlobKeys(id)), ...listDependencyKeys(await calls.getUserTopology({ id }))];
}

/**
 * The newest error is not enough to see whether a recent one recurs, or why a subprocess has ended: Storm reports that
 * end after the subprocess's own error.
 */
async function fetchInfo(calls: NimbusCalls, id: string): Promise<TopologyFacts["info"]> {
  const info = await calls.getTopologyInfoWithOpts({ id, options: { num_err_choice: "ONE" } });
  const isRecent = (secs: number) => (info.now_secs ?? Infinity) - secs < recurrenceSecs;
  const needsAll = [...info.errors.values()]
    .flat()
    .some(({ error, error_time_secs }) => isRecent(error_time_secs) || isSubprocessEnd(error));
  return needsAll ? calls.getTopologyInfoWithOpts({ id, options: { num_err_choice: "ALL" } }) : info;
}

async function fetchComponents(
  calls: NimbusCalls,
  topologyId: string,
  conf: Conf,
): Promise<Pick<TopologyFacts, "names" | "windowedBolts" | "tickedBolts" | "builtInSpouts">> {
  const { isWindowed, receivesTicks } = await import("../topology/index.ts");
  const { spouts, bolts } = await calls.getUserTopology({ id: topologyId });
  const names = nameComponents({ spouts, bolts });
  const listBolts = (matches: (own: Conf) => boolean) =>
    [...bolts].flatMap(([id, { common }]) => (matches(getComponentConf({ common })) ? id : []));
  return {
    names: new Map([...spouts.keys(), ...bolts.keys()].map((id) => [id, names.getName(id)])),
    windowedBolts: listBolts(isWindowed),
    tickedBolts: listBolts((own) => receivesTicks({ ...conf, ...own })),
    builtInSpouts: [...spouts].flatMap(([id, spout]) => (stateKeys.kind in getComponentConf(spout) ? id : [])),
  };
}
