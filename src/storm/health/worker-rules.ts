/** Finds out whether a topology has the workers that it needs. This code is pure. */
import { quoteTypedArg } from "../../platform/base/index.ts";
import { describeScheduling } from "../../platform/i18n/storm-texts.ts";
import type { ErrorInfo } from "../../platform/wire/thrift/index.ts";
import { stormSupports } from "../client/versions.ts";
import { javaStartSecs } from "../conf/index.ts";
import { findAwaitedFiles, formatRecoveryOptions, formatSqliteFile, topologyHostKey } from "../topology/states.ts";
import { type HealthFacts, nameSlot, type ProcessFacts, type TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";
import { adviseOnSlots } from "./slot-advice.ts";

/** The time allowed for scheduling. Nimbus schedules every `nimbus.monitor.freq.secs`, which is 10 in Storm. */
const schedulingSecsMax = 30;
/** A supervisor retries a failed download at least every 30 seconds, and reports each failure. */
const downloadReportSecs = 60;
/** How long Storm 1's nimbus may take to show a new worker: 3 s for its heartbeat, and 10 s until nimbus reads it. */
const heartbeatDelaySecs = 15;

export function findWorkerProblems(topology: TopologyFacts, facts: HealthFacts): Problem[] {
  const { id, name, status, num_workers: workers } = topology.summary;
  if (status === "REBALANCING") return [];
  if (workers === 0) return explainNoWorker(topology, facts);
  const subject = { topology: name };
  const problems = facts.processes
    .filter(({ worker, state }) => worker?.topologyId === id && state === "paused")
    .map(({ id: process }) => createProblem("error", "SL-DOCTOR-PAUSED", subject, { process }, `resume "${process}"`));
  for (const { id: process, outdatedKeys = [] } of listOutdatedWorkers(topology, facts)) {
    const values = { ...subject, process, keys: outdatedKeys.join(", ") };
    problems.push(createProblem("warning", "SL-DOCTOR-WORKER-OUTDATED", subject, values, `restart "${process}"`));
  }
  const slots = listSilentSlots(topology, facts)
    .map((slot) => nameSlot(facts, slot))
    .join(", ");
  if (slots !== "" && !isStarting(topology, facts) && findFailedDownload(topology, facts) === undefined) {
    const next = isManaged(facts) ? `logs ${quoteTypedArg(name)}` : undefined;
    problems.push(createProblem("error", "SL-DOCTOR-WORKER-SILENT", subject, { ...subject, slots }, next));
  }
  return lacksSlots(topology, facts) ? [...problems, reportSlots(topology, facts)] : problems;
}

export function listOutdatedWorkers({ summary }: TopologyFacts, { processes }: HealthFacts): ProcessFacts[] {
  return processes.filter(
    ({ worker, outdatedKeys }) => worker?.topologyId === summary.id && outdatedKeys !== undefined,
  );
}

/**
 * Returns the assigned slots, as `host:port`, whose workers send no heartbeats or have no process.
 * Where the processes of a host are not known, only the heartbeats count.
 */
export function listSilentSlots({ info }: TopologyFacts, { processes }: HealthFacts): string[] {
  const silent = info.executors.filter(({ host, port, stats }) => {
    const here = processes.filter((each) => each.host === host && each.state !== "lost");
    const own = here.find(({ worker }) => worker?.topologyId === info.id && worker.port === port);
    return stats === undefined || (here.length > 0 && (own === undefined || own.state === "stopped"));
  });
  return [...new Set(silent.map(({ host, port }) => `${host}:${port}`))].sort();
}

/** Returns a supervisor's recent report of a failed download, if its host still lacks a worker of the topology. */
export function findFailedDownload(topology: TopologyFacts, facts: HealthFacts): ErrorInfo | undefined {
  const { errors, executors, now_secs = facts.nowSecs } = topology.info;
  const [newest] = errors.get("__system") ?? [];
  if (newest === undefined || !isDownloadError(newest) || now_secs - newest.error_time_secs > downloadReportSecs)
    return undefined;
  // Any later error from that host comes from a running worker, so the download has succeeded.
  const hasRunSince = ({ host, error_time_secs }: ErrorInfo) =>
    host === newest.host && error_time_secs > newest.error_time_secs;
  if ([...errors.values()].flat().some(hasRunSince)) return undefined;
  const isWaiting =
    executors.every(({ stats }) => stats === undefined) ||
    listSilentSlots(topology, facts).some((slot) => slot.startsWith(`${newest.host}:`));
  return isWaiting ? newest : undefined;
}

export function isDownloadError({ kind }: Pick<ErrorInfo, "kind">): boolean {
  return kind === "missing-blob" || kind === "download";
}

/**
 * Returns true if workers are missing shortly after a submit, a rebalance or the start of a daemon, and nothing has
 * failed since.
 */
export function isStarting(topology: TopologyFacts, facts: HealthFacts): boolean {
  const { info, summary } = topology;
  const ageSecs = Math.min(info.rebalance_age_secs ?? info.uptime_secs, getRestartAgeSecs(facts));
  if (summary.num_workers === 0) return ageSecs < schedulingSecsMax && !lacksSlots(topology, facts);
  const slots = listSilentSlots(topology, facts);
  const nowSecs = info.now_secs ?? facts.nowSecs;
  // A worker that reports an error is not necessarily dead, so give its first heartbeat time to appear.
  const isDelayed = facts.summary?.nimbuses.some(({ version }) => !stormSupports(version, "freshHeartbeats"));
  const isConclusive = (timeSecs: number) =>
    timeSecs >= nowSecs - ageSecs && !(isDelayed && nowSecs - timeSecs < heartbeatDelaySecs);
  const hasFailed = [...info.errors.values()]
    .flat()
    .some(({ host, port, error_time_secs }) => slots.includes(`${host}:${port}`) && isConclusive(error_time_secs));
  // A worker has died if its heartbeats have stopped, or if no supervisor could be launching it, unless a rebalance or
  // a new supervisor is about to replace it.
  const isSupervised = (host: string) => facts.summary?.supervisors.some((each) => each.host === host) !== false;
  const hasDied =
    info.rebalance_age_secs === undefined &&
    getRestartAgeSecs(facts) >= Math.min(info.uptime_secs, schedulingSecsMax) &&
    info.executors.some(
      ({ host, port, stats }) => (stats !== undefined || !isSupervised(host)) && slots.includes(`${host}:${port}`),
    );
  return slots.length > 0 && ageSecs < javaStartSecs && !hasFailed && !hasDied;
}

/** Returns the seconds since the youngest supervisor started. After a reboot, it has to launch its workers again. */
export function getRestartAgeSecs({ summary }: HealthFacts): number {
  return Math.min(...(summary?.supervisors ?? []).map(({ uptime_secs }) => uptime_secs));
}

function explainNoWorker(topology: TopologyFacts, facts: HealthFacts): Problem[] {
  const { name, sched_status, sched_detail } = topology.summary;
  const subject = { topology: name };
  const missingStates = findMissingStates(topology, facts);
  if (missingStates.length > 0) return missingStates;
  const host = topology.conf[topologyHostKey];
  const free = [...new Set(listFreeSlots(facts))];
  if (typeof host === "string" && !free.includes(host))
    return [
      createProblem("error", "SL-DOCTOR-TOPOLOGY-HOST", subject, {
        ...subject,
        host,
        hosts: free.sort().join(", ") || "-",
      }),
    ];
  if (isStarting(topology, facts)) return [];
  // A free slot may be unusable, for example if its node has no Java. The scheduler reports the reason.
  if (free.length === 0) return [reportSlots(topology, facts)];
  const reason = sched_detail ?? describeScheduling(sched_status || "-", undefined);
  return [createProblem("error", "SL-DOCTOR-UNSCHEDULED", subject, { ...subject, reason })];
}

function findMissingStates({ summary: { id, name }, conf }: TopologyFacts, facts: HealthFacts): Problem[] {
  const hosts = (facts.summary?.supervisors ?? []).map(({ host }) => host);
  const submit = `submit TOPOLOGY.ts --name ${quoteTypedArg(name)}`;
  const text = {
    en: "run `{0}` to start from scratch, or `{1}` to restore a savepoint",
    zh: "运行 `{0}` 从头开始，或运行 `{1}` 从 savepoint 恢复",
  };
  return findAwaitedFiles(facts.stateFiles, { id, name, host: conf[topologyHostKey] }, hosts).map((file) => {
    const { fresh, restore } = formatRecoveryOptions(file, hosts);
    const code = file.isLost ? "SL-DOCTOR-STATE-LOST" : "SL-DOCTOR-STATE-UNREACHABLE";
    const values = { topology: name, host: file.host, file: formatSqliteFile(file) };
    const commands = [`${submit} ${fresh}`, `${submit} ${restore}`];
    return createProblem("error", code, { topology: name }, values, { text, commands });
  });
}

/** Apache's nimbus does not report a shortage of slots, so in that case the slots are counted here. */
function lacksSlots(topology: TopologyFacts, facts: HealthFacts): boolean {
  const { sched_detail, num_workers } = topology.summary;
  return sched_detail?.lacksSlots ?? (listFreeSlots(facts).length === 0 && num_workers < countWantedWorkers(topology));
}

function reportSlots(topology: TopologyFacts, facts: HealthFacts): Problem {
  const { name, num_workers: workers } = topology.summary;
  const values = { topology: name, workers, wanted: countWantedWorkers(topology), free: listFreeSlots(facts).length };
  const next = adviseOnSlots(name, values.wanted - workers - values.free, facts);
  return createProblem(workers === 0 ? "error" : "warning", "SL-DOCTOR-SLOTS", { topology: name }, values, next);
}

function countWantedWorkers({ info, conf }: TopologyFacts): number {
  return info.wanted_workers ?? Number(conf["topology.workers"] ?? 1);
}

/**
 * Returns the host of each free slot. A supervisor reports a slot as used only once its worker runs, so the assigned
 * slots count too.
 */
function listFreeSlots({ summary, topologies }: HealthFacts): string[] {
  const executors = topologies.flatMap(({ info }) => info.executors);
  const byHost = Map.groupBy(summary?.supervisors ?? [], ({ host }) => host);
  return [...byHost].flatMap(([host, supervisors]) => {
    const sum = (key: "num_workers" | "num_used_workers") => supervisors.reduce((total, each) => total + each[key], 0);
    const assigned = new Set(executors.filter((each) => each.host === host).map(({ port }) => port)).size;
    return Array.from({ length: sum("num_workers") - Math.max(assigned, sum("num_used_workers")) }, () => host);
  });
}

export function isManaged({ daemons }: HealthFacts): boolean {
  return daemons.some((daemon) => daemon.isManaged);
}
