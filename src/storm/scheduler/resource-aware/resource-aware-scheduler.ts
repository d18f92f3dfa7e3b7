/**
 * Storm's ResourceAwareScheduler. It places topologies by priority, each whole or not at all. A topology that does not fit drives out those
 * of lower priority, the lowest first. Source: its code and Resource_Aware_Scheduler_overview, 2.8.
 */
import { type Conf, isSystemId } from "../../topology/index.ts";
import { fullyScheduled } from "../build-schedule.ts";
import type { Cluster } from "../cluster.ts";
import type { PlannedTopology } from "../planned-topology.ts";
import { addOffers, emptyOffer } from "../resources.ts";
import { Demand } from "./demand.ts";
import { collectLiveNodes, type LiveNodes } from "./node-order.ts";
import { sortByPriority, type UserPools } from "./priority-order.ts";
import { Search } from "./search.ts";

export type ResourceRules = Readonly<ReturnType<typeof readResourceRules>>;

/** `conf`: that of nimbus. */
export function readResourceRules(conf: Conf) {
  const count = (key: string, missing: number): number => {
    const value = conf[key];
    return typeof value === "number" ? value : missing;
  };
  return {
    pools: parseUserPools(conf["resource.aware.scheduler.user.pools"]),
    /** The most searches for one topology. Each search drives out more topologies. */
    attemptsMax: count("resource.aware.scheduler.max.topology.scheduling.attempts", 5),
    /** The most placements that a search may try. */
    statesMax: count("resource.aware.scheduler.constraint.max.state.search", 100_000),
  };
}

/** Returns a message for each topology. */
export function scheduleByResources(cluster: Cluster, rules: ResourceRules): ReadonlyMap<string, string> {
  const total = [...cluster.nodes].reduce((sum, { offer }) => addOffers(sum, offer), emptyOffer);
  const ordered = sortByPriority(cluster.topologies, total, rules.pools);
  const messages = new Map<string, string>();
  const neighbourhood = collectLiveNodes(cluster);
  for (const [index, topology] of ordered.entries()) {
    if (cluster.listUnassigned(topology).length === 0) {
      messages.set(topology.id, fullyScheduled);
      continue;
    }
    const behind = ordered.slice(index + 1).reverse();
    messages.set(topology.id, placeTopology(cluster, neighbourhood, topology, behind, rules));
  }
  return messages;
}

/**
 * Places a topology, and returns a message about it. The cluster stays unchanged when the topology does not fit. `behind`: topologies of
 * lower priority, the lowest first.
 */
function placeTopology(
  cluster: Cluster,
  neighbourhood: LiveNodes,
  topology: PlannedTopology,
  behind: readonly PlannedTopology[],
  rules: ResourceRules,
): string {
  const statesMax = Math.min(rules.statesMax, getMaxStates(topology));
  const refusal = refuse(cluster, neighbourhood, topology, statesMax);
  if (refusal !== null) return refusal;
  const before = cluster.moment;
  const demand = new Demand(cluster, topology);
  for (let attempt = 0; attempt < rules.attemptsMax; attempt++) {
    const trial = cluster.moment;
    demand.onSearchStart();
    let failure = "";
    if (demand.mayFit()) {
      const { success, message } = new Search(cluster, neighbourhood, topology, statesMax).run();
      if (success) return `Running - ${message}`;
      failure = ` ${message}`;
    }
    demand.onSearchFailed(cluster);
    cluster.rollBackTo(trial);
    if (!evict(cluster, behind, demand)) {
      cluster.rollBackTo(before);
      const lead = "Not enough resources to schedule after evicting lower priority topologies.";
      return `${lead} ${demand.describeShortage()}${failure}`;
    }
  }
  cluster.rollBackTo(before);
  const { id } = topology;
  const lead = `Failed to make enough resources for ${id} by evicting lower priority topologies within ${rules.attemptsMax} attempts.`;
  return `${lead} ${demand.describeShortage()}`;
}

/** Returns false when there is no topology to drive out. */
function evict(cluster: Cluster, behind: readonly PlannedTopology[], demand: Demand): boolean {
  let drivenOut = false;
  for (const topology of behind) {
    const workers = cluster.getWorkers(topology);
    if (workers.length === 0) continue;
    demand.onEvicted(topology, workers);
    for (const { slot } of workers) cluster.free(slot);
    drivenOut = true;
    if (demand.mayFit()) break;
  }
  return drivenOut;
}

/** Returns a reason why no search is worth trying. */
function refuse(
  cluster: Cluster,
  neighbourhood: LiveNodes,
  topology: PlannedTopology,
  statesMax: number,
): string | null {
  const { details } = topology;
  const strategy = details.conf["topology.scheduler.strategy"];
  if (typeof strategy === "string" && !strategies.has(strategy.replace(/^.*\./, ""))) {
    return `Unsuccessful in scheduling - there is no topology strategy ${strategy} here; leave topology.scheduler.strategy out`;
  }
  if (neighbourhood.nodes.length === 0) return "No available nodes to schedule tasks on!";
  if (!details.components.some(({ kind, id }) => kind === "spout" && !isSystemId(id))) return "Cannot find a Spout!";
  const waiting = cluster.listUnassigned(topology).length;
  return waiting < statesMax
    ? null
    : `Unassigned executor count (${waiting}) is greater than searchable state count ${statesMax}`;
}

/** In Storm 2.8, the two differ only in their names. */
const strategies = new Set(["DefaultResourceAwareStrategy", "GenericResourceAwareStrategy"]);

function getMaxStates({ details }: PlannedTopology): number {
  const states = details.conf["topology.ras.constraint.max.state.search"];
  return typeof states === "number" ? states : 10_000;
}

function parseUserPools(value: unknown): UserPools {
  if (typeof value !== "object" || value === null) return new Map();
  return new Map(
    Object.entries(value as Record<string, { cpu?: number; memory?: number } | null>).map(([user, pool]) => [
      user,
      { cpu: pool?.cpu ?? 0, memory: pool?.memory ?? 0 },
    ]),
  );
}
