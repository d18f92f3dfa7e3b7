/**
 * Summarizes a cluster's daemons in one line per role, with the severity of that role's problems. This code is pure.
 */

import type { Text } from "../../src/platform/i18n/index.ts";
import { allServices, serviceTitles } from "../../src/services/index.ts";
import {
  findSeverity,
  type HealthFacts,
  type HealthReport,
  isServingClients,
  type Severity,
} from "../../src/storm/health/index.ts";
import { type ClusterLayout, listUiUrls } from "../cluster/layout.ts";
import { describeServiceAddress } from "../cluster/service-daemons.ts";

/** A line, and the figures in it. A figure is omitted if the line doesn't have it. */
interface RoleLine {
  readonly text: Text;
  readonly up?: number;
  readonly total?: number;
  /** The number of a ZooKeeper server, or the address of a nimbus. */
  readonly leader?: number | string;
  readonly slots?: number;
  readonly usedSlots?: number;
}

export interface RoleSummary extends RoleLine {
  /** Null for a line about the whole cluster. */
  readonly role: string | null;
  /** The severity of the role's worst problem, or null if it has none. */
  readonly severity: Severity | null;
}

/**
 * Returns the summary lines. A line with only an address is omitted if the daemon at that address is not working.
 * `layout` is null for a cluster that storm-lab did not create.
 */
export function summarizeRoles(
  layout: ClusterLayout | null,
  facts: HealthFacts,
  { daemons, problems }: HealthReport,
): RoleSummary[] {
  if (facts.otherNimbus !== null) return [];
  const summarize = (role: string, line: RoleLine, isKnown = true): RoleSummary => ({
    role,
    severity: findSeverity(problems, { role }) ?? (isKnown ? null : "unknown"),
    ...line,
  });
  const count = (role: string) => daemons.filter((each) => each.role === role).length;
  const countUp = (role: string) => daemons.filter((each) => each.role === role && each.isUp).length;
  const describeAddress = (role: string, title: string, { en, zh }: Text) =>
    countUp(role) === 0 ? [] : [summarize(role, { text: { en: `${title}: ${en}`, zh: `${title}：${zh}` } })];
  const drpc = {
    en: `DRPC: ${countUp("drpc")} of ${count("drpc")} up`,
    zh: `DRPC：${countUp("drpc")}/${count("drpc")} 可用`,
  };
  const { processes, summary } = facts;
  const running = { en: `processes: ${processes.length} running`, zh: `进程：${processes.length} 个在运行` };
  const supervisors = summarize(
    "supervisor",
    describeSupervisors(facts, countUp("supervisor"), layout && count("supervisor")),
    summary !== null,
  );
  // storm.yaml does not list the supervisors, so no problem reports a missing one.
  const hasNone = layout === null && summary?.supervisors.length === 0;
  const common = [
    summarize("zookeeper", describeEnsemble(facts)),
    summarize("nimbus", describeLeader(facts), summary !== null),
    hasNone ? { ...supervisors, severity: "warning" as const } : supervisors,
    ...(count("drpc") === 0 ? [] : [summarize("drpc", { text: drpc, up: countUp("drpc"), total: count("drpc") })]),
  ];
  if (layout === null) return [...common, ...describeHandBuilt(facts)];
  const urls = listUiUrls(layout).join("  ");
  return [
    ...common,
    ...(urls === "" ? [] : describeAddress("ui", "UI", { en: urls, zh: urls })),
    ...allServices.flatMap((role) => describeAddress(role, serviceTitles[role], describeServiceAddress(layout, role))),
    ...(processes.every(({ state }) => state === "running") ? [{ role: null, severity: null, text: running }] : []),
  ];
}

function describeHandBuilt({ summary }: HealthFacts): RoleSummary[] {
  const versions = [...new Set(summary?.nimbuses.map(({ version }) => version))].join(", ");
  const version = { en: `Storm version: ${versions}`, zh: `Storm 版本：${versions}` };
  const unavailable = {
    en: "processes and logs: unavailable, because storm-lab did not start this cluster",
    zh: "进程和日志：不可用，因为这个集群不是 storm-lab 启动的",
  };
  return [...(versions === "" ? [] : [version]), unavailable].map((text) => ({ role: null, severity: "info", text }));
}

function describeEnsemble({ daemons }: HealthFacts): RoleLine {
  const servers = daemons.filter(({ role }) => role === "zookeeper");
  const serving = servers.filter(isServingClients).length;
  const answering = servers.filter(({ responds }) => responds).length;
  const leader = servers.findIndex(({ mode }) => mode === "leader" || mode === "standalone") + 1;
  if (leader === 0)
    return {
      text: {
        en: `ZooKeeper: no leader found (${answering} of ${servers.length} servers reachable from this machine)`,
        zh: `ZooKeeper：未找到 leader（本机可连接 ${answering}/${servers.length} 台服务器）`,
      },
    };
  return {
    text: {
      en: `ZooKeeper: ${serving} of ${servers.length} up, leader: server ${leader}`,
      zh: `ZooKeeper：${serving}/${servers.length} 可用，leader：服务器 ${leader}`,
    },
    up: serving,
    total: servers.length,
    leader,
  };
}

function describeLeader({ summary }: HealthFacts): RoleLine {
  const nimbuses = summary?.nimbuses ?? [];
  const leader = nimbuses.find(({ isLeader }) => isLeader);
  if (leader === undefined) return { text: { en: "nimbus: no leader found", zh: "nimbus：未找到 leader" } };
  const others = nimbuses.length - 1;
  return {
    text: {
      en: `nimbus: ${leader.host}:${leader.port} is the leader${others === 0 ? "" : `, ${others} on standby`}`,
      zh: `nimbus：${leader.host}:${leader.port} 是 leader${others === 0 ? "" : `，另有 ${others} 个备用`}`,
    },
    leader: `${leader.host}:${leader.port}`,
  };
}

/** `all` is null if it is not known how many supervisors the cluster should have. */
function describeSupervisors({ summary }: HealthFacts, up: number, all: number | null): RoleLine {
  if (summary === null)
    return {
      text: {
        en: "supervisors: slot usage is unknown while nimbus is unavailable",
        zh: "supervisor：nimbus 不可用，slot 使用情况未知",
      },
    };
  const slots = summary.supervisors.reduce((sum, { num_workers }) => sum + num_workers, 0);
  const used = summary.supervisors.reduce((sum, { num_used_workers }) => sum + num_used_workers, 0);
  return {
    text: {
      en: `supervisors: ${up} ${all === null ? "registered" : `of ${all}`}, ${used} of ${slots} slots used`,
      zh: `supervisor：${up}${all === null ? " 个" : `/${all} `}在线，已用 ${used}/${slots} 个 slot`,
    },
    up,
    ...(all !== null && { total: all }),
    slots,
    usedSlots: used,
  };
}
