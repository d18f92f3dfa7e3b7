/** A plan consists of actions. Each can describe itself before it is done, and can be undone. */

import { pluralize } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { PackageSet } from "../../src/software/conda/index.ts";
import {
  type ApacheSoftware,
  type DesiredFile,
  describeSoftwareStep,
  formatSoftwareTitle,
} from "../../src/software/index.ts";
import type { Daemon, Node } from "../cluster/layout.ts";
import { type ClusterPart, getHostName } from "../cluster/node-part.ts";
import type { ManagedProcess } from "../machine/managed-process.ts";
import type { Loss } from "./loss.ts";

export type Action =
  /** Creates a folder. If `isPrivate`, only its owner can access it. */
  | { readonly kind: "folder"; readonly path: string; readonly isPrivate?: boolean }
  /** Removes other users' permissions from an existing cluster folder. */
  | { readonly kind: "restrict"; readonly path: string }
  /** Writes a file. `before` is its current content, or null if it does not exist. */
  | ({ readonly kind: "file"; readonly before: string | null } & DesiredFile)
  | { readonly kind: "remove"; readonly path: string; readonly what: Text }
  /** Installs an Apache program on this machine. It is never removed, because other clusters may use it. */
  | { readonly kind: "software"; readonly software: ApacheSoftware }
  /** Downloads the set's missing packages, `bytes` in total, to this machine. */
  | { readonly kind: "download"; readonly set: PackageSet; readonly bytes: number; readonly labHome: string }
  /** Stops a process, permanently if `isPermanent`. `workers` keep running while their supervisor restarts. */
  | {
      readonly kind: "stop";
      readonly process: ManagedProcess;
      /** Omitted when the whole cluster stops, which the plan's summary already says. */
      readonly why?: StopReason | undefined;
      readonly isPermanent?: boolean;
      /** True if no pid file leads to the process. */
      readonly isOrphan?: boolean;
      readonly workers?: readonly ManagedProcess[];
      /** True also stops a supervisor's workers, including those that it has launched since the plan was made. */
      readonly endsWorkers?: boolean;
    }
  /** Starts the daemons in parallel. */
  | { readonly kind: "start"; readonly daemons: readonly Daemon[] }
  /** Waits for a restarted supervisor to relaunch its workers, unless nimbus has reassigned their tasks. */
  | { readonly kind: "workers"; readonly node: Pick<Node, "name" | "folder">; readonly count: number }
  /** Stores new settings in topologies on Apache Storm. `topologies` is null if nimbus could not be asked yet. */
  | { readonly kind: "rebalance"; readonly keys: readonly string[]; readonly topologies: readonly string[] | null }
  | { readonly kind: "verify"; readonly what: Text }
  /** Applies each host's part in parallel. `down` removes the cluster from these hosts. */
  | { readonly kind: "hosts"; readonly operation: "up" | "down"; readonly parts: readonly HostPart[] }
  /** Creates or starts a node's machine. The node's other actions can be planned only afterwards. */
  | { readonly kind: "machine"; readonly what: Text; readonly isReplaced: boolean }
  /** Installs the program on the host. */
  | { readonly kind: "install"; readonly path: string }
  /** Uploads software from this machine, because the host may have no internet access. */
  | { readonly kind: "put"; readonly software: ApacheSoftware }
  /** Installs a package set at `path`. The downloaded packages are in this machine's `labHome`. */
  | { readonly kind: "packages"; readonly set: PackageSet; readonly path: string; readonly labHome: string }
  /** Uploads the Temurin JDK in the local file `archive`, and unpacks it at `path`. */
  | { readonly kind: "jdk"; readonly archive: string; readonly path: string }
  /** Installs the systemd unit with the content `text`, or removes the unit if `text` is empty. */
  | { readonly kind: "service"; readonly unit: string; readonly text: string }
  /** Reports files left on a former host that is unreachable. */
  | { readonly kind: "left"; readonly path: string };

/** Why a process is stopped. JSON output has the `id`. */
export interface StopReason extends Text {
  readonly id: string;
}

/** The actions for one host, in order. */
export interface HostPart extends ClusterPart {
  readonly actions: readonly Action[];
  /** True if the host has no working storm-lab, so that `down` must use shell scripts. Default: false. */
  readonly isBare?: boolean;
}

export interface Plan {
  /** A sentence such as `create the cluster classroom` or `nothing to do`. */
  readonly summary: Text;
  readonly actions: readonly Action[];
  /**
   * The data that the actions would delete or abandon. Null means that ZooKeeper was unreachable, and no loss was found
   * otherwise. Default: none.
   */
  readonly losses?: readonly Loss[] | null;
  /** The topologies that lose a worker, also along with its container or slot. Default: unknown. */
  readonly restartedIds?: readonly string[];
}

/** One line of a plan. */
export interface PlannedStep {
  /** The node that performs the step, or null for this machine. */
  readonly node: string | null;
  /** The display name of the node's machine. */
  readonly host: string | null;
  readonly action: Action;
  /** The step's description, such as `node1: start nimbus1 (127.0.0.1:6627)`. */
  readonly text: Text;
}

export function listSteps({ actions }: Plan): PlannedStep[] {
  return actions.flatMap((action): PlannedStep[] =>
    action.kind === "hosts"
      ? action.parts.flatMap((part) =>
          part.actions.map((one) => ({
            node: part.name,
            host: getHostName(part),
            action: one,
            text: onHost(part, describeAction(one)),
          })),
        )
      : [{ node: null, host: null, action, text: describeAction(action) }],
  );
}

/** Returns the daemons that these actions of one machine start. */
export function listStartedDaemons(actions: readonly Action[]): Daemon[] {
  return actions.flatMap((action) => (action.kind === "start" ? action.daemons : []));
}

/** Returns true for an action that stops an orphan. */
export function stopsOrphan(action: Action): action is Extract<Action, { readonly kind: "stop" }> {
  return action.kind === "stop" && action.isOrphan === true;
}

/** Returns the steps that stop or delete something, and the subset whose effect is permanent. */
export function listDestructiveSteps(plan: Plan): Readonly<Record<"all" | "permanent", readonly PlannedStep[]>> {
  const steps = listSteps(plan);
  const permanent = steps.filter(
    ({ action }) => action.kind === "remove" || (action.kind === "stop" && action.isPermanent === true),
  );
  const all = steps.filter(
    ({ action }) =>
      action.kind === "remove" || action.kind === "stop" || (action.kind === "machine" && action.isReplaced),
  );
  return { all, permanent };
}

/** A progress report for a plan. */
export interface PlanStep {
  /** Counted from 1. */
  readonly step: number;
  readonly total: number;
  readonly state: "begin" | "progress" | "done" | "undone" | "left";
  readonly text: Text;
  /** How much of the current step is done. */
  readonly percent?: number;
  /** Whether the step only writes folders and files. */
  readonly files: boolean;
}

/** Returns one line, such as `start nimbus1 (127.0.0.1:6627)`. */
export function describeAction(action: Action): Text {
  switch (action.kind) {
    case "folder":
      return { en: `create ${action.path}/`, zh: `创建 ${action.path}/` };
    case "restrict":
      return { en: `make ${action.path}/ readable only by its owner`, zh: `只允许所有者读取 ${action.path}/` };
    case "file":
      return action.before === null
        ? { en: `write ${action.path}`, zh: `写入 ${action.path}` }
        : { en: `update ${action.path}`, zh: `更新 ${action.path}` };
    case "remove":
      return { en: `remove ${action.what.en}`, zh: `删除 ${action.what.zh}` };
    case "software":
      return describeSoftwareStep(action.software);
    case "download":
      return describeDownload(action);
    case "stop": {
      const { process: one, why } = action;
      return {
        en: `stop ${one.id} (process ${one.pid})${why === undefined ? "" : `: ${why.en}`}`,
        zh: `停止 ${one.id}（进程 ${one.pid}）${why === undefined ? "" : `：${why.zh}`}`,
      };
    }
    case "start": {
      const daemons = action.daemons.map(formatDaemonName).join(", ");
      return { en: `start ${daemons}`, zh: `启动 ${daemons}` };
    }
    case "workers":
      return {
        en: `wait for ${pluralize(action.count, "worker")} from ${action.node.name} to restart there or on another node`,
        zh: `等待 ${action.node.name} 的 ${action.count} 个 worker 重新运行或迁移到其他节点`,
      };
    case "rebalance":
      return describeRebalance(action);
    case "verify":
    case "machine":
      return action.what;
    case "hosts":
      return { en: "apply the changes on each host", zh: "在各主机上执行变更" };
    case "install":
      return describePut("storm-lab", action.path);
    case "packages":
      return describePut(action.set.title, action.path);
    case "jdk":
      return { en: `install a JDK in ${action.path}`, zh: `将 JDK 安装到 ${action.path}` };
    case "put":
      return describePut(formatSoftwareTitle(action.software), action.software.home);
    case "service":
      return action.text === ""
        ? { en: `stop and remove ${action.unit}`, zh: `停止并删除 ${action.unit}` }
        : {
            en: `start the cluster when the host boots (${action.unit})`,
            zh: `主机开机时自动启动集群（${action.unit}）`,
          };
    case "left":
      return {
        en: `unreachable; ${action.path}/ will remain until \`up\` or \`down\` can reach the host`,
        zh: `无法连接；${action.path}/ 将保留，直到 \`up\` 或 \`down\` 能够连接该主机`,
      };
  }
}

export function onHost(part: ClusterPart, { en, zh }: Text): Text {
  const host = getHostName(part);
  return { en: `${host}: ${en}`, zh: `${host}：${zh}` };
}

type WorkerStop = Extract<Action, { readonly kind: "stop" }> & { readonly process: { readonly topologyId: unknown } };

export function isWorkerStop(action: Action): action is WorkerStop {
  return action.kind === "stop" && "topologyId" in action.process;
}

/** Returns the ids of the topologies that have a worker which the plan stops. */
export function listStoppedTopologies(plan: Plan): string[] {
  return listSteps(plan).flatMap(({ action }) => {
    const id = isWorkerStop(action) ? action.process.topologyId : null;
    return typeof id === "string" ? [id] : [];
  });
}

function describeRebalance({ keys, topologies }: Extract<Action, { readonly kind: "rebalance" }>): Text {
  const names = topologies?.map((name) => `"${name}"`).join(", ");
  return {
    en: `rebalance ${names ?? "the affected topologies"}: the workers must restart to read the new ${keys.join(", ")}`,
    zh: `对${names === undefined ? "受影响的 topology" : ` ${names}`} 做 rebalance：worker 需要重启才能读到新的 ${keys.join("、")}`,
  };
}

function describePut(title: string, path: string): Text {
  return { en: `install ${title} in ${path}`, zh: `将 ${title} 安装到 ${path}` };
}

function describeDownload({ set, bytes }: Extract<Action, { readonly kind: "download" }>): Text {
  const size = `${Math.ceil(bytes / 1e6)} MB`;
  const tools =
    set.name === "image" ? { en: "a shell, basic tools and ", zh: "shell、常用工具和 " } : { en: "", zh: "" };
  return {
    en: `download ${tools.en}${set.title} from conda-forge (${size})`,
    zh: `从 conda-forge 下载 ${tools.zh}${set.title}（${size}）`,
  };
}

/** Returns a function that receives the progress of a step. It calls `report` whenever the percentage has grown. */
export function trackPercent(report: (percent: number) => void): (done: number, all?: number) => void {
  let lastReported = 0;
  return (done, all = Infinity) => {
    const percent = Math.floor((done / all) * 100);
    if (percent <= lastReported) return;
    lastReported = percent;
    report(percent);
  };
}

function formatDaemonName({ id, ports }: Daemon): string {
  const [first] = ports;
  return first === undefined ? id : `${id} (${first.host}:${first.port})`;
}
