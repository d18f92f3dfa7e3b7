/**
 * Supports user-written schedulers, which are functions from supervisors and topologies to slots
 * (see docs/cluster/07-scheduler.md).
 * This file builds the input, validates the output, and distributes the executors over the chosen slots.
 */
import { inspect } from "node:util";
import { compareText, must } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { buildSchedule } from "./build-schedule.ts";
import { buildCluster, type Cluster } from "./cluster.ts";
import { assignRoundRobin, findBadSlots, scheduleByDefault } from "./even-scheduler.ts";
import type { ClusterSnapshot, Schedule, Slot } from "./snapshot.ts";

/** The two arguments of a custom scheduler function. A slot is written `host:port`. */
export interface SchedulerInput {
  readonly supervisors: readonly {
    readonly id: string;
    readonly host: string;
    /** All assignable slots of the supervisor, whether in use or free. */
    readonly slots: readonly string[];
  }[];
  /** Oldest topology first. */
  readonly topologies: readonly {
    readonly id: string;
    readonly name: string;
    readonly numWorkers: number;
    /** The topology's current slots. A slot may belong to no listed supervisor, because workers outlive supervisors. */
    readonly slots: readonly string[];
    /** The ids of the supervisors that cannot run the topology. Absent if all can. */
    readonly closedSupervisors?: readonly string[];
  }[];
}

/** The slots of each topology, by its id. */
export type SchedulerOutput = Readonly<Record<string, readonly string[]>>;

/** `ask` calls the user's function, and resolves with its result or the reason why it failed. */
export async function scheduleByFunction(
  snapshot: ClusterSnapshot,
  minWorkerCpu: number,
  ask: (input: SchedulerInput) => Promise<{ readonly output: unknown } | { readonly fault: string }>,
): Promise<Schedule & { readonly fault: string | null }> {
  const cluster = buildCluster(snapshot, minWorkerCpu);
  const input = buildSchedulerInput(cluster);
  const response = await ask(input);
  const fault = "fault" in response ? response.fault : (findScheduleProblem(input, response.output)?.en ?? null);
  // Fall back to the default scheduler, because dead workers still need new slots.
  if ("fault" in response || fault !== null) {
    scheduleByDefault(cluster, cluster.topologies);
    return { ...buildSchedule(cluster), fault };
  }
  applyOutput(cluster, response.output as SchedulerOutput);
  const lacks = cluster.topologies.flatMap((topology) => {
    const got = cluster.getWorkers(topology).length;
    const desired = topology.usefulWorkers;
    const text = {
      en: `The scheduler assigned ${got} of ${desired} requested slots`,
      zh: `需要 ${desired} 个 slot，调度器分配了 ${got} 个`,
    };
    return got < desired ? [[topology.id, { ...text, isWithheld: true }] as const] : [];
  });
  return { ...buildSchedule(cluster, new Map(lacks)), fault };
}

/** Returns why the output is invalid, or null if it is a `SchedulerOutput` that can be applied. */
export function findScheduleProblem(
  { supervisors, topologies }: SchedulerInput,
  output: unknown,
): (Text & { readonly reason: string }) | null {
  if (typeof output !== "object" || output === null || Object.getPrototypeOf(output) !== Object.prototype) {
    const example = '{ "TOPOLOGY-ID": ["HOST:PORT"] }';
    return {
      reason: "not-an-object",
      en: `schedule must return an object like ${example}`,
      zh: `schedule 必须返回 ${example} 这样的对象`,
    };
  }
  const owners = new Map<string, string>();
  for (const { id, numWorkers, slots: now, closedSupervisors = [] } of topologies) {
    const slots: unknown = Object.hasOwn(output, id) ? (output as SchedulerOutput)[id] : undefined;
    if (!Array.isArray(slots))
      return {
        reason: "missing-slot-list",
        en: `the result has no list of slots for ${id}`,
        zh: `返回结果中缺少 ${id} 的 slot 列表`,
      };
    const offered = supervisors.flatMap((each) => (closedSupervisors.includes(each.id) ? [] : each.slots));
    for (const slot of slots) {
      if (!offered.includes(slot) && !now.includes(slot)) {
        const shown = inspect(slot, { breakLength: Number.POSITIVE_INFINITY }).slice(0, 60);
        const en = `${id} was assigned ${shown}, but that slot is not available to it on any supervisor`;
        return { reason: "unknown-slot", en, zh: `${shown} 被分配给 ${id}，但没有 supervisor 为其提供该 slot` };
      }
      const owner = owners.get(slot);
      if (owner !== undefined) {
        const { en, zh } =
          owner === id
            ? { en: `both times to ${id}`, zh: `两次都分配给 ${id}` }
            : { en: `to ${owner} and to ${id}`, zh: `分别分配给 ${owner} 和 ${id}` };
        return {
          reason: "slot-assigned-twice",
          en: `slot ${slot} was assigned twice, ${en}`,
          zh: `slot ${slot} 被重复分配：${zh}`,
        };
      }
      owners.set(slot, id);
    }
    if (slots.length > Math.max(numWorkers, now.length)) {
      const en = `${id} was assigned ${slots.length} slots, but its numWorkers is ${numWorkers}`;
      return {
        reason: "too-many-slots",
        en,
        zh: `为 ${id} 分配了 ${slots.length} 个 slot，但其 numWorkers 为 ${numWorkers}`,
      };
    }
  }
  return null;
}

function buildSchedulerInput(cluster: Cluster): SchedulerInput {
  return {
    supervisors: [...cluster.nodes]
      .filter(({ supervisor, open }) => supervisor !== undefined && open)
      .map(({ id, host, ports }) => ({ id, host, slots: ports.map((port) => formatSlot(cluster, { node: id, port })) }))
      .sort((a, b) => compareText(a.host, b.host)),
    topologies: cluster.topologies.map((topology) => {
      const { id, name, closedNodes } = topology.details;
      const slots = cluster.getWorkers(topology).map(({ slot }) => formatSlot(cluster, slot));
      const closed = closedNodes === undefined ? {} : { closedSupervisors: [...closedNodes] };
      return { id, name, numWorkers: topology.usefulWorkers, slots, ...closed };
    }),
  };
}

/** A worker that keeps its slot keeps its executors, too, unless they must be redistributed to stay even. */
function applyOutput(cluster: Cluster, output: SchedulerOutput): void {
  const known = new Map<string, Slot>();
  for (const { id: node, ports, workers } of cluster.nodes)
    for (const port of [...ports, ...workers.keys()]) known.set(formatSlot(cluster, { node, port }), { node, port });
  for (const topology of cluster.topologies)
    for (const { slot } of cluster.getWorkers(topology))
      if (!output[topology.id]?.includes(formatSlot(cluster, slot))) cluster.free(slot);
  for (const topology of cluster.topologies) {
    const slots = (output[topology.id] ?? []).map((name) => must(known.get(name), `slot ${name}`));
    const workers = cluster.getWorkers(topology);
    if (workers.length === slots.length && cluster.listUnassigned(topology).length === 0) continue;
    for (const { slot } of findBadSlots(workers, topology.executors.length, slots.length)) cluster.free(slot);
    const empty = slots.filter((slot) => cluster.findWorker(slot) === undefined && cluster.mayReassign(slot));
    assignRoundRobin(cluster, topology, empty);
  }
}

function formatSlot(cluster: Cluster, { node, port }: Slot): string {
  return `${cluster.getNode(node).host}:${port}`;
}
