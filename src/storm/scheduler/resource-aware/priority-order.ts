/**
 * Sorts topologies by Storm's DefaultSchedulingPriorityStrategy. A user's topologies are ordered by priority, then by
 * age. Each step picks the user whose next topology exceeds the guarantee in `resource.aware.scheduler.user.pools`
 * least. Source: Resource_Aware_Scheduler_overview, 2.8.
 */
import type { PlannedTopology } from "../planned-topology.ts";
import type { Offer } from "../resources.ts";
import { computeRequired } from "./demand.ts";

/** The cpu and memory (MB) that each user is guaranteed. */
export type UserPools = ReadonlyMap<string, { readonly cpu: number; readonly memory: number }>;

/** `total` is the combined capacity of all supervisors. */
export function sortByPriority(
  topologies: readonly PlannedTopology[],
  total: Offer,
  pools: UserPools,
): PlannedTopology[] {
  const left = { cpu: total.cpu, memory: total.memory };
  let users = groupByUser(topologies, pools);
  const ordered: PlannedTopology[] = [];
  while (users.length > 0) {
    // The sort is stable, so users with equal scores keep their previous order.
    users = [...users].sort((a, b) => computeScore(a, left) - computeScore(b, left));
    const [user] = users;
    const next = user?.waiting.shift();
    if (user === undefined || next === undefined) {
      users.shift();
      continue;
    }
    const { cpu, memory } = next.required;
    user.cpu += cpu;
    user.memory += memory;
    left.cpu -= cpu;
    left.memory -= memory;
    ordered.push(next.topology);
  }
  return ordered;
}

interface Amount {
  cpu: number;
  memory: number;
}

interface WaitingTopology {
  readonly topology: PlannedTopology;
  readonly required: Readonly<Amount>;
}

interface User extends Amount {
  readonly guaranteed: Readonly<Amount>;
  readonly waiting: WaitingTopology[];
}

function groupByUser(topologies: readonly PlannedTopology[], pools: UserPools): User[] {
  const owners = [...new Set(topologies.map(({ details }) => details.owner))].sort();
  return owners.map((owner) => ({
    cpu: 0,
    memory: 0,
    guaranteed: pools.get(owner) ?? { cpu: 0, memory: 0 },
    waiting: topologies
      .filter(({ details }) => details.owner === owner)
      .sort((a, b) => getPriority(a) - getPriority(b) || compareByAge(a, b))
      .map((topology) => ({ topology, required: computeRequired(topology) })),
  }));
}

/** Returns a negative number while the user stays within the guarantee. */
function computeScore({ cpu, memory, guaranteed, waiting: [next] }: User, left: Readonly<Amount>): number {
  if (next === undefined || left.cpu <= 0 || left.memory <= 0) return Number.MAX_VALUE;
  const cpuScore = (cpu + next.required.cpu - guaranteed.cpu) / left.cpu;
  const memoryScore = (memory + next.required.memory - guaranteed.memory) / left.memory;
  return Math.max(cpuScore, memoryScore);
}

function getPriority({ details }: PlannedTopology): number {
  const priority = details.conf["topology.priority"];
  return typeof priority === "number" ? priority : lowestPriority;
}

/** Storm's default `topology.priority`. */
const lowestPriority = 29;

function compareByAge({ details: a }: PlannedTopology, { details: b }: PlannedTopology): number {
  return a.launchTimeSecs - b.launchTimeSecs || (a.id < b.id ? -1 : 1);
}
