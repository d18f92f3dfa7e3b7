/** Asks nimbus and ZooKeeper about one topology. A healthy one without a state costs two requests. */
import type { TopologyInfo, TopologySummary } from "../../platform/wire/thrift/index.ts";
import type { NimbusCalls } from "../client/index.ts";
import { listMappedBlobs } from "../conf/index.ts";
import { type Conf, readLastingRecords, stateKeys, topologyHostKey } from "../topology/states.ts";
import { findLastingProblems, mayContinueState } from "./error-rules.ts";
import type { TopologyFacts } from "./facts.ts";
import type { StateQuery } from "./source.ts";
import { findTupleProblems } from "./tuple-rules.ts";

const confKeys = ["topology.workers", "topology.message.timeout.secs", topologyHostKey, stateKeys.generation];

/** Rejects with the errors of nimbus, such as NotAliveException. */
export async function fetchTopologyFacts(
  calls: NimbusCalls,
  queryState: StateQuery,
  summary: TopologySummary,
): Promise<TopologyFacts> {
  const { id, name } = summary;
  const info = await calls.getTopologyInfoWithOpts({ id, options: { num_err_choice: "ONE" } });
  const wholeConf = JSON.parse(await calls.getTopologyConf({ id })) as Conf;
  const conf = Object.fromEntries(confKeys.map((key) => [key, wholeConf[key]]));
  const missingBlobs: string[] = [];
  for (const { key } of listMappedBlobs(wholeConf))
    if (!(await calls.isRemoteBlobExists({ blobKey: key }))) missingBlobs.push(key);
  const hasErrors = info.losses !== undefined || [...info.errors.values()].some(({ length }) => length > 0);
  const lasting =
    hasErrors || mayContinueState({ conf, info })
      ? await queryState((state) => readLastingRecords(state, name))
      : { errors: {}, acknowledged: null };
  const facts = { summary, info, conf, missingBlobs, lasting, names: new Map() };
  const needsNames = hasErrors || findLastingProblems(facts).length > 0 || findTupleProblems(facts).length > 0;
  return needsNames ? { ...facts, names: await fetchNames(calls, info) } : facts;
}

async function fetchNames(calls: NimbusCalls, { id, executors }: TopologyInfo): Promise<TopologyFacts["names"]> {
  const { fetchComponentNames } = await import("../client/index.ts");
  const names = await fetchComponentNames(calls, id);
  return new Map(executors.map(({ component_id }) => [component_id, names.getName(component_id)]));
}
