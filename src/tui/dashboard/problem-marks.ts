/** Shows the problems that the diagnosis has found, and marks their subjects. This code is pure. */
import { escapeControls } from "../../platform/base/index.ts";
import type { UiSnapshotTopology } from "../../storm/client/index.ts";
import {
  type DescribedDaemon,
  type DescribedProblem,
  findDaemonSeverity,
  findSeverity,
  type Severity,
  selectProblems,
  severityMarks,
} from "../../storm/health/report.ts";
import { listSlotStates } from "../../storm/health/slot-states.ts";
import { type Line, type Style, span } from "../cells.ts";
import type { DashboardTranslator } from "./messages.ts";
import type { ClusterModel } from "./model.ts";
import { startKey } from "./state.ts";

export type Mark = readonly [mark: string, style: Style];

const styles = { error: "bad", unknown: "warn", warning: "warn", resolved: "good", info: "dim" } as const;

export function toMark(severity: Severity): Mark {
  return [severityMarks[severity], styles[severity]];
}

/** Returns null if the topology, or the given component, has no problem. */
export function findProblemMark(
  { health }: ClusterModel,
  subject: { topology: string; component?: string },
): Mark | null {
  const severity = findSeverity(health.problems, subject);
  return severity === null ? null : toMark(severity);
}

/** Without a problem, `?` marks workers of unknown state, and `◐` a topology that is inactive or starting. */
export function getTopologyMark(
  model: ClusterModel,
  { name, status }: Pick<UiSnapshotTopology, "name" | "status">,
): Mark {
  const mark = findProblemMark(model, { topology: name });
  if (mark !== null) return mark;
  const topology = model.snapshot.topologies.find((each) => each.name === name);
  const states = topology === undefined ? [] : listSlotStates(topology, model.health).map(({ state }) => state);
  if (states.includes("unknown")) return toMark("unknown");
  const runs = status === "ACTIVE" && states.length > 0 && states.every((state) => state === "used");
  return runs ? ["●", "good"] : ["◐", "warn"];
}

/** Returns Storm's status with a note if the workers are still starting, because that status is already ACTIVE. */
export function describeTopologyStatus(
  { health }: ClusterModel,
  { name, status }: Pick<UiSnapshotTopology, "name" | "status">,
  t: DashboardTranslator,
): string {
  return health.starting.includes(name) ? t("startingStatus", { status }) : status;
}

/** `○` marks a daemon that is not the leader, and `·` one that the ui daemon cannot observe. */
export function getDaemonMark({ health }: ClusterModel, daemon: DescribedDaemon): Mark {
  const severity = findDaemonSeverity(health.problems, daemon);
  if (severity !== null) return toMark(severity);
  if (!daemon.isUp) return ["·", "dim"];
  return [["standby", "follower", "observer"].includes(daemon.mode ?? "") ? "○" : "●", "good"];
}

/** Sorts the topologies so that those that need attention come first. */
export function sortByUrgency(model: ClusterModel): UiSnapshotTopology[] {
  const order: string[] = [...Object.values(severityMarks), "◐", "●"];
  const groups = Map.groupBy(model.snapshot.topologies, (each) => getTopologyMark(model, each)[0]);
  return order.flatMap((mark) => groups.get(mark) ?? []);
}

/** Renders each problem with its suggested next step. If `topology` is omitted, includes all problems. */
export function renderProblems(model: ClusterModel, t: DashboardTranslator, topology?: string): Line[] {
  const { health, healthFailure, healthSource } = model;
  if (healthFailure !== null) return [[span(escapeControls(t("noDiagnosis", { error: healthFailure })), "warn")]];
  if (healthSource === "none") return [[span(t("diagnosing"), "warn")]];
  return selectProblems(health.problems, topology === undefined ? {} : { topology }).flatMap((problem) => {
    const { severity, what, next } = problem;
    const [mark, style] = toMark(severity);
    const sentence = [span(`${mark} ${escapeControls(what[t.language])}`, style)];
    if (next === null) return [sentence];
    const hasKey = problem === health.problems[0] && findStartCommand(model) !== null;
    const key = hasKey ? [{ ...span(`   ${t("pressToRun")}`, "key"), press: startKey }] : [];
    return [sentence, [span(`→ ${escapeControls(next[t.language])}`, "accent"), ...key]];
  });
}

/** Returns the arguments of the first problem's command if it starts daemons and is not running yet, or else null. */
export function findStartCommand({ health, healthSource, commands }: ClusterModel): string[] | null {
  const [command = ""] = health.problems[0]?.next?.commands ?? [];
  const isRunning = commands.some(({ text, exitCode }) => text === command && exitCode === null);
  return healthSource !== "none" && !isRunning && /^storm-lab (up|start)\b/.test(command)
    ? command.split(" ").slice(1)
    : null;
}

/** Returns true if the ui daemon is down, so that the model has nothing current but the diagnosis. */
export function isOffline({ connection, healthSource, health }: ClusterModel): boolean {
  if (connection !== "disconnected") return false;
  return healthSource === "none" || (healthSource === "own" && health.problems.length > 0);
}

/** Returns the problem that keeps nimbus from responding, if the diagnosis has found one. */
export function findNimbusProblem({
  health: { daemons, problems },
  healthSource,
}: ClusterModel): DescribedProblem | undefined {
  if (healthSource === "none" || daemons.some(({ role, mode }) => role === "nimbus" && mode === "leader"))
    return undefined;
  return [{ role: "zookeeper", daemon: undefined }, { role: "nimbus" }].flatMap((each) =>
    selectProblems(problems, each),
  )[0];
}
