/**
 * Storm's ResourceAwareScheduler. It places topologies by priority, each whole or not at all. A topology that does not
 * fit evicts those of lower priority, the lowest first. Source: its code and Resource_Aware_Scheduler_overview, 2.8.
 */

import { verbatim } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { fullyScheduled } from "../../../platform/i18n/storm-texts.ts";
import { type Conf, isSystemId } from "../../topology/index.ts";
import type { Cluster } from "../cluster.ts";
import type { PlannedTopology } from "../planned-topology.ts";
import { addOffers, emptyOffer } from "../resources.ts";
import { Demand } from "./demand.ts";
import { collectLiveNodes, type LiveNodes } from "./node-order.ts";
import { sortByPriority, type UserPools } from "./priority-order.ts";
import { Search } from "./search.ts";

export type ResourceRules = Readonly<ReturnType<typeof readResourceRules>>;

/** `conf` is the configuration of nimbus. */
export function readResourceRules(conf: Conf) {
  const count = (key: string, missing: number): number => {
    const value = conf[key];
    return typeof value === "number" ? value : missing;
  };
  return {
    pools: parseUserPools(conf["resource.aware.scheduler.user.pools"]),
    /** The maximum number of searches per topology. Each retry evicts more topologies. */
    attemptsMax: count("resource.aware.scheduler.max.topology.scheduling.attempts", 5),
    /** The maximum number of placements that a search may try. */
    statesMax: count("resource.aware.scheduler.constraint.max.state.search", 100_000),
  };
}

/** Returns a message for each topology. */
export function scheduleByResources(cluster: Cluster, rules: ResourceRules): ReadonlyMap<string, Text> {
  const total = [...cluster.nodes].reduce((sum, { offer }) => addOffers(sum, offer), emptyOffer);
  const ordered = sortByPriority(cluster.topologies, total, rules.pools);
  const messages = new Map<string, Text>();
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
 * Places a topology, and returns a message about it. The cluster stays unchanged when the topology does not fit.
 * `behind`: topologies of lower priority, the lowest first.
 */
function placeTopology(
  cluster: Cluster,
  neighbourhood: LiveNodes,
  topology: PlannedTopology,
  behind: readonly PlannedTopology[],
  rules: ResourceRules,
): Text {
  const statesMax = Math.min(rules.statesMax, getMaxStates(topology));
  const refusal = refuse(cluster, neighbourhood, topology, statesMax);
  if (refusal !== null) return refusal;
  const before = cluster.moment;
  const demand = new Demand(cluster, topology);
  for (let attempt = 0; attempt < rules.attemptsMax; attempt++) {
    const trial = cluster.moment;
    demand.onSearchStart();
    let failure = verbatim("");
    if (demand.mayFit()) {
      const { success, message } = new Search(cluster, neighbourhood, topology, statesMax).run();
      if (success) return { en: `Running - ${message.en}`, zh: message.zh };
      failure = { en: ` ${message.en}`, zh: message.zh };
    }
    demand.onSearchFailed(cluster);
    cluster.rollBackTo(trial);
    if (!evict(cluster, behind, demand)) {
      cluster.rollBackTo(before);
      const lead = {
        en: "Not enough resources to schedule after evicting lower priority topologies.",
        zh: "驱逐低优先级的 topology 后，资源仍然不足。",
      };
      const shortage = demand.describeShortage();
      return { en: `${lead.en} ${shortage.en}${failure.en}`, zh: `${lead.zh}${shortage.zh}${failure.zh}` };
    }
  }
  cluster.rollBackTo(before);
  const { id } = topology;
  const lead = {
    en: `Failed to make enough resources for ${id} by evicting lower priority topologies within ${rules.attemptsMax} attempts.`,
    zh: `已尝试 ${rules.attemptsMax} 次驱逐优先级更低的 topology，${id} 的资源仍然不够。`,
  };
  const shortage = demand.describeShortage();
  return { en: `${lead.en} ${shortage.en}`, zh: `${lead.zh}${shortage.zh}` };
}

/** Returns false when there is no topology to evict. */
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

/** Returns the reason if the topology cannot be scheduled by any search. */
function refuse(cluster: Cluster, neighbourhood: LiveNodes, topology: PlannedTopology, statesMax: number): Text | null {
  const { details } = topology;
  const strategy = details.conf["topology.scheduler.strategy"];
  if (typeof strategy === "string" && !strategies.has(strategy.replace(/^.*\./, ""))) {
    return {
      en: `Unsuccessful in scheduling - topology strategy ${strategy} is not supported; remove topology.scheduler.strategy`,
      zh: `调度失败：不支持策略 ${strategy}，请删除 topology.scheduler.strategy`,
    };
  }
  if (neighbourhood.nodes.length === 0)
    return { en: "No available nodes to schedule tasks on!", zh: "没有可以运行 task 的节点" };
  if (!details.components.some(({ kind, id }) => kind === "spout" && !isSystemId(id)))
    return { en: "Cannot find a Spout!", zh: "找不到 spout" };
  const waiting = cluster.listUnassigned(topology).length;
  return waiting < statesMax
    ? null
    : {
        en: `Unassigned executor count (${waiting}) is greater than searchable state count ${statesMax}`,
        zh: `未分配的 executor 有 ${waiting} 个，超过了可搜索的状态数 ${statesMax}`,
      };
}

/** In Storm 2.8, these two strategies differ only in their names. */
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
