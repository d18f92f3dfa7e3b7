/**
 * Computes the actions that lead from the current state of a cluster to the desired state. This code is pure, so the
 * plan that is shown is the one that is carried out.
 */

import { pluralize, quoteShellArg } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { allServices, serviceTitles } from "../../src/services/index.ts";
import { type DesiredFile, formatSoftwareTitle } from "../../src/software/index.ts";
import { type ClusterLayout, type Daemon, listAllDaemons } from "../cluster/layout.ts";
import { extractNodeLayout } from "../cluster/node-part.ts";
import { listServiceDaemons } from "../cluster/service-daemons.ts";
import { getLocalStateFolder } from "../cluster/storm-yaml.ts";
import type { ManagedProcess } from "../machine/managed-process.ts";
import type { Action, Plan, StopReason } from "./actions.ts";
import { differsOnlyIn, findOutdatedWorkers, type ObservedWorker } from "./outdated-workers.ts";

interface Orphan extends ManagedProcess {
  /** Set for a worker. */
  readonly slot?: { readonly port: number; readonly topologyId: string };
  readonly kind: "daemon" | "worker" | "subprocess";
}

/** The running processes. */
export interface ObservedProcesses {
  /** The daemons by id. Daemons that are no longer wanted are included. */
  readonly running: ReadonlyMap<string, ManagedProcess>;
  /** The workers by the daemon id of their supervisor. */
  readonly workers: ReadonlyMap<string, readonly ObservedWorker[]>;
  /** The processes whose files were deleted. Default: none. */
  readonly orphans?: readonly Orphan[] | undefined;
}

/** The cluster's current state. */
export interface Observed extends ObservedProcesses {
  /** The current content of each desired file, by path. Null means that the file or folder is missing. */
  readonly files: ReadonlyMap<string, string | null>;
  readonly folders: ReadonlySet<string>;
  /** The home folders of Apache's programs that are installed. */
  readonly software: ReadonlySet<string>;
  /** The folders of nodes that are no longer wanted. */
  readonly spareNodes: readonly string[];
  /** False means that other users have access to the cluster's folder. Default: true. */
  readonly isPrivate?: boolean | undefined;
  /** The ids of daemons that stay bound to an old address of their machine. Default: none. */
  readonly atOldAddress?: readonly string[] | undefined;
}

/**
 * Restarts daemons and workers whose configuration has changed, stops unwanted daemons with their workers, and starts
 * missing ones. The plan is empty when nothing has changed. If `program` is `other`, the daemons run a different
 * storm-lab version, and all of them are restarted with their workers.
 */
export function planUp(
  layout: ClusterLayout,
  files: readonly DesiredFile[],
  folders: readonly string[],
  observed: Observed,
  program: "same" | "other" = "same",
): Plan {
  const writes = files.flatMap((file) => {
    const before = observed.files.get(file.path) ?? null;
    return before === file.text ? [] : [{ kind: "file" as const, ...file, before }];
  });
  const desiredDaemons = new Map(listAllDaemons(layout).map((daemon) => [daemon.id, daemon]));
  const replaced = layout.daemons.filter((daemon) =>
    hasOtherApache(daemon, observed.files.get(`${layout.folder}/start-all.sh`)),
  );
  const daemonStops = [...observed.running.values()].flatMap((process) => {
    const daemon = desiredDaemons.get(process.id);
    if (daemon === undefined)
      return stopWithWorkers(observed, process, reasons.gone).map((action) => ({ ...action, isPermanent: true }));
    if (program === "other") return stopWithWorkers(observed, process, reasons.program);
    if (replaced.includes(daemon))
      return stopWithWorkers(observed, process, { id: "replaced", ...describeReplacement(layout, daemon) });
    if (observed.atOldAddress?.includes(process.id) === true) return [stop(process, reasons.address)];
    const isChanged = writes.some((write) => isAffected(daemon, write));
    const workers = observed.workers.get(process.id) ?? [];
    return isChanged ? [{ ...stop(process, reasons.changed), workers }] : [];
  });
  const isReplaced = (daemon: Daemon) => program === "other" || replaced.includes(daemon);
  const updates = planWorkerUpdates(
    layout.daemons.filter((daemon) => !isReplaced(daemon)),
    files,
    observed,
  );
  // Workers shut down cleanly only while ZooKeeper and their services are still running.
  const sorted = updates.stops.length === 0 ? daemonStops : [...daemonStops, ...updates.stops].sort(compareStops);
  // They may also need new connections to other hosts.
  const stops = sorted.toSorted((a, b) => Number(stopsAccessDaemon(a)) - Number(stopsAccessDaemon(b)));
  const stopped = new Set(stops.flatMap((action) => (action.kind === "stop" ? [action.process.id] : [])));
  const starts = listAllDaemons(layout).filter(({ id }) => !observed.running.has(id) || stopped.has(id));
  const missing = layout.software.filter(({ home }) => !observed.software.has(home));
  const isOpen = observed.folders.has(layout.folder) && observed.isPrivate === false;
  const actions: Action[] = [
    ...stopOrphans(observed.orphans),
    ...missing.map((software): Action => ({ kind: "software", software })),
    ...folders
      .filter((path) => !observed.folders.has(path))
      .map((path): Action => ({ kind: "folder", path, isPrivate: path === layout.folder })),
    ...(isOpen ? [{ kind: "restrict" as const, path: layout.folder }] : []),
    ...stops,
    ...replaced.flatMap((daemon) => (daemon.role === "supervisor" ? forgetWorkers(observed, daemon) : [])),
    ...writes,
    ...observed.spareNodes.map(
      (path): Action => ({
        kind: "remove",
        path,
        what: { en: `${path}/, because that node is no longer located here`, zh: `${path}/，因为该节点已不属于这里` },
      }),
    ),
    ...(starts.length === 0 ? [] : [{ kind: "start" as const, daemons: starts }]),
    ...(program === "other" ? planWorkerRecovery(layout, observed) : updates.waits),
  ];
  if (actions.length > 0) actions.push({ kind: "verify", what: verifyText(layout) });
  return { summary: summarizePlan(layout, observed, actions, starts), actions };
}

/** A DRPC server does not need to know the other ones, so it keeps its calls when servers are added or removed. */
function isAffected({ role, configFiles }: Daemon, { path, before, text }: Extract<Action, { kind: "file" }>): boolean {
  return configFiles.includes(path) && !(role === "drpc" && differsOnlyIn("drpc.servers", before, text));
}

/** Stops the workers whose settings are outdated. Their supervisors launch them again, which `waits` waits for. */
function planWorkerUpdates(daemons: readonly Daemon[], files: readonly DesiredFile[], observed: Observed) {
  const stops: Action[] = [];
  const waits: Action[] = [];
  for (const {
    id,
    node,
    folder,
    configFiles: [path = ""],
  } of daemons) {
    const workers = observed.workers.get(id) ?? [];
    const desired = files.find((file) => file.path === path)?.text ?? null;
    const outdated = findOutdatedWorkers(workers, desired);
    for (const { worker, keys } of outdated)
      stops.push(
        stop(worker, {
          id: "outdated",
          en: `it must restart to read the new ${keys.join(", ")}`,
          zh: `需要重启才能读取新的 ${keys.join("、")}`,
        }),
      );
    if (outdated.length > 0) waits.push({ kind: "workers", node: { name: node, folder }, count: workers.length });
  }
  return { stops, waits };
}

function compareStops(a: Action, b: Action): number {
  const rank = (action: Action) => (action.kind === "stop" ? getStopRank(action.process.id) : 0);
  return rank(a) - rank(b);
}

function stopsAccessDaemon(action: Action): boolean {
  return action.kind === "stop" && action.process.id.startsWith("access");
}

function getStopRank(id: string): number {
  return stopOrder.findIndex((role) => id.startsWith(role));
}

/**
 * Returns true if the daemon was last started with different Apache software, according to the current start-all.sh.
 */
function hasOtherApache({ id, node, args }: Daemon, startAll: string | null | undefined): boolean {
  const line = startAll?.split("\n").find((each) => each.startsWith(`start ${node} ${id} `)) ?? "";
  const now = ` --apache ${quoteShellArg(args.at(-1) ?? "")}`;
  return args.includes("--apache") && line.includes(" --apache ") && !line.endsWith(now);
}

function describeReplacement({ software }: ClusterLayout, { args }: Daemon): Text {
  const title = software.filter(({ home }) => args.includes(home)).map(formatSoftwareTitle);
  return { en: `replaced by ${title}`, zh: `由 ${title} 接替` };
}

/** Plans to delete old worker folders, because a Storm 3 supervisor exits when it finds a Storm 2 worker's folder. */
function forgetWorkers(observed: ObservedProcesses, { id, folder }: Daemon): Action[] {
  const orphans = observed.running.has(id) ? [] : (observed.workers.get(id) ?? []);
  const path = `${getLocalStateFolder(folder)}/workers`;
  const what = {
    en: `${path}/ and the old heartbeats in ZooKeeper, which a different Storm version may be unable to read; the workers will restart`,
    zh: `${path}/ 和 ZooKeeper 中的旧心跳：其他版本的 Storm 可能无法读取；worker 将重新启动`,
  };
  return [...orphans.map((worker) => stop(worker, reasons.orphan)), { kind: "remove", path, what }];
}

/** Defaults for planning only the daemons. Files and software are assumed to be up to date. */
const daemonsOnlyDefaults = { files: new Map<string, string>(), folders: new Set<string>(), spareNodes: [] } as const;

/** For one machine: restarts the nodes one after the other, and waits each time until the cluster works again. */
export function planUpgrade(layout: ClusterLayout, observed: ObservedProcesses): Plan {
  const actions = layout.nodes.flatMap(({ name }) => {
    const part = extractNodeLayout(layout, name);
    const running = new Map([...observed.running].filter(([id]) => part.daemons.some((daemon) => daemon.id === id)));
    const daemons = part.daemons.filter(({ id, role }) => running.has(id) || role === "proxy");
    const software = new Set(part.software.map(({ home }) => home));
    const own: Observed = { running, workers: observed.workers, software, ...daemonsOnlyDefaults };
    return running.size === 0 ? [] : planUp({ ...part, daemons }, [], [], own, "other").actions;
  });
  return {
    summary: describeUpgrade(layout),
    actions: [...stopOrphans(observed.orphans), ...planMissingDaemons(layout, observed), ...actions],
  };
}

/**
 * Plans to start stopped daemons before an upgrade, because each upgrade step waits for all daemons. Workers left by a
 * stopped supervisor are stopped, because they still run the old version. A missing proxy starts only when its node
 * restarts, because the running services may still have its ports. Until then, the services cannot be verified.
 */
function planMissingDaemons(layout: ClusterLayout, observed: ObservedProcesses): Action[] {
  const missing = layout.daemons.filter(({ id }) => !observed.running.has(id));
  const isRestarted = (node: string) => layout.daemons.some((each) => each.node === node && !missing.includes(each));
  const daemons = missing.filter(({ role, node }) => role !== "proxy" || !isRestarted(node));
  if (daemons.length === 0) return [];
  const orphans = daemons.flatMap(({ id }) => observed.workers.get(id) ?? []);
  return [
    ...orphans.map((worker) => stop(worker, reasons.program)),
    { kind: "start", daemons },
    ...(daemons.length === missing.length ? [{ kind: "verify" as const, what: verifyText(layout) }] : []),
  ];
}

export function describeUpgrade({ spec: { name } }: ClusterLayout): Text {
  return { en: `upgrade cluster "${name}", one node at a time`, zh: `逐个节点升级集群“${name}”` };
}

function planWorkerRecovery({ daemons, nodes }: ClusterLayout, observed: ObservedProcesses): Action[] {
  return [...observed.workers].flatMap(([id, { length: count }]): Action[] => {
    const node = nodes.find(({ name }) => name === daemons.find((daemon) => daemon.id === id)?.node);
    const isStopped = count > 0 && observed.running.has(id);
    return node === undefined || !isStopped
      ? []
      : [{ kind: "workers", node: { name: node.name, folder: node.folder }, count }];
  });
}

/**
 * Nimbus stops first so that it does not reassign work, and supervisors stop before their workers so that they do not
 * restart them. Services stop after the workers that write to them.
 */
export const stopOrder = [
  "nimbus",
  "prometheus",
  "ui",
  "drpc",
  "supervisor",
  "worker",
  "proxy",
  ...allServices,
  "zookeeper",
  "access",
] as const;

/**
 * Plans to stop all processes and, unless `keepData`, delete the folder. `isIdle` means that no remote process runs.
 */
export function planDown(
  name: string,
  folder: string,
  observed: ObservedProcesses,
  keepData: boolean,
  isIdle = true,
): Plan {
  const stops = [...observed.running.values()]
    .sort((a, b) => getStopRank(a.id) - getStopRank(b.id))
    .flatMap((process) => stopWithWorkers(observed, process));
  const unsupervised = [...observed.workers].flatMap(([id, workers]) =>
    observed.running.has(id) ? [] : workers.map((worker) => stop(worker, reasons.orphan)),
  );
  const known = [...observed.workers.values()].flat().map(({ pid }) => pid);
  const unknown = observed.orphans?.filter(({ pid }) => !known.includes(pid));
  const actions: Action[] = [...stopOrphans(unknown), ...stops, ...unsupervised];
  if (!keepData)
    actions.push({
      kind: "remove",
      path: folder,
      what: { en: `${folder}/ with all data and logs`, zh: `${folder}/，包括所有数据和日志` },
    });
  const nothing = { en: `cluster "${name}" is already stopped: nothing to do`, zh: `集群“${name}”已停止，无需操作` };
  const summary = keepData
    ? { en: `stop cluster "${name}"`, zh: `停止集群“${name}”` }
    : { en: `remove cluster "${name}"`, zh: `删除集群“${name}”` };
  return { summary: actions.length === 0 && isIdle ? nothing : summary, actions };
}

const reasons = {
  gone: { id: "gone", en: "no longer needed by the cluster", zh: "集群不再需要该进程" },
  program: { id: "program", en: "replaced by this version of storm-lab", zh: "由当前版本的 storm-lab 接替" },
  changed: { id: "changed", en: "its configuration has changed", zh: "配置已变更" },
  address: { id: "address", en: "its host has a new address", zh: "主机地址已变更" },
  orphan: { id: "orphan", en: "its supervisor is not running", zh: "所属的 supervisor 未在运行" },
  deleted: { id: "deleted", en: "its files were deleted", zh: "相关文件已被删除" },
} as const satisfies Record<string, StopReason>;

/** Subprocesses get a step only if no daemon or worker does. Otherwise they are ended with those. */
function stopOrphans(orphans: readonly Orphan[] = []): Action[] {
  const main = orphans.filter(({ kind }) => kind !== "subprocess");
  return (main.length > 0 ? main : orphans).map(({ id, pid, identity, pidFile, slot }) => ({
    kind: "stop",
    // The slot lets the plan find the state that the worker holds in memory.
    process: { id, pid, identity, pidFile, ...slot },
    why: reasons.deleted,
    isOrphan: true,
  }));
}

function stopWithWorkers(observed: ObservedProcesses, process: ManagedProcess, why?: StopReason): Action[] {
  const workers = observed.workers.get(process.id) ?? [];
  const endsWorkers = process.id.startsWith("supervisor");
  return [
    { kind: "stop", process, why, ...(endsWorkers && { endsWorkers }) },
    ...workers.map((worker) => stop(worker, why)),
  ];
}

function stop(process: ManagedProcess, why?: StopReason): Action {
  return { kind: "stop", process, why };
}

export function verifyText({ spec, daemons }: ClusterLayout): Text {
  const { supervisors, drpc, ui } = spec;
  const services = listServiceDaemons(daemons).map(({ role }) => serviceTitles[role]);
  const listParts = (supervisorsName: string, uiName: string): string[] => [
    "ZooKeeper",
    "nimbus",
    supervisorsName,
    ...(drpc.count === 0 ? [] : ["DRPC"]),
    ...(ui.count === 0 ? [] : [uiName]),
    ...services,
  ];
  const en = listParts(pluralize(supervisors.count, "supervisor"), "the UI");
  const zh = listParts(`${supervisors.count} 个 supervisor`, "UI");
  return {
    en: `wait for ${en.slice(0, -1).join(", ")} and ${en.at(-1)} to be ready`,
    zh: `等待 ${zh.slice(0, -1).join("、")} 和 ${zh.at(-1)} 就绪`,
  };
}

function summarizePlan(
  { spec }: ClusterLayout,
  observed: Observed,
  actions: readonly Action[],
  starts: readonly Daemon[],
): Text {
  const { name } = spec;
  if (actions.length === 0)
    return { en: `cluster "${name}" is up: nothing to do`, zh: `集群“${name}”正在运行，无需操作` };
  const isNew = [...observed.files.values()].every((text) => text === null);
  if (isNew) return { en: `create cluster "${name}"`, zh: `创建集群“${name}”` };
  return starts.length > 0 && actions.every(({ kind }) => kind === "start" || kind === "verify")
    ? { en: `start cluster "${name}"`, zh: `启动集群“${name}”` }
    : changeText(name);
}

export function changeText(cluster: string): Text {
  return { en: `update cluster "${cluster}"`, zh: `更新集群“${cluster}”` };
}
