/**
 * Finds the states of a cluster's topologies. The topologies are listed by nimbus, or else by ZooKeeper, or else taken
 * from the workers in the plan. Their components are read from a supervisor's disk (docs/design/state.md).
 */
import type { Calls } from "../../src/network/rpc/index.ts";
import type { Nimbus, TopologySummary } from "../../src/platform/wire/thrift/index.ts";
import { type Runtime, stretchTimeout, withTimeout } from "../../src/runtime/index.ts";
import type { ClusterState } from "../../src/storm/cluster-state/index.ts";
import { getZooKeeperSettings, readStormConf } from "../../src/storm/conf/index.ts";
import { type Conf, listAllSqliteFiles } from "../../src/storm/topology/states.ts";
import { parseTopologyName } from "../../src/storm/topology/topology-id.ts";
import { toInternalLayout } from "../cluster/compute-layout.ts";
import type { ClusterLayout, Node } from "../cluster/layout.ts";
import { getTraits } from "../cluster/target-traits.ts";
import { listSteps, type Plan, stopsOrphan } from "../plan/actions.ts";
import type { Loss } from "../plan/loss.ts";
import { listKeptComponents, listMemoryLoss, type StateFacts, type TopologyStates } from "../plan/losses.ts";
import { callAnyNimbus, fetchClusterSummary } from "../processes/call-nimbus.ts";
import { readCodeCopy } from "../processes/lost-code.ts";
import type { WorkerProcess } from "../processes/workers.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { ProcessRow } from "../site/site.ts";
import { createSite } from "./create-site.ts";
import { findOtherNimbus } from "./other-cluster.ts";
import { queryClusterTransactional } from "./stored-state.ts";

type NimbusCalls = Calls<typeof Nimbus.methods>;
type Placement = Pick<TopologyStates, "id" | "name" | "slots">;

/** The total timeout for the calls to nimbus, and separately for the calls to ZooKeeper. */
const responseTimeoutMs = 3000;

export async function fetchStateFacts(
  context: ProvisionContext,
  layout: ClusterLayout,
  plan: Plan,
): Promise<StateFacts> {
  const { runtime, hosts } = context;
  // Planning has already logged in to every reachable host, so this does not prompt for a password.
  await waitForResponse(runtime, hosts.enter(layout.spec));
  const [otherNimbus, topologies, records] = await Promise.all([
    waitForResponse(runtime, findOtherNimbus(runtime, layout)),
    waitForResponse(runtime, callAnyNimbus(runtime, layout, fetchTopologies)),
    queryClusterTransactional(context, layout, listAllSqliteFiles),
  ]);
  // If the nimbus at this address belongs to another cluster, the ZooKeeper may too, so ignore its records.
  const files = otherNimbus === null ? records : null;
  if (otherNimbus === null && topologies !== null) return { topologies, files };
  const stored = files === null ? null : await fetchPlacements(runtime, layout);
  const placements = stored ?? listPlannedPlacements(layout, plan);
  const read: TopologyStates[] = [];
  for (const placement of placements) read.push(await readStates(context, layout, plan, placement));
  return { topologies: read, files: stored === null ? null : files };
}

/**
 * Returns the in-memory states that would be lost if these processes stopped. It reads the supervisors' disks first,
 * and queries the daemons only if it finds such states.
 */
export async function fetchWorkerLosses(
  context: ProvisionContext,
  layout: ClusterLayout,
  rows: readonly ProcessRow[],
): Promise<Loss[]> {
  const losses = new Map<string, Loss>();
  const workers = rows.filter(({ pid }) => pid !== null);
  for (const [id, nodeName] of new Map(workers.map(({ topology, node }) => [topology, node]))) {
    const node = layout.nodes.find((each) => each.name === nodeName);
    if (id === null || node === undefined) continue;
    const name = parseTopologyName(id);
    const code = await readCode(context, layout, node, id).catch(() => null);
    if (code === null) losses.set(id, { kind: "unknown", location: "workers", name, topology: null });
    else
      for (const loss of listMemoryLoss(name, listKeptComponents(code.topology, code.conf), false))
        losses.set(id, loss);
  }
  if (losses.size === 0) return [];
  // Leave out killed topologies, because their workers are about to stop anyway.
  await waitForResponse(context.runtime, context.hosts.enter(layout.spec));
  const running = await fetchPlacements(context.runtime, layout);
  const found = running === null ? [...losses.values()] : running.flatMap(({ id }) => losses.get(id) ?? []);
  const canDrain = await isNimbusResponding(context.runtime, layout);
  return found.filter((loss) => !canDrain || loss.kind !== "memory" || loss.isJava === true);
}

/** True if a nimbus is the leader, and responds in time. */
export async function isNimbusResponding(runtime: Runtime, layout: ClusterLayout): Promise<boolean> {
  return (await waitForResponse(runtime, fetchClusterSummary(runtime, layout))) !== null;
}

/** Waits for a result, and returns null on failure or timeout. */
export function waitForResponse<T>(
  { timers }: Runtime,
  answer: Promise<T>,
  timeoutMs = responseTimeoutMs,
): Promise<T | null> {
  return withTimeout<T | null>(timers, stretchTimeout(timers, timeoutMs), answer, () => null).catch(() => null);
}

async function fetchTopologies(calls: NimbusCalls): Promise<TopologyStates[]> {
  const running = (await calls.getClusterInfo()).topologies.filter(({ status }) => status !== "KILLED");
  return Promise.all(running.map((summary) => fetchTopology(calls, summary)));
}

async function fetchTopology(calls: NimbusCalls, { id, name }: TopologySummary): Promise<TopologyStates> {
  const [topology, conf, { executors }] = await Promise.all([
    calls.getUserTopology({ id }),
    calls.getTopologyConf({ id }),
    calls.getTopologyInfoWithOpts({ id, options: { num_err_choice: "NONE" } }),
  ]);
  const slots = executors.map(({ host, port }) => ({ host, port }));
  return { id, name, slots, canDrain: true, ...listKeptComponents(topology, JSON.parse(conf) as Conf) };
}

/** Reads where each topology's workers run. Returns null if ZooKeeper does not respond. */
async function fetchPlacements(runtime: Runtime, { clientYaml }: ClusterLayout): Promise<Placement[] | null> {
  const { openClusterState } = await import("../../src/storm/cluster-state/index.ts");
  const { conf } = await readStormConf(runtime, { file: clientYaml, candidates: [], overrides: [] });
  const options = {
    connectionTimeoutMs: stretchTimeout(runtime.timers, responseTimeoutMs),
    skipsSlowServers: true,
    isStrict: true,
  };
  const state = openClusterState(runtime, { ...getZooKeeperSettings(conf), ...options });
  return waitForResponse(runtime, readPlacements(state)).finally(() => state.close());
}

async function readPlacements(state: ClusterState): Promise<Placement[]> {
  const [bases, assignments] = await Promise.all([state.getStormBases(), state.getAssignments()]);
  return [...bases].flatMap(([id, base]) => {
    if (base?.status === "KILLED") return [];
    const assignment = assignments.get(id);
    const slots = [...(assignment?.executor_node_port ?? [])].map(([, { node, port }]) => ({
      host: assignment?.node_host?.get(node) ?? "",
      port: Number([...port][0]),
    }));
    return [{ id, name: parseTopologyName(id), slots }];
  });
}

/** Returns the topologies of the workers that the plan stops, or whose supervisor it restarts. */
function listPlannedPlacements(layout: ClusterLayout, plan: Plan): Placement[] {
  const workers = listSteps(plan)
    .flatMap(({ action }) => (action.kind === "stop" ? [action.process, ...(action.workers ?? [])] : []))
    .filter((each): each is WorkerProcess => "topologyId" in each);
  const { nodes } = toInternalLayout(layout);
  const toSlot = ({ pidFile, port }: WorkerProcess) => ({
    host: nodes.find(({ folder }) => pidFile.startsWith(`${folder}/`))?.address ?? "",
    port,
  });
  return [...Map.groupBy(workers, ({ topologyId }) => topologyId)].map(([id, own]) => ({
    id,
    name: parseTopologyName(id),
    slots: own.map(toSlot),
  }));
}

/** Reads a topology's states from the hosts in the plan only, because other hosts may be down. */
async function readStates(
  context: ProvisionContext,
  layout: ClusterLayout,
  plan: Plan,
  placement: Placement,
): Promise<TopologyStates> {
  const reached = listSteps(plan).flatMap(({ node, action }) => (action.kind === "left" ? [] : [node]));
  for (const node of layout.nodes) {
    if (!getTraits(layout.spec).sharesMachine && !reached.includes(node.name)) continue;
    const code = await readCode(context, layout, node, placement.id).catch(() => null);
    if (code !== null) return { ...placement, ...listKeptComponents(code.topology, code.conf) };
  }
  // Nothing can be read about a topology whose files were deleted, and refusing would leave no way to stop it.
  const isOrphaned = listSteps(plan).some(({ action }) => stopsOrphan(action));
  return { ...placement, inMemory: [], withPosition: [], isUnknown: placement.slots.length > 0 && !isOrphaned };
}

/** Rejects if the node's supervisor has no copy of the topology. Returns null if the copy is damaged. */
async function readCode(context: ProvisionContext, layout: ClusterLayout, node: Node, id: string) {
  return readCodeCopy(await createSite(context, layout).openFiles(node), node, id);
}
