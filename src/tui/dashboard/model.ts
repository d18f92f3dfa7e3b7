/** What the dashboard knows about a cluster: the ui daemon's answers, and the commands that were run from here. */
import { escapeControls } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import {
  emptyUiSnapshot,
  formatShortNumber,
  type UiClusterEvent,
  type UiComponent,
  type UiCurves,
  type UiGraph,
  type UiLog,
  type UiMember,
  type UiPipeline,
  type UiResults,
  type UiSessions,
  type UiSnapshot,
  type UiSupervisor,
  type UiTopology,
  type UiTopologyMetrics,
  type UiTopologySummary,
  type UiZnode,
} from "../../storm/client/index.ts";
import { ComponentNames, isCoordinationId } from "../../storm/client/ui-snapshot.ts";
import type { HealthReport } from "../../storm/health/report.ts";
import type { ClassViews } from "../class/class-views.ts";
import type { LabSnapshot } from "./lab/snapshot.ts";
import type { DashboardTranslator } from "./view.ts";

/** A command that was run from here. */
export interface CommandRun {
  readonly id: number;
  readonly atMs: number;
  readonly text: string;
  /** Null means that it is still running. */
  readonly exitCode: number | null;
  readonly endedMs?: number;
  /** True means that the person has pressed Ctrl-C for it. */
  readonly isInterrupted?: boolean;
  readonly output: readonly { readonly text: string; readonly atMs: number }[];
}

export function hasFailed({ exitCode, isInterrupted }: CommandRun): boolean {
  return exitCode !== null && exitCode !== 0 && isInterrupted !== true;
}

/** Returns the output of a failed command from its error code on, or else all of it. */
export function listErrorLines({ output }: CommandRun): string[] {
  const start = output.findIndex(({ text }) => /\bSL-[A-Z]/.test(text));
  return output.slice(Math.max(0, start)).map(({ text }) => escapeControls(text));
}

export function describeRunState({ exitCode, isInterrupted }: CommandRun, t: DashboardTranslator): string {
  if (isInterrupted === true) return t(exitCode === null ? "interrupting" : "interrupted");
  return exitCode === null ? t("running") : t("exited", { code: exitCode });
}

/** True for a command that leads through a lab. The lab view shows what it has done. */
export function isLabCommand({ text }: CommandRun): boolean {
  return /^storm-lab lab (start|next|hint|predict)\b/.test(text);
}

export interface TopologyLoad {
  /** The mean time in the last ten minutes from the spout's emit to the last ack. Null means that nothing was acked. */
  readonly latencyMs: string | null;
  /** The bolt with the highest capacity. From 1 on, it cannot keep up. */
  readonly busiest: { readonly bolt: string; readonly capacity: number } | null;
}

export interface ClusterModel {
  readonly cluster: string;
  readonly url: string;
  readonly nodes: readonly { readonly name: string; readonly host: string }[];
  readonly connection: "connecting" | "live" | "away";
  /** When the daemon last sent something. */
  readonly lastReceivedMs: number;
  readonly nowMs: number;
  /** The error of the last request, in the daemon's words. Null means that it was answered. */
  readonly failure: Text | null;
  readonly snapshot: UiSnapshot;
  /** Newest first. */
  readonly events: readonly UiClusterEvent[];
  readonly commands: readonly CommandRun[];
  readonly health: HealthReport;
  /** Why the last request for `health` has failed. Null means that it was answered. */
  readonly healthFailure: Text | null;
  readonly supervisors: readonly UiSupervisor[];
  readonly topologies: readonly UiTopologySummary[] | null;
  /** The load of some topologies, by id. */
  readonly loads: ReadonlyMap<string, TopologyLoad>;
  readonly members: readonly UiMember[];
  /**
   * ZooKeeper's sessions. Undefined means that it was not requested yet. Null means that the servers do not tell them.
   */
  readonly sessions: UiSessions["sessions"] | undefined;
  readonly topology: UiTopology | null;
  readonly graph: UiGraph | null;
  /** It may still be that of the topology that was shown before. */
  readonly pipeline?: UiPipeline | null;
  /** Tuples in a second, by `from stream to` (as JSON). */
  readonly rates: ReadonlyMap<string, number>;
  /** The curves of the topology that is shown. */
  readonly curves: UiCurves | null;
  /**
   * The threads of the topology, and its bolts that one core holds back. Undefined means that it was not requested yet.
   */
  readonly cores?: Pick<UiTopologyMetrics, "threads" | "heldBack">;
  /**
   * The results of the topology that is shown. Undefined means that it was not requested yet.
   * Null means that there is no topology.
   */
  readonly results?: UiResults | null | undefined;
  readonly component: UiComponent | null;
  /** Undefined means that it was not requested yet. Null means that there is no such node. */
  readonly znode: UiZnode | null | undefined;
  readonly logs: readonly UiLog[];
  /** The hosts whose logs are missing in the list. Undefined means that it was not requested yet. */
  readonly unreachable?: readonly string[];
  readonly logLines: readonly string[];
  /** Null means that the labs were not read yet. */
  readonly lab: LabSnapshot | null;
  /** Null means that the class was not read yet. */
  readonly classViews: ClassViews | null;
}

export function createEmptyModel(given: Pick<ClusterModel, "cluster" | "url" | "nodes">): ClusterModel {
  return {
    ...given,
    connection: "connecting",
    lastReceivedMs: 0,
    nowMs: 0,
    failure: null,
    snapshot: emptyUiSnapshot,
    events: [],
    commands: [],
    health: { daemons: [], problems: [] },
    healthFailure: null,
    supervisors: [],
    topologies: null,
    loads: new Map(),
    members: [],
    sessions: undefined,
    topology: null,
    graph: null,
    rates: new Map(),
    curves: null,
    component: null,
    znode: undefined,
    logs: [],
    logLines: [],
    lab: null,
    classViews: null,
  };
}

export function findPipeline({ pipeline }: ClusterModel, topologyId: string): UiPipeline | null {
  return pipeline?.id === topologyId ? pipeline : null;
}

/** Returns the readable names of a topology's components. Until its pipeline has come, these are the ids. */
export function findNames(model: ClusterModel, topologyId: string): ComponentNames {
  const coordinators = Object.keys(model.graph ?? {}).filter(isCoordinationId);
  return new ComponentNames([
    ...(findPipeline(model, topologyId)?.components ?? []),
    ...coordinators.map((id) => ({ id })),
  ]);
}

/** Shows the exact number as long as it is easy to read. */
export function countText(value: number): string {
  return value < 1e7 ? String(value) : formatShortNumber(value);
}

/** Such as `node2:6700`, as `storm-lab ps` prints it. If no node has this host, the host itself is shown. */
export function formatAddress({ nodes }: ClusterModel, host: string, port: number | null): string {
  const name = nodes.find((node) => node.host === host)?.name ?? host;
  return port === null ? name : `${name}:${port}`;
}

/** Shows only the first two parts of Storm's `1d 2h 3m 4s`. */
export function formatUptime(uptime: string): string {
  return uptime.split(" ").slice(0, 2).join(" ");
}

export function formatSlotUse({ snapshot }: ClusterModel, t: DashboardTranslator): string {
  const total = snapshot.supervisors.reduce((sum, { slots }) => sum + slots, 0);
  return t("used", { used: snapshot.topologies.reduce((sum, { slots }) => sum + slots.length, 0), total });
}

/** The number in the overview. Their own view shows all of them. */
export const topologiesShown = 5;
