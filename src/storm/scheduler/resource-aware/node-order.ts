/**
 * Sorts the candidate hosts for an executor, and the nodes within each host. Those with more executors of the same
 * topology come first, then those with more of the requested resources, compared with their neighbours. All hosts count
 * as one rack. Source: Storm's NodeSorterHostProximity and Resource_Aware_Scheduler_overview ("Node Selection
 * Enhancements"), 2.8.
 */
import { must } from "../../../platform/base/index.ts";
import type { Cluster } from "../cluster.ts";
import type { PlannedTopology } from "../planned-topology.ts";
import { addOffers, type Offer, type Request } from "../resources.ts";
import { LazySorted } from "./lazy-sorted.ts";

/** A host or a node, with the ids of its nodes. */
interface Group {
  readonly id: string;
  readonly nodes: readonly string[];
}

export type LiveNodes = ReturnType<typeof collectLiveNodes>;

/** Returns the running nodes and their hosts. They stay the same for a whole round. */
export function collectLiveNodes(cluster: Cluster) {
  const alive = [...cluster.nodes].filter(({ supervisor, open }) => supervisor !== undefined && open);
  const hosts = [...Map.groupBy(alive, ({ host }) => host)]
    .map(([id, members]): Group => ({ id, nodes: members.map((node) => node.id) }))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  return { nodes: alive.map(({ id }) => id), hosts };
}

export type Candidates = ReturnType<typeof selectCandidates>;

/** Returns the candidate hosts for one topology. They do not change during a search. */
export function selectCandidates({ nodes, hosts }: LiveNodes, { greylisted }: Cluster, { details }: PlannedTopology) {
  const listNamedNodes = (key: string) =>
    parseHostNames(details.conf[key])
      .flatMap((host) => hosts.find(({ id }) => id === host)?.nodes ?? [])
      .filter((id) => !greylisted.has(id));
  const favoured = listNamedNodes("topology.scheduler.favored.nodes");
  const unfavoured = listNamedNodes("topology.scheduler.unfavored.nodes").filter((id) => !favoured.includes(id));
  return { hosts, favoured, avoided: [...unfavoured, ...nodes.filter((id) => greylisted.has(id))] };
}

/** Sorts the hosts eagerly and each host's nodes lazily. The result can be iterated several times. */
export function sortNodes(
  { hosts, favoured, avoided }: Candidates,
  cluster: Cluster,
  topology: PlannedTopology,
  request: Request,
): Iterable<string> {
  const judge: ScoringContext = { cluster, request, placed: countPlacedByNode(cluster, topology) };
  const best = sortGroups(hosts, judge);
  const special = new Set([...favoured, ...avoided]);
  const inside = new Map<Group, Iterable<Group>>();
  return {
    *[Symbol.iterator]() {
      yield* favoured;
      for (const host of best) {
        const nodes =
          inside.get(host) ??
          sortGroups(
            host.nodes.map((id) => ({ id, nodes: [id] })),
            judge,
          );
        inside.set(host, nodes);
        for (const { id } of nodes) if (!special.has(id)) yield id;
      }
      yield* avoided;
    },
  };
}

interface ScoringContext {
  readonly cluster: Cluster;
  readonly request: Request;
  /** The number of this topology's executors on each node. */
  readonly placed: ReadonlyMap<string, number>;
}

interface ScoredGroup {
  readonly group: Group;
  readonly placed: number;
  readonly average: number;
  readonly minimum: number;
}

function sortGroups(groups: readonly Group[], judge: ScoringContext): Iterable<Group> {
  const [only] = groups;
  if (only === undefined || groups.length === 1) return groups;
  const offers = groups.map(({ nodes }) => sumAvailable(nodes, judge.cluster));
  const overall = sumOffers(offers);
  const judged = groups.map((group, index): ScoredGroup => {
    const placed = group.nodes.reduce((sum, id) => sum + (judge.placed.get(id) ?? 0), 0);
    return { group, placed, ...computeShare(must(offers[index], "offer"), overall, judge.request) };
  });
  return new LazySorted(judged, isBetter, ({ group }) => group);
}

function isBetter(a: ScoredGroup, b: ScoredGroup): boolean {
  if (a.placed !== b.placed) return a.placed > b.placed;
  if (a.average !== b.average) return a.average > b.average;
  if (a.minimum !== b.minimum) return a.minimum > b.minimum;
  return a.group.id < b.group.id;
}

/**
 * Returns the average and the minimum of the offer's share of each free resource in the cluster. Resources that the
 * request does not need count against the node.
 */
function computeShare(offer: Offer, overall: Offer, request: Request): { average: number; minimum: number } {
  let sum = 0;
  let count = 0;
  let minimum = 1;
  const take = (here: number, all: number): void => {
    if (all === 0) return;
    sum += here / all;
    count++;
    minimum = Math.min(minimum, here / all);
  };
  take(offer.memory, overall.memory);
  take(offer.cpu, overall.cpu);
  for (const [name, all] of overall.generic) {
    const here = offer.generic.get(name) ?? 0;
    take((request.generic.get(name) ?? 0) > 0 ? here : -here, all);
  }
  return { average: count === 0 ? 100 : (sum * 100) / count, minimum: minimum * 100 };
}

function sumAvailable([first = "", ...others]: readonly string[], cluster: Cluster): Offer {
  return others.reduce((sum, id) => addOffers(sum, cluster.getNode(id).available), cluster.getNode(first).available);
}

function sumOffers(offers: readonly Offer[]): Offer {
  if (offers.some(({ generic }) => generic.size > 0)) return offers.reduce(addOffers);
  let memory = 0;
  let cpu = 0;
  for (const offer of offers) {
    memory += offer.memory;
    cpu += offer.cpu;
  }
  return { memory, cpu, generic: new Map() };
}

function countPlacedByNode(cluster: Cluster, topology: PlannedTopology): Map<string, number> {
  const placed = new Map<string, number>();
  for (const { slot, executors } of cluster.getWorkers(topology))
    placed.set(slot.node, (placed.get(slot.node) ?? 0) + executors.length);
  return placed;
}

function parseHostNames(value: unknown): string[] {
  return Array.isArray(value) ? value.filter((host) => typeof host === "string") : [];
}
