/** Turns the cluster at the end of a round into nimbus's answer: assignments, and a sentence for each topology. */
import { notEnoughSlots } from "../../runtime/index.ts";
import { topologyHostKey } from "../topology/index.ts";
import type { Cluster } from "./cluster.ts";
import type { PlannedTopology } from "./planned-topology.ts";
import type { AssignedWorker, Schedule, TopologyStatus } from "./snapshot.ts";

/** `messages`: the scheduler's own words, by topology id. */
export function buildSchedule(cluster: Cluster, messages: ReadonlyMap<string, string> = new Map()): Schedule {
  const assignments = new Map<string, readonly AssignedWorker[]>();
  const status = new Map<string, TopologyStatus>();
  let slots: string | null = null;
  for (const topology of cluster.topologies) {
    const workers = cluster.getWorkers(topology);
    const unassigned = cluster.listUnassigned(topology).map(({ tasks }) => tasks);
    const wants = messages.has(topology.id) ? null : describeSlotNeed(topology, workers.length, unassigned.length);
    const host = topology.details.conf[topologyHostKey];
    const onlyHost = typeof host === "string" ? describeOnlyHost(cluster, host) : null;
    if (wants !== null) slots ??= explainNoSlots(cluster);
    assignments.set(
      topology.id,
      workers.map(({ slot, executors, resources }) => ({
        slot,
        executors: executors.map(({ tasks }) => tasks).sort(([a], [b]) => a - b),
        resources,
      })),
    );
    status.set(topology.id, {
      message:
        messages.get(topology.id) ??
        (wants === null
          ? `${fullyScheduled}${onlyHost === null ? "" : ` on ${host} (${topologyHostKey})`}`
          : `${notEnoughSlots} ${wants}: ${onlyHost ?? slots}`),
      unassigned,
      workers: workers.length,
    });
  }
  return { assignments, status };
}

export const fullyScheduled = "Fully Scheduled";

/** Says what the missing slots are needed for. Null: none is missing. */
function describeSlotNeed(
  { usefulWorkers, executors }: PlannedTopology,
  workers: number,
  waiting: number,
): string | null {
  if (waiting > 0) return `for ${waiting} of ${executors.length} executors`;
  return workers >= usefulWorkers ? null : `for ${usefulWorkers} workers, so all executors run in ${workers}`;
}

function describeOnlyHost(cluster: Cluster, host: string): string {
  const isThere = [...cluster.nodes].some(({ supervisor }) => supervisor?.host === host);
  return `${topologyHostKey} is ${host}, and ${isThere ? "it has no free slot" : "no supervisor runs there"}`;
}

/** Says why there are no slots. */
function explainNoSlots(cluster: Cluster): string {
  let all = 0;
  let closed = 0;
  let dead = 0;
  for (const { id, supervisor, open } of cluster.nodes) {
    if (supervisor === undefined) continue;
    const slots = new Set(supervisor.ports).size;
    all += slots;
    if (open) dead += cluster.deadPorts.get(id)?.size ?? 0;
    else closed += slots;
  }
  if (all === 0) return "no supervisor offers a slot";
  const parts = [
    `${all} in all`,
    `${cluster.countFreeSlots()} free`,
    ...(dead === 0 ? [] : [`${dead} of dead workers, free in the next round`]),
    ...(closed === 0 ? [] : [`${closed} on hosts closed to it`]),
  ];
  return parts.join(", ");
}
