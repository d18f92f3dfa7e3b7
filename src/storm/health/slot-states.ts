/** Decides what the web UI and the dashboard say about the worker in each slot. A browser can load this file. */
import {
  findRootCause,
  findSeverity,
  type HealthReport,
  hasLeaderNimbus,
  selectProblems,
  type UiHealthReport,
} from "./report.ts";

/**
 * A worker without heartbeats is `starting`, or `dead` if its topology has an error. Heartbeats are read from
 * ZooKeeper, so all workers are `unknown` without it, and until their next one. So is a worker without a supervisor
 * while nimbus or a whole node is down, because nobody may have removed its last heartbeat.
 */
export type SlotState = "used" | "starting" | "dead" | "unknown";

interface Slot {
  readonly host: string;
  readonly port: number;
}

interface AssignedTopology {
  readonly name: string;
  readonly slots: readonly Slot[];
  readonly liveWorkers: readonly Slot[];
}

/** Returns the slots of one topology. Only the ui daemon's report says which heartbeats are doubtful. */
export function listSlotStates(
  { name, slots, liveWorkers }: AssignedTopology,
  { problems, daemons, isWatching = true, unconfirmedWorkers = [] }: HealthReport & Partial<UiHealthReport>,
): (Slot & { readonly state: SlotState })[] {
  const hasZooKeeper =
    isWatching && daemons.some(({ role, mode }) => role === "zookeeper" && mode !== null && mode !== "looking");
  // The diagnosis may detect a dead worker a few seconds before nimbus does.
  const hasSilentWorker = selectProblems(problems, { topology: name }).some(
    ({ code }) => code === "SL-DOCTOR-WORKER-SILENT",
  );
  const isNimbusSure = hasLeaderNimbus(daemons) && findRootCause(problems) === undefined && !hasSilentWorker;
  const isMonitored = (host: string) =>
    isNimbusSure || daemons.some((each) => each.role === "supervisor" && each.host === host && each.isUp);
  const alive = new Set(liveWorkers.map(({ host, port }) => `${host}:${port}`));
  const silent = findSeverity(problems, { topology: name }) === "error" ? "dead" : "starting";
  return slots.map(({ host, port }) => {
    const address = `${host}:${port}`;
    if (!hasZooKeeper || !isMonitored(host) || unconfirmedWorkers.includes(address))
      return { host, port, state: "unknown" };
    return { host, port, state: alive.has(address) ? "used" : silent };
  });
}
