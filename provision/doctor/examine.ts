/** Chooses what the doctor examines: this machine with all its clusters, or what the user names. */

import { must, quoteTypedArg } from "../../src/platform/base/index.ts";
import { getAllowListPath } from "../../src/runtime/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import { findHostProblem, withoutSymptoms } from "../../src/storm/health/index.ts";
import {
  type ClusterLayout,
  type ClusterSpec,
  createSite,
  defaultSpec,
  findNetworkProblems,
  getClusterFilePath,
  getTraits,
  listClusterNames,
  listDeletedClusters,
  listPermissiveHosts,
  loadCluster,
  type ProvisionContext,
  parseClusterFile,
  readClusterFileText,
  requireCluster,
  resolveClusterLayout,
  surveyHosts,
  type TakenPort,
} from "../index.ts";
import { hasStormKeys } from "./apache/storm-yaml.ts";
import { checkCluster } from "./cluster-checks.ts";
import { gatherClusterFacts } from "./cluster-facts.ts";
import { type ExaminedHosts, examineHosts, examineHostsAndNetwork } from "./examine-hosts.ts";
import { checkFiles } from "./files/check-files.ts";
import type { FileVerdict } from "./files/judge-files.ts";
import { describeThrown, error, ofCluster, warning } from "./finding.ts";
import { findHandBuiltFiles } from "./hand-built/installation.ts";
import { findLocalDaemons } from "./hand-built/local-daemons.ts";
import type { LocalMachine } from "./machine.ts";
import { checkMachine } from "./machine-checks.ts";
import { gatherMachineFacts } from "./machine-facts.ts";
import { checkLocalDisk } from "./network-disk.ts";
import { type ExaminedParts, examineParts } from "./part-report.ts";
import type { NamedText } from "./report.ts";
import { withLostCode } from "./storm/lost-code.ts";

export interface ExamineResult {
  readonly findings: readonly Problem[];
  readonly layouts: readonly ClusterLayout[];
  /** The machines that are reached over SSH, by cluster. */
  readonly hosts: readonly ExaminedHosts[];
  /** The files that the user has named. */
  readonly configurations: readonly string[];
  /** How Apache's programs would handle each specified zoo.cfg and storm.yaml. */
  readonly verdicts: readonly FileVerdict[];
  /** Files from other machines, for a report. */
  readonly files: readonly NamedText[];
  /** The raw facts, which are used only in a report. */
  readonly facts: unknown;
}

/** Recognizes a cluster file, whatever its name, by keys that a storm.yaml never has. */
const clusterFile = /^(?:target|pace|supervisors):/m;

/** Examines the named files. For a cluster.yaml it checks whether its machines could run that cluster. */
export async function examineFiles(
  context: ProvisionContext,
  machine: LocalMachine,
  files: readonly string[],
): Promise<ExamineResult> {
  const plans: { readonly spec: ClusterSpec; readonly file: string }[] = [];
  const others: string[] = [];
  for (const file of files) {
    const isYaml = /\.ya?ml$/.test(file) && (await context.runtime.fs.stat(file))?.kind === "file";
    const text = isYaml ? await readClusterFileText(context.runtime, file) : "";
    if (isYaml && (clusterFile.test(text) || /\/cluster\.ya?ml$/.test(file)) && !hasStormKeys(text))
      plans.push({ spec: await parseClusterFile(text, file), file });
    else others.push(file);
  }
  const planned = await Promise.all(plans.map(({ spec, file }) => examinePlan(context, machine, spec, file)));
  const { findings, configurations, verdicts } =
    others.length === 0
      ? { findings: [], configurations: [], verdicts: [] }
      : await checkFiles(context.runtime, machine, others);
  const hosts = planned.flatMap((one) => one.hosts);
  return {
    findings: [...planned.flatMap((one) => one.findings), ...findings],
    layouts: [],
    hosts,
    configurations: [...configurations, ...files.filter((file) => !others.includes(file))],
    verdicts,
    files: [],
    facts: null,
  };
}

/** Checks whether the machines that the file names could run this cluster. */
async function examinePlan(
  context: ProvisionContext,
  machine: LocalMachine,
  wanted: ClusterSpec,
  file: string,
): Promise<Pick<ExamineResult, "findings" | "hosts">> {
  const layout = await resolveClusterLayout(context, wanted);
  const { spec } = layout;
  const site = createSite(context, layout);
  if (getTraits(spec).usesHostList) {
    const [hosts, survey] = await Promise.all([
      examineHostsAndNetwork(context, layout),
      surveyHosts(context, spec, file),
    ]);
    const cause = findHostProblem(survey);
    const causes = cause === null ? [] : [{ ...cause, where: file, symptoms: [] }];
    const clusterOption = `--file ${quoteTypedArg(file)}`;
    const findings = [...causes, ...hosts.findings].map((finding) => ({ ...finding, clusterOption }));
    return { findings: withoutSymptoms(findings), hosts: [hosts] };
  }
  // Containers have their own ports, and are not created just for this check.
  const needed = site.localLayout === null ? [] : [site.localLayout];
  const existing = (await listClusterNames(context)).filter((name) => name === spec.name);
  const ofDisk = needed.length > 0 ? await checkLocalDisk(context, existing) : [];
  return { findings: [...checkMachine(await gatherMachineFacts(context, machine, needed, [])), ...ofDisk], hosts: [] };
}

/**
 * Examines this machine and the `named` cluster, or all clusters. Without any, it looks for a hand-built one.
 * `withFiles` also collects files for a report. Rejects
 * with SL-CLUSTER-NONE and SL-CLUSTER-DELETED.
 */
export async function examineAll(
  context: ProvisionContext,
  machine: LocalMachine,
  named: string | null,
  withFiles: boolean,
): Promise<ExamineResult> {
  const [deleted] = (await listClusterNames(context)).length > 0 ? [] : await listDeletedClusters(context);
  const required = named ?? deleted;
  if (required !== undefined) await requireCluster(context, required);
  const broken: Problem[] = [];
  const loaded = await Promise.all(
    (await listClusterNames(context)).map((name) =>
      loadCluster(context, name).catch((cause: unknown) => {
        const file = getClusterFilePath(context, name);
        broken.push(error("SL-DOCTOR-CLUSTER-FILE", { cluster: name, problem: describeThrown(cause) }, file));
        return null;
      }),
    ),
  );
  const known = loaded.filter((layout) => layout !== null);
  const layouts = known.filter(({ spec }) => named === null || spec.name === named);
  const here = layouts.flatMap((layout) => createSite(context, layout).localLayout ?? []);
  const { runtime } = context;
  const files = loaded.length === 0 ? await findHandBuiltFiles(runtime, await findLocalDaemons(runtime, machine)) : [];
  // A hand-built cluster has a right to the usual ports.
  const needed = layouts.length > 0 || files.length > 0 ? here : [await resolveClusterLayout(context, defaultSpec)];
  const away = layouts.filter((layout) => !here.includes(layout));
  const [local, hosts, clusters, open, handBuilt] = await Promise.all([
    gatherMachineFacts(context, machine, needed, known),
    Promise.all(away.map((layout) => examineRemoteMachines(context, machine, layout, withFiles))),
    Promise.all(here.map((layout) => gatherClusterFacts(context, machine, layout))),
    Promise.all(layouts.map((layout) => examineAllowList(context, layout))),
    files.length > 0 ? checkFiles(runtime, machine, files) : null,
  ]);
  const foundHere = await Promise.all(
    clusters.map(({ facts, missed }, index) =>
      withLostCode(context, must(here[index], "a layout"), ofCluster([...checkCluster(facts), ...missed], facts.name)),
    ),
  );
  const names = here.map(({ spec }) => spec.name);
  // A new cluster avoids the ports of other accounts by itself.
  const isRelevant = ({ account }: TakenPort) => layouts.length > 0 || account === undefined;
  const ofMachine = checkMachine({ ...local, takenPorts: local.takenPorts?.filter(isRelevant) ?? [] });
  const findings = [
    ...(handBuilt?.findings ?? []),
    ...ofMachine,
    ...(needed.length > 0 ? await checkLocalDisk(context, names) : []),
    ...broken,
    ...hosts.flatMap((one) => one.findings),
    ...foundHere.flat(),
    ...open.flat(),
  ];
  const facts = {
    machine: local,
    clusters: [...clusters.map((one) => one.facts), ...hosts.flatMap((one) => one.facts)],
  };
  return {
    findings: withoutSymptoms(findings),
    layouts,
    hosts,
    configurations: handBuilt?.configurations ?? [],
    verdicts: handBuilt?.verdicts ?? [],
    files: hosts.flatMap(({ files }) => files),
    facts,
  };
}

/** Checks only whether the hosts of `layout` can connect to each other. */
export async function examineFirewalls(context: ProvisionContext, layout: ClusterLayout): Promise<ExamineResult> {
  const findings = await findNetworkProblems(context, layout);
  return { findings, layouts: [layout], hosts: [], configurations: [], verdicts: [], files: [], facts: null };
}

async function examineAllowList(context: ProvisionContext, layout: ClusterLayout): Promise<Problem[]> {
  const path = getAllowListPath(layout.folder);
  return (await listPermissiveHosts(context, layout.spec)).map(({ host, sources, command }) =>
    warning("SL-DOCTOR-OLD-ALLOW-LIST", { host, sources }, path, command),
  );
}

/** Examines a cluster's other machines, and the files on them. */
async function examineRemoteMachines(
  context: ProvisionContext,
  machine: LocalMachine,
  layout: ClusterLayout,
  withFiles: boolean,
): Promise<ExaminedHosts & ExaminedParts> {
  const [machines, parts] = await Promise.all([
    examineHosts(context, layout),
    examineParts(context, machine, layout, withFiles),
  ]);
  const findings = [...machines.findings, ...(await withLostCode(context, layout, parts.findings))];
  return { ...parts, inspections: machines.inspections, findings: ofCluster(findings, layout.spec.name) };
}
