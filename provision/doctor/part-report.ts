/**
 * Examines a cluster whose nodes have machines of their own. On each machine the doctor examines that machine's part,
 * and here it examines what clients see. The machines send findings, not facts, because some differences are odd
 * between servers of one machine but normal between several.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import { type ClusterLayout, createSite, type ProvisionContext } from "../index.ts";
import { Attempts } from "./attempts.ts";
import { type ClusterFacts, checkCluster } from "./cluster-checks.ts";
import { gatherClusterFacts, gatherHealthFacts } from "./cluster-facts.ts";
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
  const own = { ...facts, health: null };
  return { findings: [...checkCluster({ ...own, services: null }), ...missed], facts: own, files };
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
  const health = await gatherHealthFacts(context, layout, attempts);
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
  const seen = checkCluster({
    name: layout.spec.name,
    processes,
    faults: 0,
    servers: [],
    exits: [],
    health,
    ...client,
  });
  return {
    findings: [
      // Files on another machine must be repaired there.
      ...mergeFindings(found).map((finding) => ({ ...finding, safe: null })),
      // If all machines are away, everything else only follows from this. Each one reports its own old addresses.
      ...(reports.length === 0 ? [] : seen.filter(({ code }) => code !== "SL-DOCTOR-OLD-ADDRESS")),
      ...attempts.findings(),
    ],
    lost,
    facts,
    files: reports.flatMap(({ report }) => report.files),
  };
}

/** Examines the daemons as a client of this machine sees them. */
async function examineAsClient(
  { runtime }: ProvisionContext,
  machine: Machine,
  { spec, clientYaml: file }: ClusterLayout,
  attempts: Attempts,
): Promise<Pick<ClusterFacts, "services" | "yamls">> {
  const { conf, facts } = await readYaml(runtime, machine, { name: file, file, engine: spec.engine });
  if (conf === null) return { services: null, yamls: [facts] };
  return { services: await attempts.to(file, null, () => gatherServiceFacts(runtime, conf)), yamls: [] };
}
