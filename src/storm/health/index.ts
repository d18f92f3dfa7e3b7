/** Diagnoses a cluster: collects facts from its daemons, and finds its problems with one pure function. */
export { acknowledgeProblems, type ClusterClient, fetchLastingProblems } from "./acknowledge.ts";
export { isDiskFull, isNetworkProblem, lacksDrpcServers, withoutSymptoms } from "./causes.ts";
export { collectFacts, type Depth } from "./collect.ts";
export { reportLostQuorum, suggestDoctorOn, suggestStartOn } from "./daemon-rules.ts";
export type { IdleStop } from "./facts.ts";
export {
  type DaemonFacts,
  type ExpectedDaemon,
  type HealthFacts,
  isFromApacheNimbus,
  isServingClients,
  type ProcessFacts,
} from "./facts.ts";
export { findHostProblem } from "./host-rules.ts";
export type { HostRoute, HostSurvey, MachineReport, SurveyedHost } from "./host-survey.ts";
export { callNimbusAt, fetchMetricsResponse, type NimbusRequest } from "./probes.ts";
export {
  advise,
  createProblem,
  describeProblem,
  type Problem,
  type ProblemCode,
  type ProblemValues,
  toProblemError,
} from "./problem.ts";
export {
  type AgedHealthReport,
  type DescribedFunction,
  type DescribedProblem,
  findRootCause,
  findSeverity,
  type HealthReport,
  isFailure,
  type Severity,
  selectProblems,
  type UiHealthReport,
} from "./report.ts";
export { applyRules, buildHealthReport, findProblems } from "./rules.ts";
export type { CodeFix, SafeFix } from "./safe-fix.ts";
export { slotsPerSupervisorMax } from "./slot-advice.ts";
export { createHandBuiltSource, getRoleTitle, type HealthSource, listForeignDaemons } from "./source.ts";
export { findOwnReport, hasHostName } from "./stale-addresses.ts";
export { awaitStateQuery, queryTransactional } from "./state-query.ts";
export { causeTexts } from "./texts/cause-texts.ts";
export { addressPhrases, connectionFailures, tighten } from "./texts/host-texts.ts";
export type { ProblemText } from "./texts/problem-text.ts";
export { problemTexts } from "./texts/problem-texts.ts";
