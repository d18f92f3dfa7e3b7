/** Converts the cluster at the end of a round into a schedule: assignments and a status message for each topology. */

import type { Text } from "../../platform/i18n/index.ts";
import { fullyScheduled, type SchedulingDetail } from "../../platform/i18n/storm-texts.ts";
import { topologyHostKey } from "../topology/index.ts";
import type { Cluster } from "./cluster.ts";
import type { PlannedTopology } from "./planned-topology.ts";
import type { AssignedWorker, Schedule, TopologyStatus } from "./snapshot.ts";

/** `messages` are the scheduler's status messages, by topology id. */
export function buildSchedule(
  cluster: Cluster,
  messages: ReadonlyMap<string, Text & Partial<SchedulingDetail>> = new Map(),
): Schedule {
  const assignments = new Map<string, readonly AssignedWorker[]>();
  const status = new Map<string, TopologyStatus>();
  let slots: Text | null = null;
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
    const reason = onlyHost ?? slots;
    const text =
      wants === null || reason === null
        ? describeSuccess(host)
        : { en: `${wants.en}: ${reason.en}`, zh: `${wants.zh}：${reason.zh}` };
    status.set(topology.id, {
      message: { lacksSlots: wants !== null, isWithheld: false, ...(messages.get(topology.id) ?? text) },
      unassigned,
      workers: workers.length,
    });
  }
  return { assignments, status };
}

function describeSuccess(host: unknown): Text {
  if (typeof host !== "string") return fullyScheduled;
  return { en: `Fully Scheduled on ${host} (${topologyHostKey})`, zh: `已全部调度到 ${host}（${topologyHostKey}）` };
}

/** Explains what the missing slots are needed for. Returns null if none is missing. */
function describeSlotNeed(
  { usefulWorkers, executors }: PlannedTopology,
  workers: number,
  waiting: number,
): Text | null {
  if (waiting > 0)
    return {
      en: `Not enough slots for ${waiting} of ${executors.length} executors`,
      zh: `slot 不足，${waiting}/${executors.length} 个 executor 未分配`,
    };
  return workers >= usefulWorkers
    ? null
    : {
        en: `Not enough slots for ${usefulWorkers} workers, so all executors run in ${workers}`,
        zh: `slot 不足以运行 ${usefulWorkers} 个 worker，所有 executor 都在 ${workers} 个 worker 中运行`,
      };
}

function describeOnlyHost(cluster: Cluster, host: string): Text {
  const isThere = [...cluster.nodes].some(({ supervisor }) => supervisor?.host === host);
  return {
    en: `${topologyHostKey} is ${host}, but ${isThere ? "that host has no free slots" : "no supervisor is running on that host"}`,
    zh: `${topologyHostKey} 为 ${host}，但${isThere ? "该主机没有空闲 slot" : "该主机上没有运行 supervisor"}`,
  };
}

function explainNoSlots(cluster: Cluster): Text {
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
  if (all === 0) return { en: "no supervisor has any slots", zh: "没有 supervisor 提供 slot" };
  const parts = [
    { en: `${all} in total`, zh: `共 ${all} 个 slot` },
    { en: `${cluster.countFreeSlots()} free`, zh: `空闲 ${cluster.countFreeSlots()} 个` },
    ...(dead === 0
      ? []
      : [{ en: `${dead} held by dead workers until the next round`, zh: `${dead} 个属于已退出的 worker，下一轮释放` }]),
    ...(closed === 0
      ? []
      : [
          {
            en: `${closed} on hosts that this topology cannot use`,
            zh: `${closed} 个位于该 topology 无法使用的主机上`,
          },
        ]),
  ];
  return { en: parts.map(({ en }) => en).join(", "), zh: parts.map(({ zh }) => zh).join("，") };
}
