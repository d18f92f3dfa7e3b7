/** Finds tuples that fail or time out, with their share and the likely cause. This code is pure. */
import { quoteTypedArg } from "../../platform/base/index.ts";
import { fillText } from "../../platform/i18n/index.ts";
import type { ErrorInfo, ExecutorSummary, SupervisorSummary } from "../../platform/wire/thrift/index.ts";
import { isBatchCoordinatorId, isSystemId } from "../topology/topology-id.ts";
import { findUnackedTuples } from "./ack-rules.ts";
import { type HealthFacts, isFromApacheNimbus, isHalted, type TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";
import type { Severity } from "./report.ts";
import { causeTexts, lastFailureText, periodTexts } from "./texts/cause-texts.ts";
import { countExecutor, countTuples, listDownstream, type TupleCounts } from "./tuple-counts.ts";

interface Cause {
  readonly kind: keyof typeof causeTexts;
  readonly bolt?: Pick<TupleCounts, "id"> | undefined;
}

/** A pause of a host on which the topology runs. */
type HostPause = NonNullable<SupervisorSummary["pause"]> & { readonly host: string };

/** What has happened to the machines in the period that a spout's counters cover. */
interface Outage {
  readonly pause?: HostPause | undefined;
  readonly lostNode?: string | undefined;
}

/** A spout is stuck if it has had only failures for this long. After a single worker loss, acks resume sooner. */
const failingSecsMin = 4;
/** A spout counts as idle after this long without an ack or a failure: twice Storm's default message timeout. */
const idleSecs = 60;
/** Java samples one tuple in 20, so two counts of the same tuples differ by up to this much for each executor. */
const samplingErrorMax = 40;
/** At or above this capacity, a bolt cannot keep up. */
const fullCapacity = 0.8;
/** Workers that were started together come up within this time of each other. */
const sameStartSecs = 15;
/** An event may be noticed this much later than its first effects, as a dead worker is by its restart. */
const noticeSecs = 15;
/**
 * The largest share of failed tuples that is attributed to a worker restart. It is used for Java workers, which do not
 * report when a tuple last failed.
 */
const restartShareMax = 0.25;
/** Storm's ten-minute window moves in steps of 30 seconds, and a worker reports it up to a minute later. */
const windowSlackSecs = 90;

/** `cluster` says which hosts have paused, and which are down. */
export function findTupleProblems(topology: TopologyFacts, cluster?: HealthFacts): Problem[] {
  if (topology.summary.status !== "ACTIVE") return [];
  const supervisors = cluster?.summary?.supervisors ?? [];
  const recent = countTuples(topology.info.executors, "600");
  const allTime = countTuples(topology.info.executors, ":all-time");
  const checkSpout = (spout: TupleCounts) => {
    const pause = findPause(spout, topology, supervisors);
    const lostNode = findLostNode(spout, topology, cluster);
    if (spout.failed > 0) return reportFailures(spout, recent, topology, { pause, lostNode });
    // Check the all-time counts too, because a spout may have finished its input long ago without a single ack.
    const total = allTime.find(({ id, acked, failed }) => id === spout.id && acked === 0 && failed > 0);
    if (total !== undefined) return reportFailures(total, allTime, topology);
    // An outage inflates the mean latency for as long as it stays in the window.
    return (pause ?? lostNode) !== undefined || findWindow(listDownstream(spout, recent), topology) !== undefined
      ? []
      : checkLatency(spout, topology);
  };
  const spouts = recent.filter(({ isSpout }) => isSpout);
  return [...spouts.flatMap(checkSpout), ...findUnackedTuples(recent, topology)];
}

/**
 * Returns true for a spout's executor whose tuples fail while none is acked. Java workers report only the last ten
 * minutes.
 */
export function hasOnlyFailures(executor: ExecutorSummary): boolean {
  const { isSpout, acked, failed } = countExecutor(executor, "600");
  const { failing_secs: failingSecs = 0, failure_age_secs: ageSecs = 0 } = executor.stats ?? {};
  return isSpout && failed > 0 && (acked === 0 || (failingSecs >= failingSecsMin && ageSecs < idleSecs));
}

/** Returns a pause that is long enough to delay tuples, and that the spout's counters still cover. */
function findPause(
  spout: TupleCounts,
  topology: TopologyFacts,
  supervisors: readonly SupervisorSummary[],
): HostPause | undefined {
  const timeoutSecs = getTimeoutSecs(topology);
  const uptimeSecs = Math.max(...spout.executors.map(({ uptime_secs }) => uptime_secs));
  // Tuples that waited during the pause complete or time out within two timeouts of its end.
  const coveredSecs = Math.min(uptimeSecs, spout.seconds + windowSlackSecs + 2 * timeoutSecs);
  return supervisors
    .filter(({ host }) => topology.info.executors.some((executor) => executor.host === host))
    .flatMap(({ host, pause }) => (pause === undefined ? [] : { ...pause, host }))
    .find(({ duration_secs, age_secs }) => duration_secs > timeoutSecs / 2 && age_secs < coveredSecs);
}

/**
 * Returns a node that is down, if the topology still has executors there, or has had to restart some in the period
 * that the spout's counters cover. The outage may have begun just now, so it explains only failures that go on.
 */
function findLostNode(spout: TupleCounts, topology: TopologyFacts, cluster?: HealthFacts): string | undefined {
  const { executors, uptime_secs: ageSecs } = topology.info;
  // The workers of a supervisor that was only stopped or paused keep running.
  const lost = (cluster?.daemons ?? []).filter(
    (each) => each.role === "supervisor" && !isHalted(each) && (each.process === "lost" || each.responds === false),
  );
  const hasMoved = executors.some(
    ({ uptime_secs: secs }) => secs + sameStartSecs < ageSecs && secs < spout.seconds + windowSlackSecs,
  );
  const own = lost.find(({ host }) => executors.some((executor) => executor.host === host));
  return (own ?? (hasMoved ? lost[0] : undefined))?.node;
}

function reportFailures(
  spout: TupleCounts,
  counts: readonly TupleCounts[],
  topology: TopologyFacts,
  outage: Outage = {},
): Problem {
  const { info, names } = topology;
  const cause = findCause(spout, listDownstream(spout, counts), topology, outage);
  const severity = rateFailures(spout, cause, topology);
  const percent = Math.floor(100 * getFailedShare(spout)) || "<1";
  // A restarted worker's counters begin at zero, so they may not cover the window yet.
  const period = periodTexts[spout.seconds < Number(spout.window) ? ":all-time" : spout.window];
  const values = { topology: info.name, percent, failed: spout.failed, period };
  if (isBatchCoordinatorId(spout.id)) {
    const text = {
      en: "run `{0}` to see the errors; if there are none, use smaller batches or increase the timeout",
      zh: "运行 `{0}` 查看错误；如果没有错误，请减小批次或调大超时",
    };
    const next = { text, commands: [`get-errors ${quoteTypedArg(info.name)}`] };
    return createProblem(severity, "SL-DOCTOR-BATCHES-FAILED", { topology: info.name }, values, next);
  }
  const { id } = cause.bolt ?? spout;
  const details = {
    bolt: names.get(id) ?? id,
    pending: suggestPending(spout, topology),
    host: outage.pause?.host ?? "",
    seconds: outage.pause?.duration_secs ?? 0,
    node: outage.lostNode ?? "",
  };
  const texts = causeTexts[cause.kind];
  const what = fillText(texts.what, details);
  const seconds = getFailureAgeSecs(spout) ?? 0;
  const dated = seconds < idleSecs ? what : fillText(lastFailureText, { cause: what, seconds });
  return createProblem(
    severity,
    "SL-DOCTOR-TUPLES-FAILED",
    { topology: info.name, component: id },
    { ...values, component: names.get(spout.id) ?? spout.id, cause: dated, kind: cause.kind },
    { text: fillText(texts.next, details), commands: [] },
  );
}

function findCause(
  spout: TupleCounts,
  bolts: readonly TupleCounts[],
  topology: TopologyFacts,
  { pause, lostNode }: Outage,
): Cause {
  const hasTimedOut = hasMostlyTimedOut(spout);
  const failing = bolts.find(({ failed }) => failed > 0 && 2 * failed >= spout.failed);
  if (failing !== undefined && hasTimedOut !== true) return { kind: "failed", bolt: failing };
  // A restart erases a bolt's counters, but the spout still knows how its tuples have failed.
  if (hasTimedOut === false && !isBatchCoordinatorId(spout.id)) return { kind: "failedByUnknown" };
  const plain = bolts.filter((bolt) => !isWindowed(bolt, topology));
  const forgetful = plain.find((bolt) => lacksAcks(bolt, spout));
  if (forgetful !== undefined) return { kind: "unacked", bolt: forgetful };
  if (pause !== undefined && followsPause(spout, pause, topology)) return { kind: "pause" };
  if (lostNode !== undefined && !haveFailuresStopped(spout, topology)) return { kind: "lostNode" };
  if (followsRestart(spout, topology)) return { kind: "restart" };
  const slow = plain.findLast((bolt) => bolt.capacity >= fullCapacity || isNearTimeout(bolt, topology));
  const windowed = findWindow(bolts, topology);
  // A limit on pending tuples would starve a window.
  if (slow !== undefined) return { kind: windowed === undefined ? "slow" : "slowWithWindow", bolt: slow };
  const broken = findBrokenComponent(spout, topology);
  if (broken !== undefined) return { kind: "error", bolt: broken };
  if (topology.info.executors.some(({ stats }) => stats === undefined)) return { kind: "missing" };
  if (windowed !== undefined) return { kind: "window", bolt: windowed };
  // Only the tuples that did complete can show that tuples wait.
  return { kind: isNearTimeout(spout, topology) ? "timeout" : "unknown" };
}

/** Returns null for Java workers, which do not tell timeouts from other failures. */
function hasMostlyTimedOut({ executors, window, failed }: TupleCounts): boolean | null {
  const counts = executors.flatMap(({ stats }) => stats?.timed_out?.get(window) ?? []);
  return counts.length === 0 ? null : 2 * counts.reduce((sum, count) => sum + count, 0) > failed;
}

/** A windowed bolt without counted inputs, as in a worker that has just started, may be downstream too. */
function findWindow(downstream: readonly TupleCounts[], { windowedBolts, info }: TopologyFacts): Cause["bolt"] {
  const fed = countTuples(info.executors, "600").filter(({ inputs }) => inputs.length > 0);
  const id = windowedBolts.find(
    (id) => downstream.some((each) => each.id === id) || !fed.some((each) => each.id === id),
  );
  return id === undefined ? undefined : { id };
}

/** Returns a component that has reported an error in the period that the spout's counters cover. */
function findBrokenComponent(spout: TupleCounts, { info }: TopologyFacts): Cause["bolt"] {
  const isRecent = ({ error_time_secs: atSecs }: ErrorInfo) => {
    const ageSecs = (info.now_secs ?? atSecs) - atSecs;
    return ageSecs <= spout.seconds && precedesFailures(ageSecs, spout);
  };
  const [id] = [...info.errors].find(([id, errors]) => !isSystemId(id) && errors.some(isRecent)) ?? [];
  return id === undefined ? undefined : { id };
}

/** Returns true if the bolt's missing acks, excluding tuples in progress, roughly match the number of failures. */
function lacksAcks(
  { executed, acked, failed, latencyMs, seconds, executors }: TupleCounts,
  spout: TupleCounts,
): boolean {
  const tolerance =
    acked === 0 ? 0 : samplingErrorMax * executors.length + (2 * executed * latencyMs) / (seconds * 1000);
  return executed - acked - failed > Math.max(tolerance, 0.8 * spout.failed);
}

function isWindowed({ id }: TupleCounts, { windowedBolts }: TopologyFacts): boolean {
  return windowedBolts.includes(id);
}

/**
 * Returns true if a worker restart explains the spout's failures. The tuples that were lost with the worker fail within
 * two message timeouts of the restart.
 */
function followsRestart(spout: TupleCounts, topology: TopologyFacts): boolean {
  const restartSecs = Math.min(...topology.info.executors.map(({ uptime_secs }) => uptime_secs));
  if (spout.acked === 0 || restartSecs + sameStartSecs >= spout.seconds || !precedesFailures(restartSecs, spout))
    return false;
  const ageSecs = getFailureAgeSecs(spout);
  if (ageSecs === null) return getFailedShare(spout) <= restartShareMax;
  return restartSecs - ageSecs <= 2 * getTimeoutSecs(topology);
}

/** Returns false if most tuples are known to have failed well before an event of this age. */
function precedesFailures(ageSecs: number, { executors }: TupleCounts): boolean {
  const medians = executors.flatMap(({ stats }) => stats?.median_failure_age_secs ?? []);
  return medians.length === 0 || Math.min(...medians) <= ageSecs + noticeSecs;
}

/** Returns false if tuples are known to have failed long after the pause. Java workers do not report that. */
function followsPause(spout: TupleCounts, { age_secs, duration_secs }: HostPause, topology: TopologyFacts): boolean {
  if (!precedesFailures(age_secs + duration_secs, spout)) return false;
  const failureAgeSecs = getFailureAgeSecs(spout) ?? age_secs;
  return spout.acked > 0 && age_secs - failureAgeSecs <= 2 * getTimeoutSecs(topology);
}

/**
 * Returns the severity of a spout's failures. Even failures that have stopped remain a warning, because replayed tuples
 * may have been counted twice. Failures caused by a restart were unavoidable, and count as resolved.
 */
function rateFailures(spout: TupleCounts, { kind }: Cause, topology: TopologyFacts): Severity {
  if (spout.acked === 0 || spout.executors.some(hasOnlyFailures)) return "error";
  if (kind === "restart") return "resolved";
  if (kind === "pause" || kind === "lostNode") return isBatchCoordinatorId(spout.id) ? "resolved" : "warning";
  // Trident counts a replayed batch only once.
  if (haveFailuresStopped(spout, topology)) return isBatchCoordinatorId(spout.id) ? "resolved" : "warning";
  // Replays add load to a bolt that is already too slow, so the problem will not resolve itself.
  return kind === "slow" || kind === "slowWithWindow" || getFailedShare(spout) >= 0.5 ? "error" : "warning";
}

function checkLatency(spout: TupleCounts, topology: TopologyFacts): Problem[] {
  const { info, names } = topology;
  const waitsForBolts = topology.builtInSpouts?.includes(spout.id) === true && !isFromApacheNimbus(info);
  if (waitsForBolts || !isNearTimeout(spout, topology)) return [];
  const values = {
    topology: info.name,
    component: names.get(spout.id) ?? spout.id,
    completeMs: Math.round(spout.latencyMs),
    messageSecs: getTimeoutSecs(topology),
  };
  const text = fillText(causeTexts.timeout.next, { pending: suggestPending(spout, topology) });
  const subject = { topology: info.name, component: spout.id };
  return [createProblem("warning", "SL-DOCTOR-TUPLES-LATE", subject, values, { text, commands: [] })];
}

/** Returns true if the mean latency exceeds half the message timeout, which suggests that some tuples time out. */
function isNearTimeout({ latencyMs }: TupleCounts, topology: TopologyFacts): boolean {
  return latencyMs > (getTimeoutSecs(topology) * 1000) / 2;
}

/** Suggests a pending limit: the number of tuples that each spout executor completes in a quarter of the timeout. */
function suggestPending({ acked, seconds, executors }: TupleCounts, topology: TopologyFacts): number {
  const pending = ((acked / seconds / executors.length) * getTimeoutSecs(topology)) / 4;
  return Math.max(1, Math.floor(Number(pending.toPrecision(1))));
}

function getFailedShare({ acked, failed }: TupleCounts): number {
  return failed / (acked + failed);
}

function haveFailuresStopped(spout: TupleCounts, topology: TopologyFacts): boolean {
  return (getFailureAgeSecs(spout) ?? 0) > 2 * getTimeoutSecs(topology);
}

/** Returns null if the workers do not report the time of the last failure. */
function getFailureAgeSecs({ executors }: TupleCounts): number | null {
  const ages = executors.flatMap(({ stats }) => stats?.failure_age_secs ?? []);
  return ages.length === 0 ? null : Math.min(...ages);
}

function getTimeoutSecs({ conf }: TopologyFacts): number {
  return Number(conf["topology.message.timeout.secs"] ?? 30);
}
