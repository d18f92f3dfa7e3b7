/**
 * Diagnoses the cluster as a whole, before its daemons. A stopped cluster or an unreachable host makes many daemons and
 * workers fail at once, and advice for any one of them would mislead. This code is pure.
 */
import { formatLocalTime } from "../../platform/base/index.ts";
import { fillText, joinNames } from "../../platform/i18n/index.ts";
import type { DaemonFacts, HealthFacts } from "./facts.ts";
import { findHostProblem } from "./host-rules.ts";
import { createProblem, type Problem, type ProblemCode } from "./problem.ts";
import { findOwnReport } from "./stale-addresses.ts";
import { addressPhrases } from "./texts/host-texts.ts";

/** The problems that follow from any root cause. They are reported again if they outlast it. */
const symptomCodes: ReadonlySet<ProblemCode> = new Set([
  "SL-DOCTOR-SILENT",
  "SL-DOCTOR-SUPERVISOR",
  "SL-DOCTOR-ZK-DOWN",
  "SL-DOCTOR-ZK-MAJORITY",
  "SL-DOCTOR-ZK-APART",
  "SL-DOCTOR-NIMBUS-LEADER",
  "SL-DOCTOR-DRPC-FUNCTION",
  "SL-DOCTOR-DRPC-UNSERVED",
  "SL-DOCTOR-WORKER-SILENT",
  "SL-DOCTOR-SLOTS",
  "SL-DOCTOR-UNSCHEDULED",
  "SL-DOCTOR-TOPOLOGY-HOST",
  "SL-DOCTOR-UNREAD",
]);

type Nodes = ReadonlyMap<string, readonly DaemonFacts[]>;

/** If `problems` have a root cause, returns it first, followed by the problems that it does not explain. */
export function withRootCause(problems: readonly Problem[], facts: HealthFacts): Problem[] {
  const managed = facts.daemons.filter(({ isManaged }) => isManaged);
  const nodes = Map.groupBy(managed, ({ node }) => node);
  const cause = chooseRootCause(nodes, facts, problems);
  if (cause === null) return [...problems];
  const stoppedNodes = selectNodes(nodes, isStopped);
  // Deleted files make daemons and workers fail in any number of ways. An idle cluster only needs to be started.
  const explainsAll = cause.code === "SL-DOCTOR-FILES-DELETED" || cause.code === "SL-DOCTOR-CLUSTER-IDLE";
  const isSymptom = ({ code, values }: Problem) =>
    explainsAll || (code === "SL-DOCTOR-STOPPED" ? stoppedNodes.includes(String(values.node)) : symptomCodes.has(code));
  const symptoms = problems.filter(isSymptom).map(({ code, subject }) => ({ code, subject }));
  return [{ ...cause, symptoms }, ...problems.filter((problem) => problem !== cause && !isSymptom(problem))];
}

function chooseRootCause(nodes: Nodes, facts: HealthFacts, problems: readonly Problem[]): Problem | null {
  const { survey, otherNimbus, idleStop } = facts;
  // This comes first, because another student's cluster may have taken the ports since.
  if (idleStop != null && selectNodes(nodes, isStopped).length === nodes.size) {
    const values = { limit: idleStop.limit, time: formatLocalTime(idleStop.atMs) };
    const text = { en: "run `{0}` to start it again with its topologies", zh: "运行 `{0}` 重新启动集群及其 topology" };
    return createProblem("error", "SL-DOCTOR-CLUSTER-IDLE", { role: "cluster" }, values, { commands: ["up"], text });
  }
  if (otherNimbus !== null) return problems.find(({ code }) => code === "SL-DOCTOR-OTHER-CLUSTER") ?? null;
  // A supervisor is not probed, and stays registered for a while after its host has gone.
  const working = facts.daemons.filter(({ address, responds }) => address !== null && responds === true);
  const workingNodes = working.map(({ node }) => node);
  return (
    (survey && findHostProblem(survey, workingNodes)) ??
    findOrphans(facts) ??
    findMissingFiles(facts) ??
    findLostNodes(facts) ??
    findStoppedNodes(nodes, facts) ??
    findSilentNodes(nodes, facts)
  );
}

/** Reports an error that the survey does not explain, such as a refused login or a container engine that is off. */
function findLostNodes({ processes, daemons, survey }: HealthFacts): Problem | null {
  const error = processes.find((process) => process.error !== undefined)?.error;
  if (error === undefined) return null;
  const ids = processes.filter((process) => process.error?.what.en === error.what.en).map(({ id }) => id);
  const nodes = [...new Set(daemons.filter(({ id }) => ids.includes(id)).map(({ node }) => node))];
  const values = { nodes: nameNodes(nodes, survey), error: error.what, reason: error.why };
  return createProblem("unknown", "SL-DOCTOR-UNREACHED", toSubject(nodes), values, { hint: error.hint });
}

function findOrphans({ processes, daemons, survey }: HealthFacts): Problem | null {
  const orphans = processes.filter(({ isOrphan }) => isOrphan);
  if (orphans.length === 0) return null;
  const hasOrphan = ({ id, role, host }: DaemonFacts) =>
    orphans.some((orphan) => orphan.id === id || (role === "supervisor" && orphan.worker && orphan.host === host));
  const nodes = [...new Set(daemons.filter(hasOrphan).map(({ node }) => node))];
  const values = { nodes: nameNodes(nodes, survey), count: orphans.length };
  return createProblem("error", "SL-DOCTOR-FILES-DELETED", toSubject(nodes), values, "up");
}

function findMissingFiles({ survey, isInside }: HealthFacts): Problem | null {
  if (survey === null || isInside) return null;
  const lacking = survey.hosts.filter((host) => {
    const report = findOwnReport(host, survey.hosts);
    return report !== null && report.installed?.node !== host.node;
  });
  if (lacking.length === 0) return null;
  const nodes = lacking.map(({ node }) => node);
  // Hosts that are given by address are not recognized by their node. `up` sorts them out by itself.
  if (nodes.every((node) => lacking.some(({ report }) => report?.installed?.node === node))) {
    const details = fillText(addressPhrases.swapped, { hosts: nameNodes(nodes, survey) });
    return createProblem(
      "error",
      "SL-DOCTOR-HOST-MOVED",
      toSubject(nodes),
      { file: lacking[0]?.route.file ?? "", details },
      "up",
    );
  }
  return createProblem("error", "SL-DOCTOR-FILES-MISSING", toSubject(nodes), { nodes: nameNodes(nodes, survey) }, "up");
}

function findStoppedNodes(nodes: Nodes, { survey, isInside }: HealthFacts): Problem | null {
  const stopped = selectNodes(nodes, isStopped);
  // The problem of a single daemon says more than that of its node.
  if (stopped.flatMap((node) => nodes.get(node) ?? []).length < 2) return null;
  // A command on one of the hosts can start only that host's daemons.
  const next = isInside ? "start" : "up";
  if (stopped.length === nodes.size)
    return createProblem("error", "SL-DOCTOR-CLUSTER-STOPPED", { role: "cluster" }, {}, next);
  const values = { nodes: nameNodes(stopped, survey) };
  return createProblem("error", "SL-DOCTOR-NODE-STOPPED", toSubject(stopped), values, next);
}

/** The ui daemon cannot list the processes of other hosts, but it sees that a host is up while all its daemons fail. */
function findSilentNodes(nodes: Nodes, { survey }: HealthFacts): Problem | null {
  const silent = selectNodes(nodes, ({ process, responds }) => process === "unknown" && responds !== true);
  const isProbed = (node: string) => nodes.get(node)?.some(({ responds }) => responds === false);
  const failed = survey === null ? [] : silent.filter(isProbed);
  if (failed.length === 0) return null;
  return createProblem("error", "SL-DOCTOR-NODE-SILENT", toSubject(failed), { nodes: nameNodes(failed, survey) }, "up");
}

/** Returns the nodes on which every daemon matches. */
function selectNodes(nodes: Nodes, matches: (daemon: DaemonFacts) => boolean): string[] {
  return [...nodes].flatMap(([node, daemons]) => (daemons.every(matches) ? [node] : []));
}

function isStopped({ process }: DaemonFacts): boolean {
  return process === "stopped";
}

function nameNodes(nodes: readonly string[], survey: HealthFacts["survey"]) {
  return joinNames(nodes.toSorted().map((node) => survey?.hosts.find((host) => host.node === node)?.title ?? node));
}

function toSubject([node, ...others]: readonly string[]) {
  return { role: "host", node: others.length === 0 ? node : undefined };
}
