/** Reads what the cluster's commands report as JSON, on any target. */
import assert from "node:assert/strict";
import { must } from "../../src/platform/base/index.ts";
import type { ProblemCode } from "../../src/storm/health/index.ts";
import { eventually, timeouts } from "../kit/index.ts";

/** Runs a command that must succeed, and returns its standard output. */
type Run = (...args: string[]) => Promise<string>;

interface ReportedPart {
  readonly role: string | null;
  readonly severity: string | null;
  readonly up?: number;
  readonly total?: number;
  /** The number of a ZooKeeper server, or the address of a nimbus. */
  readonly leader?: number | string;
  readonly slots?: number;
  readonly usedSlots?: number;
}

interface ReportedProblem {
  readonly code: ProblemCode;
  readonly severity: string;
  readonly what: string;
  readonly next: { readonly text: string; readonly commands: readonly string[] } | null;
  readonly subject: Readonly<Record<string, string>>;
}

export interface ReportedStatus {
  readonly name: string;
  readonly isHealthy: boolean;
  readonly parts: readonly ReportedPart[];
  readonly problems: readonly ReportedProblem[];
  readonly topologies: readonly {
    readonly name: string;
    readonly status: string;
    readonly workers: number;
    readonly isStarting: boolean;
    readonly scheduling: string;
    readonly schedulingDetail: { readonly lacksSlots: boolean };
  }[];
}

async function readLastLine<Result>(run: Run, args: readonly string[]): Promise<Result> {
  return JSON.parse((await run(...args, "--output", "json")).trimEnd().split("\n").at(-1) ?? "") as Result;
}

/**
 * Runs `up`, `down`, `scale` or `upgrade`, and returns one line for each step: its node on hosts, its kind, its
 * subjects and its reason, such as `node1 stop nimbus1 program`. The text is empty if there was nothing to do.
 */
export async function readSteps(run: Run, ...args: string[]): Promise<string> {
  type Step = { node: string | null; kind: string; subjects: string[]; reason?: string };
  const { steps } = await readLastLine<{ steps: Step[] }>(run, args);
  return steps
    .map(({ node, kind, subjects, reason }) => [node ?? [], kind, subjects, reason ?? []].flat().join(" "))
    .join("\n");
}

/** Returns the losses in the plan of a command. */
export async function readLosses(run: Run, ...args: string[]): Promise<Record<string, unknown>[]> {
  return (await readLastLine<{ losses: Record<string, unknown>[] | null }>(run, [...args, "--dry-run"])).losses ?? [];
}

export function readStatus(run: Run, ...args: string[]): Promise<ReportedStatus> {
  return readLastLine(run, ["status", ...args]);
}

/** Repeats `status` until `holds` returns a truthy value for it. */
export async function waitForStatus(run: Run, holds: (status: ReportedStatus) => unknown): Promise<ReportedStatus> {
  let last: ReportedStatus | undefined;
  const look = async () => {
    last = await readStatus(run);
    return holds(last) ? last : undefined;
  };
  return eventually(look, timeouts.cluster, `a status with ${holds}`).catch((error: unknown) =>
    assert.fail(`${String(error)}\n${JSON.stringify(last)}`),
  );
}

/** Returns true if nothing has an error, and no topology is still starting. */
export function isSettled({ parts, problems, topologies }: ReportedStatus): boolean {
  return (
    ![...parts, ...problems].some(({ severity }) => severity === "error") && !topologies.some((each) => each.isStarting)
  );
}

export function findPart({ parts }: ReportedStatus, role: string): ReportedPart | undefined {
  return parts.find((part) => part.role === role);
}

/** Returns how many of a role's daemons are up, such as `2/3`. */
export function countUp(status: ReportedStatus, role: string): string {
  const { up = "?", total = "?" } = must(findPart(status, role), `${role} in ${JSON.stringify(status)}`);
  return `${up}/${total}`;
}

/** Returns the problem with this code whose message contains each of `values`. */
export function findProblem({ problems }: ReportedStatus, code: ProblemCode, ...values: string[]) {
  return problems.find((each) => each.code === code && values.every((value) => each.what.includes(value)));
}

/** Returns one line for each process, such as `nimbus1 node1 running`. */
export async function listProcessStates(run: Run): Promise<string> {
  const rows = await readLastLine<{ id: string; node: string; state: string }[]>(run, ["ps"]);
  return rows.map(({ id, node, state }) => `${id} ${node} ${state}`).join("\n");
}

/** Waits until the topology has published a count above zero in `counts`. */
export async function waitForCounts(run: Run, name: string): Promise<void> {
  const look = async () => {
    const { values } = await readLastLine<{ values: { counts?: Record<string, number> } }>(run, ["results", name]);
    return Object.values(values.counts ?? {}).some((count) => count > 0) || undefined;
  };
  await eventually(look, timeouts.largeCluster, `the counts of ${name}`);
}
