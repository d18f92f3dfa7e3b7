/** Finds the cause of a spout's failed tuples for which there is evidence. This code is pure. */
import type { ErrorInfo, ExecutorSummary, SupervisorSummary } from "../../platform/wire/thrift/index.ts";
import { isBatchCoordinatorId, isSystemId } from "../topology/topology-id.ts";
import { type HealthFacts, isHalted, type TopologyFacts } from "./facts.ts";
import type { causeTexts } from "./texts/cause-texts.ts";
import { countTuples, type TupleCounts } from "./tuple-counts.ts";

export interface Cause {
  readonly kind: keyof typeof causeTexts;
  readonly bolt?: Pick<TupleCounts, "id"> | undefined;
}

/** A pause of a host on which the topology runs. */
type HostPause = NonNullable<SupervisorSummary["pause"]> & { readonly host: string };

/** What has happened to the machines in the period that a spout's counters cover. */
export interface Outage {
  readonly pause?: HostPause | undefined;
  readonly lostNode?: string | undefined;
}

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
/** Nimbus moves the executors of a lost node within this time: Storm's `nimbus.supervisor.timeout.secs`. */
const failoverSecsMax = 60;
/** Storm's ten-minute window moves in steps of 30 seconds, and a worker reports it up to a minute later. */
const windowSlackSecs = 90;

/** Returns a pause that is long enough to delay tuples, and that the spout's counters still cover. */
export function findPause(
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
 * that the spout's counters cover.
 */
export function findLostNode(spout: TupleCounts, topology: TopologyFacts, cluster?: HealthFacts): string | undefined {
  const { executors } = topology.info;
  // The workers of a supervisor that was only stopped or paused keep running.
  const lost = (cluster?.daemons ?? []).filter(
    (each) => each.role === "supervisor" && !isHalted(each) && (each.process === "lost" || each.responds === false),
  );
  const hasMoved = listRestartAges(topology).some((secs) => secs < spout.seconds + windowSlackSecs);
  const own = lost.find(({ host }) => executors.some((executor) => executor.host === host));
  return (own ?? (hasMoved ? lost[0] : undefined))?.node;
}

export function findCause(
  spout: TupleCounts,
  bolts: readonly TupleCounts[],
  topology: TopologyFacts,
  { pause, lostNode }: Outage,
): Cause {
  const hasTimedOut = spout.timedOut === null ? null : 2 * spout.timedOut > spout.failed;
  const failing = bolts.find(({ failed }) => failed > 0 && 2 * failed >= spout.failed);
  if (failing !== undefined && hasTimedOut !== true) return { kind: "failed", bolt: failing };
  // A restart erases a bolt's counters, but the spout still knows how its tuples have failed.
  if (hasTimedOut === false && !isBatchCoordinatorId(spout.id)) return { kind: "failedByUnknown" };
  const plain = bolts.filter((bolt) => !isWindowed(bolt, topology));
  const forgetful = plain.find((bolt) => lacksAcks(bolt, spout));
  if (forgetful !== undefined) return { kind: "unacked", bolt: forgetful };
  if (pause !== undefined && followsPause(spout, pause, topology)) return { kind: "pause" };
  if (lostNode !== undefined && followsOutage(spout, topology)) return { kind: "lostNode" };
  if (followsRestart(spout, topology)) return { kind: "restart" };
  const slow = findSlowest(plain, topology);
  const windowed = findWindow(bolts, topology);
  // A limit on pending tuples would starve a window.
  if (slow !== undefined) return { kind: windowed === undefined ? "slow" : "slowWithWindow", bolt: slow };
  const broken = findBrokenComponent(spout, topology);
  if (broken !== undefined) return { kind: "error", bolt: broken };
  if (topology.info.executors.some(({ stats }) => stats === undefined) && followsOutage(spout, topology))
    return { kind: "missing" };
  if (windowed !== undefined) return { kind: "window", bolt: windowed };
  // Only the tuples that did complete can show that tuples wait, and an outage inflates their latency too.
  return { kind: (pause ?? lostNode) === undefined && isNearTimeout(spout, topology) ? "timeout" : "unknown" };
}

/** Returns the busiest of the slow bolts. One that feeds another slow bolt may only be waiting for its queue. */
function findSlowest(bolts: readonly TupleCounts[], topology: TopologyFacts): TupleCounts | undefined {
  const slow = bolts.filter((bolt) => bolt.capacity >= fullCapacity || isNearTimeout(bolt, topology));
  const last = slow.filter(({ id }) => !slow.some(({ inputs }) => inputs.includes(id)));
  return last.toSorted((a, b) => a.capacity - b.capacity).at(-1) ?? slow.at(-1);
}

/** A windowed bolt without counted inputs, as in a worker that has just started, may be downstream too. */
export function findWindow(downstream: readonly TupleCounts[], { windowedBolts, info }: TopologyFacts): Cause["bolt"] {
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
  // An executor without statistics may be dead, and not restarted yet.
  if (topology.info.executors.some(({ stats }) => stats === undefined)) return false;
  const restartSecs = Math.min(...topology.info.executors.map(getStartAgeSecs));
  if (spout.acked === 0 || restartSecs + sameStartSecs >= spout.seconds || !precedesFailures(restartSecs, spout))
    return false;
  const ageSecs = getFailureAgeSecs(spout);
  if (ageSecs === null) return getFailedShare(spout) <= restartShareMax;
  return restartSecs - ageSecs <= getFailureDelaySecs(topology);
}

/** A worker that no longer reports keeps its last uptime, and would seem to have started later than the others. */
function getStartAgeSecs({ uptime_secs, report_age_secs = 0 }: ExecutorSummary): number {
  return uptime_secs + report_age_secs;
}

/** Returns the ages of the executors that have started well after the topology. */
function listRestartAges({ info }: TopologyFacts): number[] {
  return info.executors.map(getStartAgeSecs).filter((secs) => secs + sameStartSecs < info.uptime_secs);
}

/** An outage that lasts until now explains only failures that go on, and that did not mostly come before it. */
function followsOutage(spout: TupleCounts, topology: TopologyFacts): boolean {
  const movedSecs = listRestartAges(topology);
  const outageSecs = failoverSecsMax + (movedSecs.length === 0 ? 0 : Math.min(...movedSecs));
  return !haveFailuresStopped(spout, topology) && precedesFailures(outageSecs, spout);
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

/** Returns true if the mean latency exceeds half the message timeout, which suggests that some tuples time out. */
export function isNearTimeout({ latencyMs }: TupleCounts, topology: TopologyFacts): boolean {
  return latencyMs > (getTimeoutSecs(topology) * 1000) / 2;
}

export function getFailedShare({ acked, failed }: TupleCounts): number {
  return failed / (acked + failed);
}

export function haveFailuresStopped(spout: TupleCounts, topology: TopologyFacts): boolean {
  return (getFailureAgeSecs(spout) ?? 0) > 2 * getTimeoutSecs(topology);
}

/** Returns null if the workers do not report the time of the last failure. */
export function getFailureAgeSecs({ executors }: TupleCounts): number | null {
  const ages = executors.flatMap(({ stats }) => stats?.failure_age_secs ?? []);
  return ages.length === 0 ? null : Math.min(...ages);
}

/** Returns how long after an event the tuples that it has affected may be seen to fail. */
export function getFailureDelaySecs(topology: TopologyFacts): number {
  return 2 * getTimeoutSecs(topology) + noticeSecs;
}

export function getTimeoutSecs({ conf }: TopologyFacts): number {
  return Number(conf["topology.message.timeout.secs"] ?? 30);
}
