/**
 * Describes the daemons of a cluster, a sentence for each role. A daemon that does not answer this machine may still
 * work, so that is "not known" unless its process is known to be stopped or paused. This code is pure.
 */

import { escapeControls, type Hint, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ClusterSummary } from "../../src/platform/wire/thrift/index.ts";
import { getServiceAddress, type Service, serviceTitles } from "../../src/services/index.ts";
import { type ClusterLayout, listUiUrls } from "../cluster/layout.ts";
import { describeServiceAddress, listServiceDaemons } from "../cluster/service-daemons.ts";
import type { ProcessRow } from "../site/site.ts";
import type { ServerRole } from "../zookeeper-ensemble/servers.ts";

export interface StatusPart {
  /** Null means that that is not known. */
  readonly well: boolean | null;
  readonly text: Text;
  /** Commands that help, each with its use. Default: none. */
  readonly hints?: readonly Hint[];
}

/** What this machine has seen of the daemons. */
export interface DaemonFacts {
  readonly rows: readonly ProcessRow[];
  /** The role of each ZooKeeper server, in the order of the layout. Null means that it does not answer. */
  readonly roles: readonly (ServerRole | null)[];
  /** Null means that no nimbus has given one. */
  readonly summary: ClusterSummary | null;
  /** True means that a nimbus has answered that it knows no leader. */
  readonly isLeaderless: boolean;
  /** `host:port` of those that do not answer. */
  readonly silentDrpc: readonly string[];
  readonly silentUi: readonly string[];
  /** The services that do not answer. Null means that node1 could not be asked. Default: none. */
  readonly silentServices?: readonly Service[] | null;
}

export function describeDaemons(layout: ClusterLayout, facts: DaemonFacts): StatusPart[] {
  const zooKeeper = checkZooKeeper(layout, facts);
  const parts = [
    zooKeeper,
    checkNimbus(facts, zooKeeper.well === false && !facts.roles.some(isServing)),
    checkSupervisors(layout, facts),
    ...listSupervisorProblems(facts.summary),
    ...checkDrpc(layout, facts),
    ...checkUi(layout, facts),
    ...listServiceDaemons(layout.daemons).map(({ role }) => checkService(layout, role, facts)),
  ];
  const processes = checkProcesses(facts.rows);
  if (!parts.some(({ well }) => well === null)) return [...parts, processes];
  const doctor = `storm-lab doctor --cluster ${layout.spec.name}`;
  return [...parts, { ...processes, hints: [suggest({ en: "{0}   finds the cause", zh: "{0}   查找原因" }, doctor)] }];
}

export function isServing(role: ServerRole | null): boolean {
  return role !== null && role !== "looking";
}

/** Counts the processes of a role that are known not to work. */
function countIdle(rows: readonly ProcessRow[], role: ProcessRow["role"]): number {
  return rows.filter((row) => row.role === role && (row.state === "stopped" || row.state === "paused")).length;
}

function checkZooKeeper({ zooKeepers }: ClusterLayout, { roles, rows }: DaemonFacts): StatusPart {
  const leader = zooKeepers[roles.findIndex((role) => role === "leader" || role === "standalone")];
  const serving = roles.filter(isServing).length;
  const answering = roles.filter((role) => role !== null).length;
  const all = roles.length;
  if (leader !== undefined) {
    const text = {
      en: `ZooKeeper: ${serving} of ${all} serve, server ${leader.id} leads`,
      zh: `ZooKeeper：${all} 台中有 ${serving} 台可用，服务器 ${leader.id} 是 leader`,
    };
    return { well: serving === all, text };
  }
  if (serving === 0 && (answering > 0 || countIdle(rows, "zookeeper") >= all / 2)) {
    const text = {
      en: `ZooKeeper: no majority serves clients (${answering} of ${all} servers answer)`,
      zh: `ZooKeeper：可用的服务器没有过半数（${all} 台中有 ${answering} 台应答）`,
    };
    return { well: false, text };
  }
  const text = {
    en: `ZooKeeper: the leader is not known (${answering} of ${all} servers answer this machine)`,
    zh: `ZooKeeper：不知道谁是 leader（${all} 台中有 ${answering} 台应答了本机）`,
  };
  return { well: null, text };
}

function checkNimbus({ summary, isLeaderless, rows }: DaemonFacts, lacksZooKeeper: boolean): StatusPart {
  const leader = summary?.nimbuses.find(({ isLeader }) => isLeader);
  if (summary === null || leader === undefined) {
    const areIdle = countIdle(rows, "nimbus") === rows.filter(({ role }) => role === "nimbus").length;
    if (summary !== null || isLeaderless || lacksZooKeeper || areIdle)
      return { well: false, text: { en: "nimbus: none leads", zh: "nimbus：没有 leader" } };
    return {
      well: null,
      text: { en: "nimbus: not known, since none answers this machine", zh: "nimbus：状态未知，都没有应答本机" },
    };
  }
  const others = summary.nimbuses.length - 1;
  const address = `${leader.host}:${leader.port}`;
  const more =
    others === 0 ? { en: "", zh: "" } : { en: `, ${others} more can take over`, zh: `，另有 ${others} 个随时接替` };
  return {
    well: true,
    text: { en: `nimbus: ${address} leads${more.en}`, zh: `nimbus：${address} 是 leader${more.zh}` },
  };
}

function checkSupervisors({ spec }: ClusterLayout, { summary, rows }: DaemonFacts): StatusPart {
  const desired = spec.supervisors.count;
  if (summary === null) return describeSupervisorProcesses(desired, rows);
  const { supervisors } = summary;
  const slots = supervisors.reduce((sum, { num_workers }) => sum + num_workers, 0);
  const used = supervisors.reduce((sum, { num_used_workers }) => sum + num_used_workers, 0);
  const there = supervisors.length;
  const text = {
    en: `supervisors: ${there} of ${desired}, ${used} of ${slots} slots used`,
    zh: `supervisor：${there}/${desired} 在线，${slots} 个 slot 用了 ${used} 个`,
  };
  return { well: there === desired && supervisors.every(({ problem }) => problem === undefined), text };
}

/** Only nimbus knows the slots. */
function describeSupervisorProcesses(desired: number, rows: readonly ProcessRow[]): StatusPart {
  const own = rows.filter(({ role }) => role === "supervisor");
  if (own.some(({ state }) => state === "lost"))
    return {
      well: null,
      text: { en: "supervisors: not known without nimbus", zh: "supervisor：没有 nimbus，状态未知" },
    };
  const running = own.filter(({ state }) => state === "running").length;
  const text = {
    en: `supervisors: ${running} of ${desired} run; their slots are not known without nimbus`,
    zh: `supervisor：${running}/${desired} 在运行；没有 nimbus，slot 的情况未知`,
  };
  return { well: running === desired ? null : false, text };
}

function listSupervisorProblems(summary: ClusterSummary | null): StatusPart[] {
  return (summary?.supervisors ?? []).flatMap(({ host, problem, problem_zh }) => {
    if (problem === undefined) return [];
    const why = escapeControls(problem);
    const zh = escapeControls(problem_zh ?? problem);
    const text = {
      en: `the supervisor on ${host} offers no slots: ${why}`,
      zh: `${host} 上的 supervisor 不提供 slot：${zh}`,
    };
    return [{ well: false, text }];
  });
}

function checkDrpc({ spec }: ClusterLayout, { silentDrpc, rows }: DaemonFacts): StatusPart[] {
  const { count } = spec.drpc;
  if (count === 0) return [];
  const taking = count - silentDrpc.length;
  if (silentDrpc.length > countIdle(rows, "drpc")) {
    const text = { en: `DRPC: ${taking} of ${count} answer this machine`, zh: `DRPC：${taking}/${count} 应答了本机` };
    return [{ well: null, text }];
  }
  const text = { en: `DRPC: ${taking} of ${count} take calls`, zh: `DRPC：${taking}/${count} 可以调用` };
  return [{ well: taking === count, text }];
}

function checkUi(layout: ClusterLayout, { silentUi, rows }: DaemonFacts): StatusPart[] {
  const urls = listUiUrls(layout);
  if (urls.length === 0) return [];
  const shown = urls.filter((url) => !silentUi.some((address) => url.includes(address))).join("  ");
  const text =
    shown === "" ? { en: "UI: does not answer", zh: "UI：没有应答" } : { en: `UI: ${shown}`, zh: `UI：${shown}` };
  return [{ well: silentUi.length > countIdle(rows, "ui") ? null : silentUi.length === 0, text }];
}

/**
 * A service is asked on its own machine, so its silence is certain. Another server may answer at the port of a stopped
 * one.
 */
function checkService(layout: ClusterLayout, service: Service, { silentServices = [], rows }: DaemonFacts): StatusPart {
  const title = serviceTitles[service];
  const address = getServiceAddress(service);
  if (rows.some(({ role, state }) => role === service && state === "stopped")) {
    const hints = [suggest({ en: "{0}   starts it", zh: "{0}   启动它" }, `storm-lab start ${service}`)];
    return { well: false, text: { en: `${title}: does not run`, zh: `${title}：没有在运行` }, hints };
  }
  if (silentServices === null)
    return {
      well: null,
      text: { en: `${title}: not known, since node1 cannot be asked`, zh: `${title}：状态未知，无法询问 node1` },
    };
  if (silentServices.includes(service))
    return {
      well: false,
      text: { en: `${title}: does not answer at ${address}`, zh: `${title}：${address} 没有应答` },
    };
  const cutOff = rows.filter(({ role, state }) => role === "proxy" && (state === "stopped" || state === "paused"));
  if (cutOff.length > 0) {
    const ids = cutOff.map(({ id }) => id).join(", ");
    const text = {
      en: `${title}: not every node reaches it without ${ids}`,
      zh: `${title}：没有 ${ids}，有的节点连不上它`,
    };
    return { well: false, text };
  }
  const { en, zh } = describeServiceAddress(layout, service);
  return { well: true, text: { en: `${title}: ${en}`, zh: `${title}：${zh}` } };
}

export function checkProcesses(rows: readonly ProcessRow[]): StatusPart {
  const bad = rows.filter(({ state }) => state !== "running");
  if (bad.length === 0)
    return { well: true, text: { en: `processes: ${rows.length} run`, zh: `进程：${rows.length} 个在运行` } };
  const joinRows = (describeRow: (row: ProcessRow) => string) => bad.map(describeRow).join(", ");
  return {
    well: bad.every(({ state }) => state === "lost") ? null : false,
    text: {
      en: `processes: ${joinRows(({ id, state }) => `${id} is ${state === "lost" ? "not reached" : state}`)}`,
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
