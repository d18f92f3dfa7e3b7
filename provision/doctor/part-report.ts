/**
 * Examines a cluster whose nodes run on separate machines. Each machine checks its own node, and this machine checks
 * the cluster as a client. Machines send findings instead of facts, because some differences between servers are
 * suspicious on one machine but normal across machines.
 */

import { isStormLabError } from "../../src/platform/base/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { type ClusterLayout, createSite, type ProvisionContext } from "../index.ts";
import { Attempts } from "./attempts.ts";
import { type ClusterFacts, checkCluster } from "./cluster-checks.ts";
import { gatherClusterFacts, gatherHealthFacts } from "./cluster-facts.ts";
import { mergeHosts } from "./finding.ts";
import { reportUnreached } from "./host-checks.ts";
import type { Machine } from "./machine.ts";
import { maskTexts, type NamedText, readClusterTexts } from "./report.ts";
import { gatherServiceFacts } from "./storm/service-facts.ts";
import { readYaml } from "./storm/yaml-facts.ts";

/** One machine's report about its node. */
export interface PartReport {
  readonly findings: readonly Problem[];
  readonly facts: ClusterFacts;
  /** Configuration files and log tails. Empty unless requested. */
  readonly files: readonly NamedText[];
}

export interface ExaminedParts {
  readonly findings: readonly Problem[];
  readonly facts: readonly ClusterFacts[];
  readonly files: readonly NamedText[];
}

/**
 * Examines the node on this machine. `homes` are masked in collected files (see `maskText`); null collects no files.
 */
export async function examinePart(
  context: ProvisionContext,
  machine: Machine,
  part: ClusterLayout,
  homes: readonly string[] | null,
): Promise<PartReport> {
  const { facts, missed } = await gatherClusterFacts(context, machine, part, "quick");
  const files = homes === null ? [] : maskTexts(await readClusterTexts(context, part), homes);
  // Only the requesting machine checks the daemons as a client.
  const own = { ...facts, health: null };
  return { findings: [...checkCluster({ ...own, services: null }), ...missed], facts: own, files };
}

/** Collects the reports of all nodes. Runs on the machine that manages the cluster. */
export async function examineParts(
  context: ProvisionContext,
  machine: Machine,
  layout: ClusterLayout,
  withFiles: boolean,
): Promise<ExaminedParts> {
  const attempts = new Attempts(context.runtime);
  // Do this before the hosts run their checks, which would slow the daemons down if all hosts share one laptop.
  const health = await gatherHealthFacts(context, layout, attempts);
  const client = await examineAsClient(context, machine, layout, attempts);
  const answers = await createSite(context, layout).examineNodes(withFiles);
  const lost = answers.flatMap(({ host, answer }) => (isStormLabError(answer) ? reportUnreached(host, answer) : []));
  const reports = answers.flatMap(({ host, answer }) =>
    isStormLabError(answer) ? [] : [{ host, report: answer as PartReport }],
  );
  // Files on another machine must be repaired there.
  const found = reports.flatMap(({ host, report }) =>
    report.findings.map((finding) => ({ ...finding, subject: { role: "host" }, on: host, safe: undefined })),
  );
  const facts = reports.map(({ report }) => report.facts);
  // Outdated addresses are reported by each machine.
  const processes = facts.flatMap((part) => part.processes.map((each) => ({ ...each, staleListener: undefined })));
  const seen = checkCluster({
    name: layout.spec.name,
    processes,
    servers: [],
    exits: [],
    health,
    ...client,
  });
  return {
    findings: [...lost, ...mergeHosts(found), ...seen, ...attempts.findings()],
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
