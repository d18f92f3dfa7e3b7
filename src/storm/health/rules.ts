/**
 * Diagnoses a cluster. `status`, `doctor`, the dashboard and the web page all display this result. This code is pure.
 */

import { parseEvidence } from "../topology/task-evidence.ts";
import { findBlobProblems } from "./blob-rules.ts";
import { withoutSymptoms } from "./causes.ts";
import { findDaemonProblems } from "./daemon-rules.ts";
import { describeDrpcFunctions, findDrpcProblems } from "./drpc-rules.ts";
import { findErrorProblems } from "./error-rules.ts";
import { type HealthFacts, isHalted, type TopologyFacts } from "./facts.ts";
import { findMistakes } from "./mistake-rules.ts";
import { createProblem, describeProblem, type Problem } from "./problem.ts";
import { compareSeverity, type HealthReport } from "./report.ts";
import { findLastingProblems } from "./result-rules.ts";
import { findRootCauses, reportNetworkFault } from "./root-cause.ts";
import { findRouteProblems } from "./route-rules.ts";
import { findTupleProblems } from "./tuple-rules.ts";
import { findWorkerProblems, isStarting } from "./worker-rules.ts";

/** Returns the problems, causes first, omitting those that are only a consequence of another problem. */
export function findProblems(facts: HealthFacts): Problem[] {
  return withoutSymptoms(applyRules(facts));
}

/** Returns the problems with their symptoms, for a caller that adds its own before it applies the table of causes. */
export function applyRules(facts: HealthFacts): Problem[] {
  return [
    ...findRootCauses(facts),
    ...(facts.networkFaults ?? []).map(reportNetworkFault),
    ...(facts.machineProblems ?? []),
    ...findDaemonProblems(facts),
    ...findTopologyProblems(facts),
    ...findDrpcProblems(facts),
  ].sort(compareSeverity);
}

/** Returns the daemons and the formatted problems. For `clusterOption`, see `describeProblem`. */
export function buildHealthReport(facts: HealthFacts, clusterOption: string): HealthReport {
  return {
    daemons: facts.daemons.map(({ id, role, title, node, host, mode = null, process, responds }) => {
      const isUp = !isHalted({ process }) && (responds ?? process === "running");
      return { id, role, title, node, host, mode, isUp };
    }),
    problems: findProblems(facts).map((problem) => describeProblem(problem, clusterOption)),
    drpcFunctions: describeDrpcFunctions(facts),
    starting: facts.topologies
      .filter((each) => each.summary.status !== "KILLED" && isStarting(each, facts))
      .map(({ summary }) => summary.name),
  };
}

function findTopologyProblems(facts: HealthFacts): Problem[] {
  const alive = (facts.summary?.topologies ?? []).filter(({ status }) => status !== "KILLED");
  // Report a custom scheduler's failure once, although it is recorded on every topology.
  const [reason] = alive.flatMap(({ sched_detail }) => sched_detail?.failure ?? []);
  const problems = alive.flatMap(({ id, name }) => {
    const topology = facts.topologies.find(({ summary }) => summary.id === id);
    const subject = { topology: name };
    if (topology === undefined)
      return [createProblem("unknown", "SL-DOCTOR-UNREAD", subject, { ...subject, daemon: "nimbus" })];
    return [
      ...findBlobProblems(topology, facts),
      ...findErrorProblems(topology, facts),
      ...findMistakeProblems(topology),
      ...findWorkerProblems(topology, facts),
      ...findLastingProblems(topology),
      ...findTupleProblems(topology, facts),
      ...findRouteProblems(topology),
    ];
  });
  if (reason === undefined) return problems;
  return [createProblem("error", "SL-DOCTOR-SCHEDULER", { role: "nimbus" }, { reason }), ...problems];
}

function findMistakeProblems({ info, summary }: TopologyFacts): Problem[] {
  // A task that has not reported may be the one that feeds a stream.
  if (summary.status !== "ACTIVE" || info.executors.some(({ stats }) => stats === undefined)) return [];
  const evidence = info.executors.flatMap(({ stats }) => parseEvidence(stats));
  return findMistakes(info.name, evidence);
}
