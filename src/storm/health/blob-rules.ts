/** Finds blobs that nimbus has lost, and supervisors that cannot download a topology. This code is pure. */
import type { HealthFacts, TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";
import { findFailedDownload, isManaged, listSilentSlots } from "./worker-rules.ts";

/** A download that began before nimbus became the leader may report its failure this much later. */
const reportDelaySecs = 2;
const awaitRetry = {
  en: "no action is needed: nimbus has since recovered, and the supervisor will retry within 30 seconds",
  zh: "请稍等：nimbus 此后已经恢复，supervisor 会在 30 秒内重试",
};
const readLog = {
  en: "the supervisor keeps retrying; if this persists, check its log with `{0}`",
  zh: "supervisor 会继续重试；如果问题持续存在，请用 `{0}` 查看其日志",
};

export function findBlobProblems(topology: TopologyFacts, facts: HealthFacts): Problem[] {
  const { id, name } = topology.summary;
  const subject = { topology: name };
  const [key] = topology.missingBlobs;
  const failure = findFailedDownload(topology, facts);
  if (key !== undefined) {
    // Apache's supervisors do not report failed downloads, so a missing worker counts too.
    const isBlocked = failure !== undefined || listSilentSlots(topology, facts).length > 0;
    // The doctor reads `id` and `keys` to look for copies.
    const values = { ...subject, id, key, count: topology.missingBlobs.length, keys: topology.missingBlobs.join("\n") };
    const next = isManaged(facts) ? "doctor --fix" : undefined;
    return [createProblem(isBlocked ? "error" : "warning", "SL-DOCTOR-BLOB-LOST", subject, values, next)];
  }
  if (failure === undefined) return [];
  const { host = "?", error, headline_zh: zh = error, kind } = failure;
  // A worker process shows that a later attempt has succeeded.
  if (facts.processes.some((each) => each.host === host && each.worker?.topologyId === id && each.state === "running"))
    return [];
  const values = { ...subject, host, error: { en: error, zh } };
  const { now_secs = facts.nowSecs, leader_age_secs = Infinity } = topology.info;
  const precedesLeader = failure.error_time_secs <= now_secs - leader_age_secs + reportDelaySecs;
  if (kind === "missing-blob" || precedesLeader)
    return [createProblem("warning", "SL-DOCTOR-DOWNLOAD", subject, values, { text: awaitRetry, commands: [] })];
  const supervisor = facts.daemons.find((each) => each.role === "supervisor" && each.host === host && each.isManaged);
  const next = supervisor && { text: readLog, commands: [`logs ${supervisor.id}`] };
  return [createProblem("error", "SL-DOCTOR-DOWNLOAD", subject, values, next)];
}
