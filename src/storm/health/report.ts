/** The diagnosis as the views show it. This file imports only types, so a browser can load it. */
import type { Text } from "../../platform/i18n/index.ts";

/**
 * The worst comes first.
 * `error`: something does not work, or a result may be wrong. `unknown`: no check was possible.
 * `warning`: it works, but needs attention. `resolved`: it is over, and has changed no result.
 */
export const severities = ["error", "unknown", "warning", "resolved"] as const;
export type Severity = (typeof severities)[number];

export const severityMarks = { error: "✗", unknown: "?", warning: "⚠", resolved: "✓" } as const;

/** Returns true if a command that finds such a problem must not end as if all were well. */
export function isFailure(severity: Severity): boolean {
  return severity === "error" || severity === "unknown";
}

/**
 * What a problem is about: a daemon, all daemons of a role, a topology, or one of its components.
 * `topology` is a name, and `component` is Storm's id.
 */
export type Subject =
  | { readonly role: string; readonly daemon?: string | undefined; readonly node?: string | undefined }
  | { readonly topology: string; readonly component?: string | undefined };

export interface DescribedProblem {
  /** `storm-lab explain` knows it. */
  readonly code: string;
  readonly severity: Severity;
  readonly subject: Subject;
  /** One sentence, which is safe for a terminal. */
  readonly what: Text;
  /** The next step, with the commands that its text contains. Null means that nothing needs to be done. */
  readonly next: (Text & { readonly commands: readonly string[] }) | null;
}

export interface DescribedDaemon {
  readonly id: string;
  readonly role: string;
  readonly title: string;
  readonly node: string;
  readonly host: string;
  /** Such as `leader`, `follower` or `standby`. Null means that the role has no modes, or the daemon is silent. */
  readonly mode: string | null;
  /** True means that it has answered or, if it is not asked, that its process runs. */
  readonly isUp: boolean;
}

export interface HealthReport {
  readonly daemons: readonly DescribedDaemon[];
  /** The worst come first. */
  readonly problems: readonly DescribedProblem[];
}

type Selector = Readonly<Partial<Record<"role" | "daemon" | "node" | "topology" | "component", string | undefined>>>;
type Rated = Pick<DescribedProblem, "subject" | "severity">;

/**
 * Returns the problems whose subjects have all values of `selector`.
 *
 * @example
 * selectProblems(problems, { topology: "words" }); // those of the topology and of its components
 */
export function selectProblems<Problem extends Rated>(problems: readonly Problem[], selector: Selector): Problem[] {
  const keys = Object.keys(selector) as (keyof Selector)[];
  return problems.filter(({ subject }) => keys.every((key) => (subject as Selector)[key] === selector[key]));
}

/** Returns the worst severity of the selected problems that are not resolved. Null means that there is none. */
export function findSeverity(
  problems: readonly Rated[],
  selector: Selector = {},
): Exclude<Severity, "resolved"> | null {
  const found = selectProblems(problems, selector).map(({ severity }) => severity);
  const worst = severities.find((severity) => found.includes(severity));
  return worst === undefined || worst === "resolved" ? null : worst;
}

/** A daemon has its own problems, and those of its whole role. */
export function findDaemonSeverity(problems: readonly Rated[], { id, role }: Pick<DescribedDaemon, "id" | "role">) {
  return findSeverity(problems, { daemon: id }) ?? findSeverity(problems, { role, daemon: undefined });
}
