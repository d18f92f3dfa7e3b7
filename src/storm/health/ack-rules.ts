/**
 * Names a bolt that has acked nothing while a spout gets no acks, without waiting for the tuples to time out. The bolt
 * may still ack, so this is only a warning that states the counts. This code is pure.
 */
import type { ExecutorSummary } from "../../platform/wire/thrift/index.ts";
import { drpcJoinLabel } from "../topology/component-names.ts";
import type { TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";
import { samplingNote } from "./texts/cause-texts.ts";
import { listDownstream, type TupleCounts } from "./tuple-counts.ts";

/** A bolt that has only just started may still be waiting for its first asynchronous result. */
const uptimeSecsMin = 2;
/** Java samples each counter separately, so one can have this many samples before another has its first. */
const chanceSamplesMax = 2;

/** `all` has the counts of every component. A bolt is reported once, even if several spouts send it tuples. */
export function findUnackedTuples(all: readonly TupleCounts[], topology: TopologyFacts): Problem[] {
  // States and Trident ack at a checkpoint or a commit. The ids of their coordinators begin with `$`.
  if (topology.info.executors.some(({ component_id }) => component_id.startsWith("$"))) return [];
  const problems = all.filter(awaitsFirstAck).flatMap((spout) => findSilentBolt(spout, all, topology));
  return [...new Map(problems.map((problem) => [problem.values.bolt, problem])).values()];
}

function awaitsFirstAck(counts: TupleCounts): boolean {
  const pending = counts.executors.reduce((total, executor) => total + countPending(executor), 0);
  return counts.isSpout && counts.acked === 0 && Math.max(pending, counts.failed) > getSamplingError(counts);
}

function findSilentBolt(spout: TupleCounts, all: readonly TupleCounts[], topology: TopologyFacts): Problem[] {
  const { info, names, windowedBolts, tickedBolts } = topology;
  const silent = listDownstream(spout, all).filter(
    ({ id, acked, failed }) => acked + failed === 0 && names.get(id) !== drpcJoinLabel,
  );
  if (silent.some(({ id }) => windowedBolts.includes(id) || tickedBolts.includes(id))) return [];
  const bolt = silent.find((each) => each.executed > getSamplingError(each) && each.seconds >= uptimeSecsMin);
  if (bolt === undefined) return [];
  const values = {
    topology: info.name,
    bolt: names.get(bolt.id) ?? bolt.id,
    spout: names.get(spout.id) ?? spout.id,
    executed: bolt.executed,
    sampling: getSamplingError(bolt) > 0 ? samplingNote : "",
  };
  return [createProblem("warning", "SL-DOCTOR-TUPLES-UNACKED", { topology: info.name, component: bolt.id }, values)];
}

/** A Java spout reports no pending count, but it sends one message to an acker for each tuple that it tracks. */
function countPending({ stats }: ExecutorSummary): number {
  return stats?.pending ?? stats?.emitted.get("600")?.get("__ack_init") ?? 0;
}

/** Returns 0 for exact counts. A Java worker's `rate` is the number of tuples that one sample stands for. */
function getSamplingError({ executors }: TupleCounts): number {
  const rate = executors[0]?.stats?.rate ?? 1;
  return rate > 1 ? chanceSamplesMax * rate * executors.length : 0;
}
