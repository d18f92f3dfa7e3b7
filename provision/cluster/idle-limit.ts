/** Decides after how long without use a cluster stops (docs/design/provision.md). This code is pure. */
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";
import { getTraits } from "./target-traits.ts";

/** The environment variable that sets the limit of every local cluster whose file has no `idleStop`. */
const idleStopVariable = "STORM_LAB_IDLE_STOP";

/** Describes the valid limits, for error messages. */
export const idleLimitRule: Text = {
  en: 'a duration such as 90m, 2h or 1d, or "off"',
  zh: "时长（例如 90m、2h、1d）或 off",
};

/** Matches a valid limit. */
export const idleLimitPattern = /^(?:off|[1-9]\d{0,5}[smhd])$/;

const unitsMs: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/** Converts a limit such as `2h` to milliseconds. Returns null for `off` and for invalid text. */
export function parseIdleLimitMs(limit: string): number | null {
  if (limit === "off" || !idleLimitPattern.test(limit)) return null;
  return Number.parseInt(limit, 10) * (unitsMs[limit.slice(-1)] ?? 0);
}

/** Returns true if the cluster is local and has one of storm-lab's own daemons, which keep track of the time. */
export function canStopWhenIdle({ target, engine, zookeeper, ui, drpc }: ClusterSpec): boolean {
  const hasOwnZooKeeper = zookeeper.engine === "storm-lab" && zookeeper.existing.length === 0;
  return (
    getTraits({ target }).sharesMachine && (engine === "storm-lab" || hasOwnZooKeeper || ui.count + drpc.count > 0)
  );
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Returns the cluster's limit, such as `2h`, or `off`. cluster.yaml takes precedence over the environment. */
export function resolveIdleLimit(spec: ClusterSpec, environment: Environment): string {
  const limit = spec.idleStop ?? environment[idleStopVariable] ?? "off";
  return canStopWhenIdle(spec) && idleLimitPattern.test(limit) ? limit : "off";
}

/** Returns what `up` says about the limit, or why the variable has no effect. Returns null if no limit is set. */
export function describeIdleLimit(spec: ClusterSpec, environment: Environment): Text | null {
  const limit = spec.idleStop ?? environment[idleStopVariable] ?? "";
  if (limit === "" || limit === "off") return null;
  if (!idleLimitPattern.test(limit))
    return {
      en: `Ignoring ${idleStopVariable}=${limit}: the value must be ${idleLimitRule.en}.`,
      zh: `已忽略 ${idleStopVariable}=${limit}：其值必须是${idleLimitRule.zh}。`,
    };
  if (!canStopWhenIdle(spec))
    return {
      en: `Ignoring ${idleStopVariable}: it only applies to local clusters that run at least one of storm-lab's own daemons.`,
      zh: `已忽略 ${idleStopVariable}：只有至少运行一个 storm-lab 自带守护进程的本机集群才会在闲置时停止。`,
    };
  const source = spec.idleStop === undefined ? idleStopVariable : "idleStop";
  return {
    en: `The cluster will stop after being idle for ${limit} (${source}). Topologies and files are kept.`,
    zh: `集群闲置 ${limit} 后会自动停止（${source}）。topology 和文件都会保留。`,
  };
}
