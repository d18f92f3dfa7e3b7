/** Describes the state of a cluster: a sentence for each part, and the topologies. It asks the cluster itself. */

import { escapeControls, getErrorHeadline, type Hint } from "../../src/platform/base/index.ts";
import { type Language, type Text, translateScheduling } from "../../src/platform/i18n/index.ts";
import {
  type Bottleneck,
  type ClusterSummary,
  findBottlenecks,
  findFailingSpouts,
  listWorkerThreads,
  type TopologyInfo,
  type TopologySummary,
  type WorkerThreadInfo,
} from "../../src/platform/wire/thrift/index.ts";
import { diskFullPrefix, notEnoughSlots } from "../../src/runtime/index.ts";
import {
  type MemoryReport,
  parseMemoryError,
  parseSchedulerFailure,
  schedulerFailed,
} from "../../src/storm/conf/index.ts";
import { type ClusterLayout, listUiUrls, toInternalLayout } from "../cluster/layout.ts";
import { fetchClusterSummary, fetchTopologyInfo } from "../processes/call-nimbus.ts";
import { findSilentDaemons } from "../processes/silent-daemons.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import type { ProcessRow } from "../site/site.ts";
import { fetchServerRole } from "../zookeeper-ensemble/servers.ts";
import { createSite } from "./create-site.ts";
import { fetchMissingStates } from "./missing-states.ts";
import { describeOtherCluster, findOtherNimbus, suggestFreePorts } from "./other-cluster.ts";

export interface ClusterStatus {
  readonly name: string;
  /** True: all parts are well. */
  readonly well: boolean;
  readonly parts: readonly StatusPart[];
  readonly topologies: readonly TopologyStatus[];
}

export interface StatusPart {
  readonly well: boolean;
  readonly text: Text;
  /** Commands that help, each with its use. Default: none. */
  readonly hints?: readonly Hint[];
}

export interface TopologyStatus {
  readonly name: string;
  readonly id: string;
  readonly status: string;
  readonly workers: number;
  /** The workers are Java processes. */
  readonly isJava: boolean;
  readonly executors: number;
  readonly uptimeSecs: number;
  /** The scheduler's own words. */
  readonly scheduling: string;
  /** Slots that are assigned to it and have no worker that lives, as `host:port`. */
  readonly silent: readonly string[];
  /** The newest error of each component within the last ten minutes. */
  readonly errors: readonly ComponentError[];
  /** The spouts whose tuples all fail. */
  readonly failingSpouts: readonly string[];
  readonly threads: readonly WorkerThreadInfo[];
  /** The bolts that one core holds back. */
  readonly heldBack: readonly Bottleneck[];
}

export interface ComponentError {
  /** `__system`: the worker itself. */
  readonly component: string;
  readonly worker: string;
  readonly secondsAgo: number;
  /** The first line of the error. */
  readonly text: string;
  /** Absent: the error is not about a worker's memory. */
  readonly memory?: MemoryReport;
}

/** Storm's UI marks an error as new for this long. */
const freshSecs = 600;
/** The workers of a topology may need this long after its submission to start. */
const startingSecs = 30;

export async function fetchClusterStatus(context: ProvisionContext, layout: ClusterLayout): Promise<ClusterStatus> {
  // The daemons get little time to answer, and a login must not use it up.
  const askDaemons = async () => {
    await context.hosts.enter(layout.spec).catch(() => false);
    const summary = fetchClusterSummary(context.runtime, layout);
    return Promise.all([
      summary,
      checkZooKeeper(context, layout),
      checkDrpc(context, layout),
      checkUi(context, layout),
      findOtherNimbus(context, layout),
    ]);
  };
  const [rows, [summary, zookeeper, drpc, ui, otherNimbus]] = await Promise.all([
    createSite(context, layout).list(),
    askDaemons(),
  ]);
  if (otherNimbus !== null) {
    const taken = { well: false, text: describeOtherCluster(otherNimbus), hints: [suggestFreePorts(layout.spec.name)] };
    return { name: layout.spec.name, well: false, parts: [checkProcesses(rows), taken], topologies: [] };
  }
  const topologies = await Promise.all(
    (summary?.topologies ?? []).map((each) => fetchTopologyStatus(context, layout, each, rows)),
  );
  const missing = summary === null ? [] : await fetchMissingStates(context, layout, summary);
  const parts = [
    zookeeper,
    checkNimbus(summary),
    checkSupervisors(layout, summary),
    ...listSupervisorProblems(summary),
    ...drpc,
    ...ui,
    checkProcesses(rows),
    ...describeSchedulerProblem(topologies),
    ...topologies.flatMap(describeTopologyProblems),
    ...missing.map((state) => ({ well: false, ...state })),
  ];
  return { name: layout.spec.name, well: parts.every(({ well }) => well), parts, topologies };
}

async function fetchTopologyStatus(
  { runtime }: ProvisionContext,
  layout: ClusterLayout,
  { id, name, status, num_workers, num_executors, uptime_secs, sched_status = "" }: TopologySummary,
  rows: readonly ProcessRow[],
): Promise<TopologyStatus> {
  const info = await fetchTopologyInfo(runtime, layout, id);
  const isJava = rows.some((row) => row.topology === id && row.isJava);
  const basics = { name, id, status, workers: num_workers, isJava, executors: num_executors, uptimeSecs: uptime_secs };
  const errors = info === null ? [] : listRecentErrors(info, runtime.clock.nowMs() / 1000);
  const silent = info === null ? [] : findSilentSlots(info, listRunningWorkers(layout, rows));
  const [threads, held] = info === null ? [[], []] : [listWorkerThreads(info), findBottlenecks(info)];
  const failingSpouts = info === null ? [] : findFailingSpouts(info);
  return { ...basics, scheduling: sched_status, silent, errors, failingSpouts, threads, heldBack: held };
}

/** The newest error of these topologies, in one line; null: they have had none lately. */
export async function fetchNewestError(
  { runtime }: ProvisionContext,
  layout: ClusterLayout,
  names: readonly string[],
): Promise<string | null> {
  const all = (await fetchClusterSummary(runtime, layout))?.topologies ?? [];
  const desired = all.filter(({ name, status }) => names.includes(name) && status !== "KILLED");
  const infos = await Promise.all(desired.map(({ id }) => fetchTopologyInfo(runtime, layout, id)));
  const errors = infos.flatMap((info) => (info === null ? [] : listRecentErrors(info, runtime.clock.nowMs() / 1000)));
  const [newest] = errors.sort((a, b) => a.secondsAgo - b.secondsAgo);
  if (newest === undefined) return null;
  return `${newest.component === "__system" ? `worker ${newest.worker}` : newest.component}: ${newest.text}`;
}

/** Each worker that runs, as `topology-id host:port`. */
function listRunningWorkers(layout: ClusterLayout, rows: readonly ProcessRow[]): Set<string> {
  // nimbus knows the nodes by the names that they have for each other.
  const hosts = new Map(toInternalLayout(layout).nodes.map(({ name, address }) => [name, address]));
  const workers = rows.filter(({ role, state }) => role === "worker" && state === "running");
  return new Set(workers.map(({ topology, node, ports: [port] }) => `${topology} ${hosts.get(node)}:${port}`));
}

/** A worker that lives has a process, and has told nimbus of its executors; one that was killed has only told. */
function findSilentSlots({ id, executors }: TopologyInfo, running: ReadonlySet<string>): string[] {
  const slots = executors.map(({ host, port, stats }) => ({
    slot: `${host}:${port}`,
    hasReported: stats !== undefined,
  }));
  const silent = slots.filter(({ slot, hasReported }) => !hasReported || !running.has(`${id} ${slot}`));
  return [...new Set(silent.map(({ slot }) => slot))].sort();
}

/** Returns the newest error of each component, if it is new. */
export function listRecentErrors({ errors }: TopologyInfo, nowSecs: number): ComponentError[] {
  return [...errors]
    .flatMap(([component, [newest]]) => (newest === undefined ? [] : [{ component, ...newest }]))
    .map(({ component, error, error_time_secs, host = "?", port = 0 }) => {
      const memory = parseMemoryError(error);
      return {
        component,
        worker: `${host}:${port}`,
        secondsAgo: Math.max(0, Math.round(nowSecs - error_time_secs)),
        text: escapeControls(getErrorHeadline(error)),
        ...(memory === null ? {} : { memory }),
      };
    })
    .filter(({ secondsAgo }) => secondsAgo <= freshSecs);
}

function describeSchedulerProblem(topologies: readonly TopologyStatus[]): StatusPart[] {
  const [fault] = topologies.flatMap(({ scheduling }) => parseSchedulerFailure(scheduling) ?? []).map(escapeControls);
  if (fault === undefined) return [];
  return [
    { well: false, text: { en: `${schedulerFailed}${fault}`, zh: `调度器出错，改由 DefaultScheduler 决定：${fault}` } },
  ];
}

/** Translates a topology's scheduling status. It leaves out a scheduler's failure, which is a part of the cluster's status. */
export function describeScheduling(scheduling: string, language: Language): string {
  return translateScheduling(scheduling.split(`. ${schedulerFailed}`)[0] ?? "", language);
}

function describeTopologyProblems(topology: TopologyStatus): StatusPart[] {
  const { name, status, workers, silent, errors, uptimeSecs, scheduling, failingSpouts } = topology;
  const describeReason = (language: Language) =>
    scheduling === "" ? "" : ` (${escapeControls(translateScheduling(scheduling, language))})`;
  const isSilent = status === "ACTIVE" && (workers === 0 || silent.length > 0);
  const hasNoSlot = workers === 0 && scheduling.startsWith(notEnoughSlots);
  if (isSilent && !hasNoSlot && errors.length === 0 && uptimeSecs < startingSecs)
    return [{ well: true, text: { en: `${name}: its workers are starting`, zh: `${name}：worker 正在启动` } }];
  // The death of a worker is over once another one lives in its slot. A lack of memory is not.
  const present = errors.filter(
    ({ component, worker, memory }) => component !== "__system" || silent.includes(worker) || memory !== undefined,
  );
  const troubles = present.map((error) => describeError(name, error));
  if (isSilent)
    troubles.unshift(
      workers === 0
        ? { en: `${name}: it has no worker${describeReason("en")}`, zh: `${name}：没有 worker${describeReason("zh")}` }
        : {
            en: `${name}: no worker lives on ${silent.join(", ")}`,
            zh: `${name}：${silent.join("、")} 上没有存活的 worker`,
          },
    );
  if (status === "ACTIVE")
    for (const spout of failingSpouts.map(escapeControls))
      troubles.push({
        en: `${name}: the tuples of ${spout} fail or time out, and none is acked`,
        zh: `${name}：${spout} 的 tuple 不断失败或超时，没有一个被 ack`,
      });
  return troubles.map((text) => ({ well: false, text }));
}

function describeError(name: string, { component, worker, secondsAgo, text, memory }: ComponentError): Text {
  if (memory?.isFatal === false)
    return {
      en: `${name}: the worker on ${worker} warned ${secondsAgo} s ago: ${text}`,
      zh: `${name}：${worker} 上的 worker 在 ${secondsAgo} 秒前发出警告：${text}`,
    };
  if (component === "__system")
    return {
      en: `${name}: the worker on ${worker} died ${secondsAgo} s ago: ${text}`,
      zh: `${name}：${worker} 上的 worker 在 ${secondsAgo} 秒前退出：${text}`,
    };
  return {
    en: `${name}: ${component} failed ${secondsAgo} s ago: ${text}`,
    zh: `${name}：${component} 在 ${secondsAgo} 秒前出错：${text}`,
  };
}

async function checkZooKeeper({ runtime }: ProvisionContext, { zooKeepers }: ClusterLayout): Promise<StatusPart> {
  const roles = await Promise.all(
    zooKeepers.map(async (server) => ({ id: server.id, role: await fetchServerRole(runtime, server) })),
  );
  const leader = roles.find(({ role }) => role === "leader" || role === "standalone");
  const serving = roles.filter(({ role }) => role !== "looking").length;
  const all = roles.length;
  const text =
    leader === undefined
      ? {
          en: `ZooKeeper: no majority serves clients (${serving} of ${all} servers answer)`,
          zh: `ZooKeeper：可用的服务器没有过半数（${all} 台中有 ${serving} 台应答）`,
        }
      : {
          en: `ZooKeeper: ${serving} of ${all} serve, server ${leader.id} leads`,
          zh: `ZooKeeper：${all} 台中有 ${serving} 台可用，服务器 ${leader.id} 是 leader`,
        };
  return { well: leader !== undefined && serving === all, text };
}

function checkNimbus(summary: ClusterSummary | null): StatusPart {
  const leader = summary?.nimbuses.find(({ isLeader }) => isLeader);
  if (summary === null || leader === undefined)
    return { well: false, text: { en: "nimbus: none leads", zh: "nimbus：没有 leader" } };
  const others = summary.nimbuses.length - 1;
  const address = `${leader.host}:${leader.port}`;
  const waiting = others === 0 ? ["", ""] : [`, ${others} more can take over`, `，另有 ${others} 个随时接替`];
  return {
    well: true,
    text: { en: `nimbus: ${address} leads${waiting[0]}`, zh: `nimbus：${address} 是 leader${waiting[1]}` },
  };
}

function checkSupervisors({ spec }: ClusterLayout, summary: ClusterSummary | null): StatusPart {
  const supervisors = summary?.supervisors ?? [];
  const slots = supervisors.reduce((sum, { num_workers }) => sum + num_workers, 0);
  const used = supervisors.reduce((sum, { num_used_workers }) => sum + num_used_workers, 0);
  const [there, desired] = [supervisors.length, spec.supervisors.count];
  const text = {
    en: `supervisors: ${there} of ${desired}, ${used} of ${slots} slots used`,
    zh: `supervisor：${there}/${desired} 在线，${slots} 个 slot 用了 ${used} 个`,
  };
  return { well: there === desired && supervisors.every(({ problem }) => problem === undefined), text };
}

function listSupervisorProblems(summary: ClusterSummary | null): StatusPart[] {
  return (summary?.supervisors ?? []).flatMap(({ host, problem }) => {
    if (problem === undefined) return [];
    const why = escapeControls(problem);
    const zh = why.replace(diskFullPrefix.en, diskFullPrefix.zh);
    const text = {
      en: `the supervisor on ${host} offers no slots: ${why}`,
      zh: `${host} 上的 supervisor 不提供 slot：${zh}`,
    };
    return [{ well: false, text }];
  });
}

async function checkDrpc({ runtime }: ProvisionContext, layout: ClusterLayout): Promise<StatusPart[]> {
  const { count } = layout.spec.drpc;
  if (count === 0) return [];
  const silent = await findSilentDaemons(runtime, layout, "drpc");
  const taking = count - silent.length;
  const text = { en: `DRPC: ${taking} of ${count} take calls`, zh: `DRPC：${taking}/${count} 可以调用` };
  return [{ well: silent.length === 0, text }];
}

async function checkUi({ runtime }: ProvisionContext, layout: ClusterLayout): Promise<StatusPart[]> {
  const urls = listUiUrls(layout);
  if (urls.length === 0) return [];
  const silent = await findSilentDaemons(runtime, layout, "ui");
  const shown = urls.filter((url) => !silent.some((address) => url.includes(address))).join("  ");
  const text =
    shown === "" ? { en: "UI: does not answer", zh: "UI：没有应答" } : { en: `UI: ${shown}`, zh: `UI：${shown}` };
  return [{ well: silent.length === 0, text }];
}

function checkProcesses(rows: readonly ProcessRow[]): StatusPart {
  const bad = rows.filter(({ state }) => state !== "running");
  if (bad.length === 0)
    return { well: true, text: { en: `processes: ${rows.length} run`, zh: `进程：${rows.length} 个在运行` } };
  const joinRows = (describeRow: (row: ProcessRow) => string) => bad.map(describeRow).join(", ");
  return {
    well: false,
    text: {
      en: `processes: ${joinRows(({ id, state }) => `${id} is ${state}`)}`,
      zh: `进程：${joinRows(({ id, state }) => `${id} ${stateInChinese[state]}`)}`,
    },
  };
}

const stateInChinese: Readonly<Record<ProcessRow["state"], string>> = {
  running: "在运行",
  paused: "被暂停",
  stopped: "已停止",
  lost: "所在主机连不上",
};
