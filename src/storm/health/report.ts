/**
 * Defines the health report that the user interfaces display. This file imports only types, so a browser can load it.
 */
import type { Text } from "../../platform/i18n/index.ts";

/**
 * Most severe first. `error`: something is broken, or a result may be wrong. `unknown`: the check could not run.
 * `warning`: working, but needs attention. `resolved`: the problem has ended without affecting results. `info`: a
 * fact that the user should know.
 */
export const severities = ["error", "unknown", "warning", "resolved", "info"] as const;
export type Severity = (typeof severities)[number];

export const severityMarks = { error: "✗", unknown: "?", warning: "⚠", resolved: "✓", info: "i" } as const;

type OpenSeverity = Exclude<Severity, "resolved" | "info">;

/** Returns true if a problem of this severity needs the user's attention. */
export function needsAttention(severity: Severity): severity is OpenSeverity {
  return severity !== "resolved" && severity !== "info";
}

/** Returns true if a problem of this severity should make a command fail. */
export function isFailure(severity: Severity): boolean {
  return severity === "error" || severity === "unknown";
}

/**
 * The subject of a problem: a daemon, all daemons of a role, a topology, or one of its components. `topology` is a
 * name, and `component` is Storm's id.
 */
export type Subject =
  | { readonly role: string; readonly daemon?: string | undefined; readonly node?: string | undefined }
  | { readonly topology: string; readonly component?: string | undefined };

export interface DescribedProblem {
  /** An error code that `storm-lab explain` accepts. */
  readonly code: string;
  readonly severity: Severity;
  readonly subject: Subject;
  /** One sentence, sanitized for terminal output. */
  readonly what: Text;
  /** The next step, with the commands that its text contains. Null means that nothing needs to be done. */
  readonly next: (Text & { readonly commands: readonly string[] }) | null;
  /**
   * Set only on a root cause, such as a stopped cluster: the problems that it explains, and that are not listed. None
   * is more severe than the cause.
   */
  readonly symptoms?: readonly Pick<DescribedProblem, "code" | "severity" | "subject">[] | undefined;
}

/** `ageMs` is the time since the daemons were asked. It is long if the diagnosis has waited for a silent one. */
export type AgedHealthReport = HealthReport & { readonly ageMs: number };

export type UiHealthReport = AgedHealthReport & {
  /** False while the ui daemon cannot read ZooKeeper, so that its events and snapshot are out of date. */
  readonly isWatching: boolean;
  /** The snapshot's live workers that have sent no heartbeat since then, as `host:port`. */
  readonly unconfirmedWorkers: readonly string[];
};

export interface DescribedDaemon {
  readonly id: string;
  readonly role: string;
  readonly title: string;
  readonly node: string;
  readonly host: string;
  /**
   * Such as `leader`, `follower` or `standby`. Null means that the role has no modes, or the daemon did not respond.
   */
  readonly mode: string | null;
  /** True if the daemon responded or, for a daemon that is not probed, if its process is running. */
  readonly isUp: boolean;
}

export interface DescribedFunction {
  readonly name: string;
  /** The topologies that have a DRPCSpout for it. Empty if something else serves it, or nimbus did not respond. */
  readonly topologies: readonly string[];
  /** The nodes whose DRPC servers offer it. Null if the servers are Apache Storm's, which do not report this. */
  readonly servers: readonly string[] | null;
}

export interface HealthReport {
  readonly daemons: readonly DescribedDaemon[];
  /** A root cause comes first. The others are sorted by severity. */
  readonly problems: readonly DescribedProblem[];
  /** The names of the topologies whose workers are still starting after a submit or a rebalance. */
  readonly starting: readonly string[];
  readonly drpcFunctions: readonly DescribedFunction[];
}

export function hasLeaderNimbus(daemons: readonly DescribedDaemon[]): boolean {
  return daemons.some(({ role, mode }) => role === "nimbus" && mode === "leader");
}

/** Returns the problem for which no nimbus can answer, if there is one. Other daemons' failures don't explain that. */
export function findNimbusOutage({ daemons, problems }: HealthReport): DescribedProblem | undefined {
  const failures = problems.filter(isDaemonFailure);
  const ofNimbus = failures.find(({ subject }) => "role" in subject && subject.role === "nimbus");
  const ofQuorum = failures.find(({ code }) => code === "SL-DOCTOR-ZK-MAJORITY" || code === "SL-DOCTOR-ZK-APART");
  return ofQuorum ?? (hasLeaderNimbus(daemons) ? undefined : ofNimbus);
}

/** Says where a function is available. */
export function describeFunctionServers({ servers }: DescribedFunction): Text {
  if (servers === null) return { en: "not reported by Apache Storm", zh: "Apache Storm 不提供此信息" };
  return servers.length === 0 ? { en: "none", zh: "无" } : { en: servers.join(", "), zh: servers.join(", ") };
}

type Selector = Readonly<Partial<Record<"role" | "daemon" | "node" | "topology" | "component", string | undefined>>>;
type Rated = Pick<DescribedProblem, "subject" | "severity" | "symptoms">;

/**
 * Returns the problems whose subjects match every field of `selector`. A root cause also matches by its symptoms.
 *
 * @example
 * selectProblems(problems, { topology: "words" }); // those of the topology and of its components
 */
export function selectProblems<Problem extends Rated>(problems: readonly Problem[], selector: Selector): Problem[] {
  const keys = Object.keys(selector) as (keyof Selector)[];
  const matches = ({ subject }: Pick<Rated, "subject">) =>
    keys.every((key) => (subject as Selector)[key] === selector[key]);
  return problems.filter((problem) => matches(problem) || problem.symptoms?.some(matches));
}

/** Returns the problem of the whole cluster or its hosts that explains the failures of its daemons, if there is one. */
export function findRootCause<Problem extends Rated>(problems: readonly Problem[]): Problem | undefined {
  return problems.find(({ symptoms }) => symptoms !== undefined);
}

/** Returns true if a daemon or a host has failed, as opposed to a topology. */
export function isDaemonFailure({ severity, subject }: Rated): boolean {
  return isFailure(severity) && "role" in subject;
}

/** Sorts the most severe problem first. A root cause ranks as an error. */
export function compareSeverity(a: Rated, b: Rated): number {
  const rank = ({ severity, symptoms }: Rated) => (symptoms === undefined ? severities.indexOf(severity) : 0);
  return rank(a) - rank(b);
}

/** Returns the worst severity of the selected problems and symptoms that need attention, or null if there is none. */
export function findSeverity(problems: readonly Rated[], selector: Selector = {}): OpenSeverity | null {
  const all = problems.flatMap(({ severity, subject, symptoms = [] }) => [{ severity, subject }, ...symptoms]);
  const found = selectProblems(all, selector).map(({ severity }) => severity);
  return severities.filter(needsAttention).find((severity) => found.includes(severity)) ?? null;
}

/** Considers both the daemon's own problems and those that concern all daemons of its role. */
export function findDaemonSeverity(problems: readonly Rated[], { id, role }: Pick<DescribedDaemon, "id" | "role">) {
  return findSeverity(problems, { daemon: id }) ?? findSeverity(problems, { role, daemon: undefined });
}

/** Converts a problem for `-o json`, whose texts are in English. */
export function toProblemJson({ what, next, ...problem }: DescribedProblem): object {
  return { ...problem, what: what.en, next: next && { text: next.en, commands: next.commands } };
}
