/** Finds tuples that fail or time out, with their share and the likely cause. This code is pure. */
import { quoteTypedArg } from "../../platform/base/index.ts";
import { fillText } from "../../platform/i18n/index.ts";
import type { ExecutorSummary } from "../../platform/wire/thrift/index.ts";
import { isBatchCoordinatorId } from "../topology/topology-id.ts";
import type { TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";
import type { Severity } from "./report.ts";
import { causeTexts } from "./texts/cause-texts.ts";
import { countExecutor, countTuples, listDownstream, type TupleCounts } from "./tuple-counts.ts";

interface Cause {
  readonly kind: keyof typeof causeTexts;
  readonly bolt?: TupleCounts | undefined;
}

/** A replay after one lost worker is acked within this time. */
const failingSecsMin = 4;
/** From this capacity on, a bolt cannot keep up. */
const fullCapacity = 0.8;
/** Heartbeats are sent at different moments, so the uptimes of workers that started together differ by this much. */
const sameStartSecs = 3;
/** Java workers do not tell when a tuple last failed. A restart explains at most this share of failures. */
const restartShareMax = 0.25;

export function findTupleProblems(topology: TopologyFacts): Problem[] {
  if (topology.summary.status !== "ACTIVE") return [];
  const counts = countTuples(topology.info.executors);
  return counts
    .filter(({ isSpout }) => isSpout)
    .flatMap((spout) => (spout.failed > 0 ? reportFailures(spout, counts, topology) : checkLatency(spout, topology)));
}

/** Returns true for a spout's executor whose tuples fail while none is acked. Java shows only the last ten minutes. */
export function hasOnlyFailures(executor: ExecutorSummary): boolean {
  const { isSpout, acked, failed } = countExecutor(executor);
  return isSpout && failed > 0 && (acked === 0 || (executor.stats?.failing_secs ?? 0) >= failingSecsMin);
}

function reportFailures(spout: TupleCounts, counts: readonly TupleCounts[], topology: TopologyFacts): Problem {
  const { info, names } = topology;
  const cause = findCause(spout, listDownstream(spout, counts), topology);
  const severity = rateFailures(spout, cause, topology);
  const percent = Math.floor(100 * getFailedShare(spout)) || "<1";
  const values = { topology: info.name, percent, failed: spout.failed };
  if (isBatchCoordinatorId(spout.id)) {
    const text = {
      en: "{0}   shows the errors; if there are none, make the batches smaller or raise the timeout",
      zh: "{0}   显示错误；如果没有错误，请减小批次或调大超时",
    };
    const next = { text, commands: [`get-errors ${quoteTypedArg(info.name)}`] };
    return createProblem(severity, "SL-DOCTOR-BATCHES-FAILED", { topology: info.name }, values, next);
  }
  const { id } = cause.bolt ?? spout;
  const details = { bolt: names.get(id) ?? id, pending: suggestPending(spout, topology) };
  const texts = causeTexts[cause.kind];
  return createProblem(
    severity,
    "SL-DOCTOR-TUPLES-FAILED",
    { topology: info.name, component: id },
    { ...values, component: names.get(spout.id) ?? spout.id, cause: fillText(texts.what, details) },
    { text: fillText(texts.next, details), commands: [] },
  );
}

function findCause(spout: TupleCounts, bolts: readonly TupleCounts[], topology: TopologyFacts): Cause {
  const failing = bolts.find(({ failed }) => failed > 0 && 2 * failed >= spout.failed);
  if (failing !== undefined) return { kind: "failed", bolt: failing };
  if (followsRestart(spout, topology)) return { kind: "restart" };
  // Counts may be samples, and some tuples are under way. So a bolt must lack about as many acks as tuples have failed.
  const slow = findSlowBolt(bolts, topology);
  const forgetful = bolts.find(
    ({ executed, acked, failed }) => executed - acked - failed >= Math.max(0.8 * spout.failed, 0.05 * executed),
  );
  if (forgetful !== undefined && (forgetful !== slow || forgetful.acked === 0))
    return { kind: "unacked", bolt: forgetful };
  if (slow !== undefined) return { kind: "slow", bolt: slow };
  return { kind: "timeout" };
}

function findSlowBolt(bolts: readonly TupleCounts[], topology: TopologyFacts): TupleCounts | undefined {
  return bolts.findLast((bolt) => bolt.capacity >= fullCapacity || isNearTimeout(bolt, topology));
}

/** The tuples that were in a worker when it ended fail within two timeouts, as Storm's RotatingMap expires them. */
function followsRestart(spout: TupleCounts, topology: TopologyFacts): boolean {
  const restartSecs = Math.min(...topology.info.executors.map(({ uptime_secs }) => uptime_secs));
  if (spout.acked === 0 || restartSecs + sameStartSecs >= spout.seconds) return false;
  const ageSecs = getFailureAgeSecs(spout);
  if (ageSecs === null) return getFailedShare(spout) <= restartShareMax;
  return restartSecs - ageSecs <= 2 * getTimeoutSecs(topology) + sameStartSecs;
}

/** Replays may have counted twice, so only those that a restart must cause are no problem. */
function rateFailures(spout: TupleCounts, { kind }: Cause, topology: TopologyFacts): Severity {
  if (spout.executors.some(hasOnlyFailures)) return "error";
  if (kind === "restart") return "resolved";
  const isOver = (getFailureAgeSecs(spout) ?? 0) > 2 * getTimeoutSecs(topology);
  // A replayed batch counts once.
  if (isOver) return isBatchCoordinatorId(spout.id) ? "resolved" : "warning";
  // Replays add to the load of a bolt that is too slow, so that does not end by itself.
  return kind === "slow" || getFailedShare(spout) >= 0.5 ? "error" : "warning";
}

function checkLatency(spout: TupleCounts, topology: TopologyFacts): Problem[] {
  const { info, names } = topology;
  if (!isNearTimeout(spout, topology)) return [];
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

/** If the mean is above half of the timeout, some tuples take longer than the timeout. */
function isNearTimeout({ latencyMs }: TupleCounts, topology: TopologyFacts): boolean {
  return latencyMs > (getTimeoutSecs(topology) * 1000) / 2;
}

/** Returns the number of tuples that each executor of the spout gets acked within a quarter of the timeout. */
function suggestPending({ acked, seconds, executors }: TupleCounts, topology: TopologyFacts): number {
  const pending = ((acked / seconds / executors.length) * getTimeoutSecs(topology)) / 4;
  return Math.max(1, Math.floor(Number(pending.toPrecision(1))));
}

function getFailedShare({ acked, failed }: TupleCounts): number {
  return failed / (acked + failed);
}

/** Null means that the workers do not tell. */
function getFailureAgeSecs({ executors }: TupleCounts): number | null {
  const ages = executors.flatMap(({ stats }) => stats?.failure_age_secs ?? []);
  return ages.length === 0 ? null : Math.min(...ages);
}

function getTimeoutSecs({ conf }: TopologyFacts): number {
  return Number(conf["topology.message.timeout.secs"] ?? 30);
}
