/** Checks ZooKeeper and Storm configuration files, and the servers and daemons that they list. */

import type { Runtime } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { withoutSymptoms } from "../../../src/storm/health/index.ts";
import { Attempts } from "../attempts.ts";
import { findLocalDaemons } from "../hand-built/local-daemons.ts";
import { checkInbound, checkProbes } from "../hand-built/port-probe.ts";
import type { Machine } from "../machine.ts";
import { checkStormYamls } from "./check-storm-yamls.ts";
import { checkZooConfigs } from "./check-zoo-configs.ts";
import type { FileResults } from "./file-context.ts";
import { findFiles } from "./find-files.ts";
import type { FileVerdict } from "./judge-files.ts";

export interface CheckedFiles {
  readonly findings: readonly Problem[];
  readonly configurations: readonly string[];
  readonly verdicts: readonly FileVerdict[];
}

/** Checks the files and folders at the absolute `paths`. Throws SL-DOCTOR-NO-FILE. */
export async function checkFiles(runtime: Runtime, machine: Machine, paths: readonly string[]): Promise<CheckedFiles> {
  const { zooConfigs, missingZooConfigs, stormYamls } = await findFiles(runtime, paths);
  const attempts = new Attempts(runtime);
  const daemons = await attempts.to("/proc", [], () => findLocalDaemons(runtime, machine));
  const context = { runtime, machine, attempts, daemons };
  const [zoo, storm] = await Promise.all([
    checkZooConfigs(context, zooConfigs, missingZooConfigs),
    checkStormYamls(context, stormYamls),
  ]);
  const isInUse = zoo.isInUse || storm.isInUse;
  const probes = [...zoo.probes, ...storm.probes];
  const ofNetwork = checkProbes(probes);
  const commands = daemons.length === 0 ? null : machine.listProcesses().map(({ command }) => command);
  const findings = [
    ...ofNetwork.map((finding) => (isInUse ? finding : soften(finding))),
    ...mergeResults(zoo, storm).map((finding) =>
      isInUse || !nameCodes.includes(finding.code) ? finding : soften(finding),
    ),
    ...attempts.findings(),
    ...(commands === null ? [] : checkInbound(probes, commands)),
  ];
  // Files that are specified together belong to one cluster.
  const clusterOption = storm.findings.find((finding) => finding.clusterOption !== undefined)?.clusterOption;
  return {
    findings: withoutSymptoms(findings.map((finding) => ({ ...finding, clusterOption }))),
    configurations: [...zooConfigs, ...missingZooConfigs, ...stormYamls],
    verdicts: [...zoo.verdicts, ...storm.verdicts],
  };
}

/** A file that is not in use may be meant for another machine, which has these names and addresses. */
const nameCodes: readonly Problem["code"][] = ["SL-DOCTOR-NAME", "SL-DOCTOR-ZK-WILDCARD", "SL-DOCTOR-ZK-ADDRESS"];

function soften(finding: Problem): Problem {
  return { ...finding, severity: "warning" };
}

/** Drops what the check of storm.yaml says about a ZooKeeper server, if the check of zoo.cfg has said more. */
function mergeResults(zoo: FileResults, storm: FileResults): Problem[] {
  const localHosts = zoo.isInUse ? storm.probes.filter(({ isLocal }) => isLocal).map(({ host }) => host) : [];
  const covered = new Set([...localHosts, ...zoo.findings.map(({ values }) => values.host)]);
  const isCovered = ({ subject }: Problem) =>
    "role" in subject && subject.role === "zookeeper" && subject.node !== undefined && covered.has(subject.node);
  return [...zoo.findings, ...storm.findings.filter((finding) => !isCovered(finding))];
}
