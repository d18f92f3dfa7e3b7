/**
 * Examines a cluster whose nodes have machines of their own. On each machine the doctor examines that machine's part,
 * and here it examines what clients see. The machines send findings, not facts, because some differences are odd
 * between servers of one machine but normal between several.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { type ClusterLayout, createSite, type ProvisionContext } from "../index.ts";
import { Attempts } from "./attempts.ts";
import { type ClusterFacts, checkCluster } from "./cluster-checks.ts";
import { gatherClusterFacts } from "./cluster-facts.ts";
import { type Finding, mergeFindings } from "./finding.ts";
import type { LostHost } from "./host-checks.ts";
import type { Machine } from "./machine.ts";
import { maskTexts, type NamedText, readClusterTexts } from "./report.ts";
import { gatherServiceFacts } from "./storm/service-facts.ts";
import { readYaml } from "./storm/yaml-facts.ts";

/** What one machine reports about its part. */
export interface PartReport {
  readonly findings: readonly Finding[];
  readonly facts: ClusterFacts;
  /** Configurations and the ends of logs. Empty means that they were not asked for. */
  readonly files: readonly NamedText[];
}

export interface ExaminedParts {
  readonly findings: readonly Finding[];
  readonly lost: readonly LostHost[];
  readonly facts: readonly ClusterFacts[];
  readonly files: readonly NamedText[];
}

/** Runs on the machine itself. See `masked` for `homes`. Null means that no files are wanted. */
export async function examinePart(
  context: ProvisionContext,
  machine: Machine,
  part: ClusterLayout,
  homes: readonly string[] | null,
): Promise<PartReport> {
  const { facts, missed } = await gatherClusterFacts(context, machine, part);
  const files = homes === null ? [] : maskTexts(await readClusterTexts(context, part), homes);
  // Only the machine that has asked examines what clients see of the daemons.
  return { findings: [...checkCluster({ ...facts, services: null }), ...missed], facts, files };
}

/** Runs on the machine that manages the cluster. */
export async function examineParts(
  context: ProvisionContext,
  machine: Machine,
  layout: ClusterLayout,
  withFiles: boolean,
): Promise<ExaminedParts> {
  const attempts = new Attempts(context.runtime);
  // The doctors on the hosts start afterwards, since they would slow the daemons' answers on a laptop
  // that runs all hosts.
  const client = await examineAsClient(context, machine, layout, attempts);
  const answers = await createSite(context, layout).examineNodes(withFiles);
  const lost = answers.flatMap(({ host, answer }) => (isStormLabError(answer) ? [{ host, error: answer }] : []));
  const reports = answers.flatMap(({ host, answer }) =>
    isStormLabError(answer) ? [] : [{ host, report: answer as PartReport }],
  );
  // If a machine is away, resolving its name makes others wait.
  // So their findings about unanswered questions are left out.
  const shouldReport = ({ code }: Finding) => lost.length === 0 || code !== "SL-DOCTOR-UNCHECKED";
  const found = reports.flatMap(({ host, report }) =>
    report.findings.filter(shouldReport).map((finding) => ({ host, finding })),
  );
  const facts = reports.map(({ report }) => report.facts);
  const processes = facts.flatMap((part) => part.processes);
  const seen = checkCluster({ name: layout.spec.name, processes, faults: 0, servers: [], exits: [], ...client });
  return {
    // If all machines are away, everything else only follows from this.
    findings: [
      ...mergeFindings(found).map(toRemoteFinding),
      ...(reports.length === 0 ? [] : seen.filter(isSeenHere)),
      ...attempts.findings(),
    ],
    lost,
    facts,
    files: reports.flatMap(({ report }) => report.files),
  };
}

/** Files on another machine must be repaired there. */
function toRemoteFinding(finding: Finding): Finding {
  const { safe } = finding;
  return safe?.kind === "start" || safe?.kind === "resume" ? finding : { ...finding, safe: null };
}

/** Each machine reports the state of its own processes. */
function isSeenHere({ code, severity }: Finding): boolean {
  // Only this machine knows whether the cluster can do without a paused process.
  if (code === "SL-DOCTOR-PAUSED") return severity === "error";
  return !["SL-DOCTOR-STOPPED", "SL-DOCTOR-ENDED", "SL-DOCTOR-OLD-ADDRESS"].includes(code);
}

/** Examines the daemons as a client of this machine sees them. */
async function examineAsClient(
  { runtime, hosts }: ProvisionContext,
  machine: Machine,
  { spec, clientYaml: file }: ClusterLayout,
  attempts: Attempts,
): Promise<Pick<ClusterFacts, "services" | "yamls">> {
  const { conf, facts } = await readYaml(runtime, machine, { name: file, file, engine: spec.engine });
  if (conf === null) return { services: null, yamls: [facts] };
  // The daemons get little time to answer, and a login must not use it up. A failed login is reported for its host.
  await hosts.enter(spec).catch(() => false);
  return { services: await attempts.to(file, null, () => gatherServiceFacts(runtime, conf)), yamls: [] };
}
