/** Chooses what the doctor examines: this machine with all its clusters, or what the user names. */
import * as provision from "../../../../provision/index.ts";
import { messageOf } from "../../../base/index.ts";
import * as doctor from "../../../doctor/index.ts";
import { gatherMachineFacts, thisMachine } from "./machine-facts.ts";

export interface Examined {
  readonly findings: readonly doctor.Finding[];
  readonly layouts: readonly provision.ClusterLayout[];
  /** The machines that are reached over SSH, by cluster. */
  readonly hosts: readonly doctor.ExaminedHosts[];
  /** The files that the user has named. */
  readonly configurations: readonly string[];
  /** Files from other machines, for a report. */
  readonly files: readonly doctor.NamedText[];
  /** Only for a report. */
  readonly facts: unknown;
}

/** Recognizes a cluster.yaml of any name, since Storm has no such keys. */
const clusterFile = /^(?:target|pace|supervisors):/m;

export async function examineFiles(place: provision.Place, files: readonly string[]): Promise<Examined> {
  const plans: provision.ClusterSpec[] = [];
  const others: string[] = [];
  for (const file of files) {
    const isYaml = /\.ya?ml$/.test(file) && (await place.runtime.fs.stat(file))?.kind === "file";
    const text = isYaml ? await provision.clusterFileContent(place.runtime, file) : "";
    if (clusterFile.test(text)) plans.push(await provision.parseClusterFile(text, file));
    else others.push(file);
  }
  const planned = await Promise.all(plans.map((spec) => examinePlan(place, spec)));
  const { findings, configurations } =
    others.length === 0
      ? { findings: [], configurations: [] }
      : await doctor.checkFiles(place.runtime, thisMachine, others);
  const hosts = planned.flatMap((one) => one.hosts);
  return {
    findings: [...planned.flatMap((one) => one.findings), ...findings],
    layouts: [],
    hosts,
    configurations: [...configurations, ...files.filter((file) => !others.includes(file))],
    files: [],
    facts: null,
  };
}

/** Checks whether the machines that the file names could run this cluster. */
async function examinePlan(
  place: provision.Place,
  spec: provision.ClusterSpec,
): Promise<Pick<Examined, "findings" | "hosts">> {
  const layout = await provision.layoutOf(place, spec);
  const site = provision.siteOf(place, layout);
  if (provision.getTraits(spec).usesHostList) {
    const hosts = await doctor.examineHosts(place, layout);
    return { findings: hosts.findings, hosts: [hosts] };
  }
  // Containers have ports of their own. They are not made just to be examined.
  const needed = site.localLayout === null ? [] : [site.localLayout];
  return { findings: doctor.checkMachine(await gatherMachineFacts(place, needed, [])), hosts: [] };
}

export async function examineAll(place: provision.Place, named: string | null, withFiles: boolean): Promise<Examined> {
  if (named !== null) await provision.requireCluster(place, named);
  const broken: doctor.Finding[] = [];
  const loaded = await Promise.all(
    (await provision.clusterNames(place)).map((name) =>
      provision.loadCluster(place, name).catch((error: unknown) => {
        const file = provision.clusterFileOf(place, name);
        broken.push(doctor.error("SL-DOCTOR-CLUSTER-FILE", { cluster: name, problem: messageOf(error) }, file));
        return null;
      }),
    ),
  );
  const known = loaded.filter((layout) => layout !== null);
  const layouts = known.filter(({ spec }) => named === null || spec.name === named);
  const here = layouts.flatMap((layout) => provision.siteOf(place, layout).localLayout ?? []);
  const needed = layouts.length > 0 ? here : [await provision.layoutOf(place, provision.defaultSpec)];
  const away = layouts.filter((layout) => !here.includes(layout));
  const [machine, hosts, clusters] = await Promise.all([
    gatherMachineFacts(place, needed, known),
    Promise.all(away.map((layout) => examineAway(place, layout, withFiles))),
    Promise.all(here.map((layout) => doctor.gatherClusterFacts(place, thisMachine, layout))),
  ]);
  const findings = [
    ...doctor.checkMachine(machine),
    ...broken,
    ...hosts.flatMap((one) => one.findings),
    ...clusters.flatMap(({ facts, missed }) => [...doctor.checkCluster(facts), ...missed]),
  ];
  const facts = { machine, clusters: [...clusters.map((one) => one.facts), ...hosts.flatMap((one) => one.facts)] };
  return { findings, layouts, hosts, configurations: [], files: hosts.flatMap(({ files }) => files), facts };
}

/** Examines a cluster's other machines, and the files on them. */
async function examineAway(
  place: provision.Place,
  layout: provision.ClusterLayout,
  withFiles: boolean,
): Promise<doctor.ExaminedHosts & doctor.ExaminedParts> {
  const [machines, parts] = await Promise.all([
    doctor.examineHosts(place, layout),
    doctor.examineParts(place, thisMachine, layout, withFiles),
  ]);
  const isKnown = (node: string) => machines.lost.some((one) => one.node === node);
  return {
    ...parts,
    looks: machines.looks,
    findings: [...machines.findings, ...parts.findings],
    lost: [...machines.lost, ...parts.lost.filter(({ node }) => !isKnown(node))],
  };
}
