/**
 * The fields in the responses of Storm's UI. Source: Storm's documentation of the REST API and UIHelpers, 2.8. `[]`
 * marks a list, and `/` a field inside another.
 */
import assert from "node:assert/strict";
import type { UiComponent, UiResponses, UiTopology } from "../../src/storm/client/index.ts";
import { eventually, timeouts } from "../kit/index.ts";

const worker =
  "supervisorId host port topologyId topologyName executorsTotal componentNumTasks uptime uptimeSeconds assignedMemOnHeap " +
  "assignedMemOffHeap assignedCpu workerLogLink owner";
const supervisor =
  "id host uptime uptimeSeconds slotsTotal slotsUsed slotsFree totalMem totalCpu usedMem usedCpu version blacklisted logLink " +
  "totalGenericResources usedGenericResources availGenericResources";
const topology =
  "id encodedId name owner status uptime uptimeSeconds tasksTotal workersTotal executorsTotal replicationCount requestedMemOnHeap " +
  "requestedMemOffHeap requestedTotalMem requestedCpu assignedMemOnHeap assignedMemOffHeap assignedTotalMem assignedCpu " +
  "schedulerInfo topologyVersion stormVersion requestedGenericResources assignedGenericResources";
const owner =
  "owner totalTopologies totalExecutors totalWorkers totalTasks totalMemoryUsage totalCpuUsage memoryGuarantee cpuGuarantee " +
  "isolatedNodes memoryGuaranteeRemaining cpuGuaranteeRemaining totalReqOnHeapMem totalReqOffHeapMem totalReqMem totalReqCpu " +
  "totalAssignedOnHeapMem totalAssignedOffHeapMem";
const error = "lastError errorHost errorPort errorTime errorLapsedSecs errorWorkerLogLink";
const counts = "emitted transferred acked failed";

/** The fields by path. ID stands for the topology's id. */
export const stormUiFields: Readonly<Record<string, readonly string[]>> = {
  "cluster/configuration": ["nimbus.thrift.port", "storm.zookeeper.servers", "topology.message.timeout.secs"],
  "cluster/summary":
    "stormVersion supervisors topologies slotsTotal slotsUsed slotsFree executorsTotal tasksTotal schedulerDisplayResource totalMem \
totalCpu availMem availCpu fragmentedMem fragmentedCpu memAssignedPercentUtil cpuAssignedPercentUtil user \
availGenerics totalGenerics bugtracker-url central-log-url".split(" "),
  "nimbus/summary": prefixFields(
    "nimbuses[]",
    "host port status nimbusUpTime nimbusUpTimeSeconds nimbusLogLink version",
  ),
  "supervisor/summary": [...prefixFields("supervisors[]", supervisor), "logviewerPort", "schedulerDisplayResource"],
  "supervisor?host=127.0.0.2": [
    ...prefixFields("supervisors[]", supervisor),
    ...prefixFields("workers[]", worker),
    "logviewerPort",
  ],
  "topology/summary": [...prefixFields("topologies[]", topology), "schedulerDisplayResource"],
  "topology-workers/ID": ["hostPortList[]/host", "hostPortList[]/port", "logviewerPort"],
  "topology/ID": [
    ...topology.split(" "),
    ..."window windowHint msgTimeout user debug samplingPct visualizationTable schedulerDisplayResource".split(" "),
    "bugtracker-url",
    "central-log-url",
    "configuration/topology.workers",
    ...prefixFields("topologyStats[]", `window windowPretty completeLatency ${counts}`),
    ...prefixFields("spouts[]", `spoutId encodedSpoutId executors tasks completeLatency ${counts} ${error}`),
    ...prefixFields(
      "bolts[]",
      `boltId encodedBoltId executors tasks capacity executeLatency executed processLatency ${counts} ${error}`,
    ),
    ...prefixFields("workers[]", worker),
  ],
  "topology/ID/metrics": [...topology.split(" "), "spouts[]/spoutId", "bolts[]/capacity", "topologyStats[]/acked"],
  // Storm's documentation gives these fields for `metrics`.
  "storm-lab/topology/ID/streams": [
    ..."window windowHint".split(" "),
    ...prefixFields("spouts[]/emitted[]", "stream_id value"),
    ...prefixFields("spouts[]", `id complete_ms_avg ${counts}`),
    ...prefixFields("bolts[]/executed[]", "component_id stream_id value"),
    ...prefixFields("bolts[]", `id process_ms_avg executed executed_ms_avg ${counts}`),
  ],
  "topology/ID/lag": [],
  "topology/ID/visualization-init": prefixFields("visualizationTable[]/:row[]", ":stream :sani-stream :checked"),
  "topology/ID/visualization": [
    ...prefixFields("split", ":type :capacity :latency :transferred :stats :link"),
    ...prefixFields("split/:inputs[]", ":component :stream :sani-stream :grouping"),
    ...prefixFields("spout/:stats[]", ":host :port :uptime_secs :transferred"),
  ],
  "topology/ID/component/split": [
    ..."id encodedId name componentType executors tasks topologyId topologyStatus encodedTopologyId window windowHint debug".split(
      " ",
    ),
    ..."samplingPct profilingAndDebuggingCapable profileActionEnabled profilerActive componentErrors".split(" "),
    ...prefixFields("boltStats[]", `window windowPretty executeLatency executed processLatency capacity ${counts}`),
    ...prefixFields(
      "inputStats[]",
      "component encodedComponentId stream executeLatency processLatency executed acked failed",
    ),
    ...prefixFields("outputStats[]", "stream emitted transferred"),
    ...prefixFields(
      "executorStats[]",
      `id encodedId uptime uptimeSeconds host port capacity executeLatency executed processLatency workerLogLink ${counts}`,
    ),
  ],
  "topology/ID/component/spout": [
    ...prefixFields("spoutSummary[]", `window windowPretty completeLatency ${counts}`),
    ...prefixFields("outputStats[]", `stream completeLatency ${counts}`),
    ...prefixFields("executorStats[]", `id encodedId uptime host port completeLatency workerLogLink ${counts}`),
  ],
  "topology/ID/logconfig": ["namedLoggerLevels"],
  "owner-resources": [...prefixFields("owners[]", owner), "schedulerDisplayResource"],
  "owner-resources/OWNER": [...owner.split(" "), ...prefixFields("topologies[]", topology)],
  "history/summary": ["topo-history"],
};

/**
 * Checks behaviour observed in Storm 2.8.3's UI that its documentation omits or contradicts. Needs one running
 * topology.
 */
export async function assertLikeStormUi(url: string): Promise<void> {
  const get = async <T>(path: string) => (await (await fetch(`${url}/api/v1/${path}`)).json()) as T;
  const [{ id } = { id: "" }] = (await get<UiResponses["topology/summary"]>("topology/summary")).topologies;
  const fetchPage = (query: string) => get<UiTopology>(`topology/${id}${query}`);
  const hasAcker = async (query: string) => (await fetchPage(query)).bolts.some(({ boltId }) => boltId === "__acker");
  const fetchSpout = async () =>
    get<UiComponent>(`topology/${id}/component/${(await fetchPage("")).spouts[0]?.spoutId}`);
  const summary = await eventually(async () => (await fetchSpout()).spoutSummary?.[0], timeouts.command, "numbers");
  await eventually(async () => (await hasAcker("?sys=true")) || undefined, timeouts.command, "an acker");
  assert.deepEqual(await Promise.all(["?sys=1", "?sys=true", "?sys=True"].map(hasAcker)), [false, true, true]);
  const { workers, owner, spouts } = await fetchPage("");
  assert.deepEqual([...new Set(workers.map((each) => each.owner))], [owner]);
  assert.ok((await get<{ "topo-history": string[] }>("history/summary"))["topo-history"].includes(id));
  assert.deepEqual([typeof summary.completeLatency, typeof spouts[0]?.completeLatency], ["number", "string"]);
}

/** Returns the fields that `value` lacks. In a list, one of the elements must have the field. */
export function findMissingFields(value: unknown, fields: readonly string[]): string[] {
  return fields.filter((field) => !has(value, field.split("/")));
}

function has(value: unknown, [step, ...rest]: readonly string[]): boolean {
  if (step === undefined) return true;
  const name = step.replace(/\[\]$/, "");
  if (typeof value !== "object" || value === null || !Object.hasOwn(value, name)) return false;
  const found = (value as Record<string, unknown>)[name];
  return name === step ? has(found, rest) : Array.isArray(found) && found.some((one) => has(one, rest));
}

function prefixFields(prefix: string, names: string): string[] {
  return names.split(" ").map((name) => `${prefix}/${name}`);
}
