/** The dashboard's data model: the ui daemon's responses, and the commands run from the dashboard. */
import { addClock, escapeControls, escapeOutputLine, type Offer } from "../../platform/base/index.ts";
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
import { ComponentNames, countUsedSlots, isCoordinationId } from "../../storm/client/ui-snapshot.ts";
import type { HealthReport, UiHealthReport } from "../../storm/health/report.ts";
import type { LabSnapshot } from "./lab/snapshot.ts";
import type { DashboardTranslator } from "./messages.ts";
import type { ClassViews } from "./view.ts";

/** A command that was run from the dashboard. */
export interface CommandRun {
  readonly id: number;
  readonly atMs: number;
  readonly text: string;
  /** Null while the command is running. */
  readonly exitCode: number | null;
  /** What the command waits for. Empty or absent if it has not said. */
  readonly phase?: string;
  /** The remedy that the command has offered for its failure. */
  readonly offer?: Offer;
  readonly endedMs?: number;
  /** True if the user interrupted the command with Ctrl-C. */
  readonly isInterrupted?: boolean;
  readonly output: readonly { readonly text: string; readonly atMs: number }[];
}

export function hasFailed({ exitCode, isInterrupted }: CommandRun): boolean {
  return exitCode !== null && exitCode !== 0 && isInterrupted !== true;
}

/** Returns a failed command's output starting at the error code, or all output if there is no code. */
export function listErrorLines({ output }: CommandRun): string[] {
  const start = output.findIndex(({ text }) => /\bSL-[A-Z]/.test(text));
  return output.slice(Math.max(0, start)).map(({ text }) => escapeOutputLine(text));
}

export function describeRunState(run: CommandRun, nowMs: number, t: DashboardTranslator): string {
  const { exitCode, isInterrupted, phase = "", atMs } = run;
  if (isInterrupted === true) return t(exitCode === null ? "interrupting" : "interrupted");
  return exitCode === null
    ? addClock(escapeControls(phase) || t("running"), nowMs - atMs)
    : t("exited", { code: exitCode });
}

/** Returns true for a command that navigates a lab, whose result the lab view already shows. */
export function isLabCommand({ text }: CommandRun): boolean {
  return /^storm-lab lab (start|next|hint|predict)\b/.test(text);
}

/** Returns true for a command that only shows something. Its output is what the student has asked for. */
export function isViewingCommand({ text }: CommandRun): boolean {
  return /^storm-lab (ps|list|status|logs|results|get-errors|monitor|doctor|explain|docs|open|help|lab|fault list)\b/.test(
    text,
  );
}

export interface TopologyLoad {
  /** The mean time in the last ten minutes from the spout's emit to the last ack. Null means that nothing was acked. */
  readonly latencyMs: string | null;
  /** The bolt with the highest capacity. At 1 or above, it cannot keep up. */
  readonly busiest: { readonly bolt: string; readonly capacity: number } | null;
}

export interface ClusterModel {
  readonly cluster: string;
  /** True if storm-lab did not create the cluster, and so cannot read the logs on its machines. Default: false. */
  readonly isHandBuilt?: boolean;
  readonly url: string;
  readonly nodes: readonly { readonly name: string; readonly host: string }[];
  readonly connection: "connecting" | "live" | "disconnected";
  /** When the daemon last sent something. 0 means never. */
  readonly lastReceivedMs: number;
  readonly nowMs: number;
  /** The daemon's error message for the last request, or null on success. */
  readonly failure: Text | null;
  readonly snapshot: UiSnapshot;
  /** Newest first. */
  readonly events: readonly UiClusterEvent[];
  readonly commands: readonly CommandRun[];
  readonly health: HealthReport & Partial<Pick<UiHealthReport, "unconfirmedWorkers">>;
  /** Who made `health`: the ui daemon or the dashboard. `none` means that it is outdated, and a new one is pending. */
  readonly healthSource: "ui" | "own" | "none";
  /** Why neither could diagnose the cluster, or null. */
  readonly healthFailure: Text | null;
  readonly supervisors: readonly UiSupervisor[];
  readonly topologies: readonly UiTopologySummary[] | null;
  /** The load of some topologies, by id. */
  readonly loads: ReadonlyMap<string, TopologyLoad>;
  readonly members: readonly UiMember[];
  /** ZooKeeper's sessions. Undefined until requested; null if the servers do not expose them. */
  readonly sessions: UiSessions["sessions"] | undefined;
  readonly topology: UiTopology | null;
  readonly graph: UiGraph | null;
  /** The pipeline data, which may still belong to the previously shown topology. */
  readonly pipeline?: UiPipeline | null;
  /** Tuples per second, keyed by the JSON of `from stream to`. */
  readonly rates: ReadonlyMap<string, number>;
  /** The chart data of the selected topology. */
  readonly curves: UiCurves | null;
  /** The topology's threads, and its bolts that are limited by a single core. Undefined until requested. */
  readonly cores?: Pick<UiTopologyMetrics, "threads" | "bottlenecks">;
  /** The selected topology's results. Undefined until requested; null if there is no topology. */
  readonly results?: UiResults | null | undefined;
  readonly component: UiComponent | null;
  /** The selected znode. Undefined until requested; null if it does not exist. */
  readonly znode: UiZnode | null | undefined;
  readonly logs: readonly UiLog[];
  /** The hosts whose logs could not be listed. Undefined until requested. */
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
    health: { daemons: [], problems: [], starting: [], drpcFunctions: [] },
    healthSource: "ui",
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

/** Returns the readable names of a topology's components, or their ids until the pipeline data arrives. */
export function findNames(model: ClusterModel, topologyId: string): ComponentNames {
  const coordinators = Object.keys(model.graph ?? {}).filter(isCoordinationId);
  return new ComponentNames([
    ...(findPipeline(model, topologyId)?.components ?? []),
    ...coordinators.map((id) => ({ id })),
  ]);
}

/** Formats a count, abbreviating large numbers. */
export function countText(value: number): string {
  return value < 1e7 ? String(value) : formatShortNumber(value);
}

/** Formats an address as `storm-lab ps` does, such as `node2:6700`. Falls back to the host if it has no node name. */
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
  return t("used", { used: countUsedSlots(snapshot, snapshot.supervisors), total });
}

/** The maximum number of topologies in the overview. View 2 lists all of them. */
export const topologiesShown = 5;
