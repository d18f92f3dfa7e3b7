/**
 * Diagnoses the cluster as a whole, before its daemons. A stopped cluster or an unreachable host makes many daemons and
 * workers fail at once, and advice for any one of them would mislead. This code is pure.
 */
import { formatLocalTime } from "../../platform/base/index.ts";
import { fillText, joinNames, type Text } from "../../platform/i18n/index.ts";
import type { NetworkFault } from "../../runtime/index.ts";
import type { DaemonFacts, HealthFacts } from "./facts.ts";
import { findHostProblem } from "./host-rules.ts";
import { createProblem, type Problem } from "./problem.ts";
import type { Severity } from "./report.ts";
import { findOwnReport } from "./stale-addresses.ts";
import { addressPhrases } from "./texts/host-texts.ts";

type Nodes = ReadonlyMap<string, readonly DaemonFacts[]>;

/** Returns only the first root cause, because a later one cannot be repaired before it. */
export function findRootCauses(facts: HealthFacts): Problem[] {
  const managed = facts.daemons.filter(({ isManaged }) => isManaged);
  const cause = chooseRootCause(
    Map.groupBy(managed, ({ node }) => node),
    facts,
  );
  return cause === null ? [] : [{ ...cause, symptoms: [] }];
}

/** A partition is a root cause beside any other, because it is known rather than inferred, and healed separately. */
export function reportNetworkFault({ id, kind, a, b, delayMs }: NetworkFault): Problem {
  const report = (severity: Severity, fault: Text) =>
    createProblem(
      severity,
      "SL-DOCTOR-NETWORK-FAULT",
      toSubject(a),
      { fault, a: a.join(", "), b: b.join(", ") },
      `fault heal ${id}`,
    );
  if (kind === "delay") return report("warning", { en: `delay of ${delayMs} ms`, zh: `网络延迟（${delayMs} ms）` });
  return { ...report("error", { en: "network partition", zh: "网络分区" }), symptoms: [] };
}

function chooseRootCause(nodes: Nodes, facts: HealthFacts): Problem | null {
  const { survey, otherNimbus, idleStop } = facts;
  // This comes first, because another student's cluster may have taken the ports since.
  if (idleStop != null && selectNodes(nodes, isStopped).length === nodes.size) {
    const values = { limit: idleStop.limit, time: formatLocalTime(idleStop.atMs) };
    const text = { en: "run `{0}` to start it again with its topologies", zh: "运行 `{0}` 重新启动集群及其 topology" };
    return createProblem("error", "SL-DOCTOR-CLUSTER-IDLE", { role: "cluster" }, values, { commands: ["up"], text });
  }
  if (otherNimbus !== null)
    return createProblem(
      "error",
      "SL-DOCTOR-OTHER-CLUSTER",
      { role: "nimbus" },
      { address: otherNimbus },
      "up --ports free",
    );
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
  const values = { nodes: nameNodes(stopped, survey), state: { en: "running", zh: "运行" } };
  return createProblem("error", "SL-DOCTOR-NODE-STOPPED", toSubject(stopped), values, next);
}

/** A host's processes are unknown from inside after its reboot, but it can be seen to be up while its daemons fail. */
function findSilentNodes(nodes: Nodes, { survey }: HealthFacts): Problem | null {
  const silent = selectNodes(nodes, ({ process, responds }) => process === "unknown" && responds !== true);
  const isProbed = (node: string) => nodes.get(node)?.some(({ responds }) => responds === false);
  const failed = survey === null ? [] : silent.filter(isProbed);
  if (failed.length === 0) return null;
  const values = { nodes: nameNodes(failed, survey), state: { en: "responding", zh: "响应" }, silent: failed.length };
  return createProblem("error", "SL-DOCTOR-NODE-STOPPED", toSubject(failed), values, "up");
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
