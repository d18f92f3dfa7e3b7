/** Finds tuples that fail or time out, with their share and the likely cause. This code is pure. */
import { quoteTypedArg } from "../../platform/base/index.ts";
import { fillText, type Text } from "../../platform/i18n/index.ts";
import type { ExecutorSummary } from "../../platform/wire/thrift/index.ts";
import { isBatchCoordinatorId } from "../topology/topology-id.ts";
import { findUnackedTuples } from "./ack-rules.ts";
import { type HealthFacts, isFromApacheNimbus, type TopologyFacts } from "./facts.ts";
import {
  type Cause,
  findCause,
  findLostNode,
  findPause,
  findWindow,
  getFailedShare,
  getFailureAgeSecs,
  getFailureDelaySecs,
  getTimeoutSecs,
  haveFailuresStopped,
  isNearTimeout,
  type Outage,
} from "./failure-cause.ts";
import { createProblem, type Problem } from "./problem.ts";
import type { Severity } from "./report.ts";
import { causeTexts, lastFailureText, periodTexts, sampledText, shareText } from "./texts/cause-texts.ts";
import { countExecutor, countTuples, listDownstream, type TupleCounts } from "./tuple-counts.ts";

/** A spout is stuck if it has had only failures for this long. After a single worker loss, acks resume sooner. */
const failingSecsMin = 4;
/** A spout counts as idle after this long without an ack or a failure: twice Storm's default message timeout. */
const idleSecs = 60;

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
function hasOnlyFailures(executor: ExecutorSummary): boolean {
  const { isSpout, acked, failed } = countExecutor(executor, "600");
  const { failing_secs: failingSecs = 0, failure_age_secs: ageSecs = 0 } = executor.stats ?? {};
  return isSpout && failed > 0 && (acked === 0 || (failingSecs >= failingSecsMin && ageSecs < idleSecs));
}

/** Returns true if a spout has had only failures since about the time of an error of this age. */
export function isFailingSince(errorAgeSecs: number, topology: TopologyFacts): boolean {
  const delaySecs = getFailureDelaySecs(topology);
  return topology.info.executors.some(
    (each) => hasOnlyFailures(each) && errorAgeSecs <= (each.stats?.failing_secs ?? Infinity) + delaySecs,
  );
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
  // 100% means that no tuple was acked.
  const percent = Math.min(Math.round(100 * getFailedShare(spout)), spout.acked === 0 ? 100 : 99) || "<1";
  // A restarted worker's counters begin at zero, so they may not cover the window yet.
  const period = periodTexts[spout.seconds < Number(spout.window) ? ":all-time" : spout.window];
  const failed = info.is_java === true ? fillText(sampledText, { count: spout.failed }) : spout.failed;
  const values = { topology: info.name, percent, failed, period };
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
  const what = limitToShare(fillText(texts.what, details), cause, spout);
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

/** If some tuples have timed out and a bolt has failed the others, a cause is true of only one of the two kinds. */
function limitToShare(what: Text, { kind }: Cause, spout: TupleCounts): Text {
  const timeouts = spout.timedOut ?? 0;
  if (timeouts === 0 || timeouts >= spout.failed) return what;
  const count = kind === "failed" || kind === "failedByUnknown" ? spout.failed - timeouts : timeouts;
  return fillText(shareText, { cause: what, count });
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

/** Suggests a pending limit: the number of tuples that each spout executor completes in a quarter of the timeout. */
function suggestPending({ acked, seconds, executors }: TupleCounts, topology: TopologyFacts): number {
  const pending = ((acked / seconds / executors.length) * getTimeoutSecs(topology)) / 4;
  return Math.max(1, Math.floor(Number(pending.toPrecision(1))));
}
