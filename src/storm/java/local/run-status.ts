/** What storm-lab and the JVM of a local run tell each other. */
import {
  type ComponentAggregateStats,
  ExecutorStats,
  type StormTopology,
} from "../../../platform/wire/thrift/index.ts";
import type { TopologyReport } from "../../local/index.ts";
import { aggregateTopologyStats } from "../../nimbus/index.ts";
import { attributeLateTuples, mergeWatermarks, type TaskProgress } from "../../topology/index.ts";
import type { LastTick } from "./last-ticks.ts";
import type { LocalProgram } from "./local-command.ts";

/** The methods of LocalLauncher.java. */
export interface LocalJvm {
  /** Starts and ends a worker without the program; see Rehearsal.java. Only this may come before `start`. */
  rehearse(): void;
  /** Comes first. The port is null if no component needs ZooKeeper, and `program` if Java's command line has it. */
  start(zooKeeperPort: number | null, program: LocalProgram | null): void;
  /** Each spout's next so many calls of `nextTuple` come without a pause. */
  hurry(calls: number): void;
  /** The first status with the effects of these ticks has a greater `tickRounds`. */
  sendLastTicks(topologyId: string, plan: readonly LastTick[]): void;
  /** Returns when all spouts and bolts have closed. If one throws, the JVM ends. */
  closeWorkers(): void;
  /** Returns after a new `onStatus`. */
  sendStatus(): void;
}

/** The events of Monitor.java. Thrift's structs are in base64. */
export interface LocalListener {
  /** Comes before the first status that has this topology. Its components have no code. */
  onTopology(topology: string, conf: TopologyCode["conf"]): void;
  /** Comes several times a second, and when Java's shutdown hooks run. */
  onStatus(status: RunStatus<string>): void;
}

export interface RunStatus<Stats = ExecutorStats> {
  /** Java's own monotonic clock, so that old counts never look like a rest. */
  readonly timeMs: number;
  /** True once the program's `main` has returned. */
  readonly hasReturned: boolean;
  /** True while Java's shutdown hooks run. */
  readonly isExiting: boolean;
  /** True means that the program wants to end a topology, and waits because the run stays. */
  readonly isHeld: boolean;
  /**
   * The topics that the program reads, with commas between them. Empty: their names are unknown. Null: it reads none.
   */
  readonly kafkaTopics: string | null;
  /** How often the launcher has finished sending last ticks. */
  readonly tickRounds: number;
  /** All that have ever had a worker, in that order. */
  readonly topologies: readonly TopologyStatus<Stats>[];
}

export interface TopologyStatus<Stats = ExecutorStats> {
  readonly id: string;
  readonly hasWorkers: boolean;
  /** True once the program has killed it, or closed its cluster. */
  readonly isKilled: boolean;
  /** The tasks whose `open` or `prepare` has not returned. */
  readonly startingTasks: number;
  /** Ackers and Storm's other system components are left out. */
  readonly executors: readonly {
    readonly componentId: string;
    readonly executor: readonly [first: number, last: number];
    readonly uptimeSecs: number;
    readonly stats: Stats;
    /** A spout's calls of `nextTuple` since its last emit. */
    readonly emptyCalls?: number;
    /** The `TaskProgress` of its tasks in event time, as a list in JSON: the channel would cut so deep a value. */
    readonly progress?: string;
  }[];
}

export interface TopologyCode {
  readonly conf: Readonly<Record<string, unknown>>;
  readonly topology: StormTopology;
}

/** Storm's name for the counts since the start. */
export const allTime = ":all-time";

export function decodeStatus(status: RunStatus<string>): RunStatus {
  const topologies = status.topologies.map((topology) => ({
    ...topology,
    executors: topology.executors.map((each) => ({
      ...each,
      stats: ExecutorStats.decode(Buffer.from(each.stats, "base64")),
    })),
  }));
  return { ...status, topologies };
}

/** Returns the numbers that Storm's UI would show, and the watermarks. `lateTuples`: those of the whole run. */
export function buildReport(
  { executors }: TopologyStatus,
  lateTuples: number,
  isOnlyTopology: boolean,
): TopologyReport {
  const { spouts, bolts } = aggregateTopologyStats(executors, allTime, false);
  const watermarks = collectWatermarks(executors, lateTuples, isOnlyTopology);
  const components = [
    ...[...spouts].map(([id, stats]) => [id, computeMetrics("spout", stats)] as const),
    ...[...bolts].map(([id, stats]) => [id, { ...computeMetrics("bolt", stats), ...watermarks.get(id) }] as const),
  ];
  return { results: {}, components: Object.fromEntries(components) };
}

function collectWatermarks(executors: TopologyStatus["executors"], lateTuples: number, isOnlyTopology: boolean) {
  const all = executors.flatMap(
    ({ progress = "[]" }) => JSON.parse(progress) as (TaskProgress & { componentId: string })[],
  );
  const bolts = Map.groupBy(all, ({ componentId }) => componentId);
  const late = attributeLateTuples(lateTuples, isOnlyTopology && bolts.size === 1);
  return new Map(
    [...bolts].map(([id, tasks]) => [
      id,
      { watermarks: mergeWatermarks(tasks).map((status) => ({ ...status, late })) },
    ]),
  );
}

function computeMetrics(
  kind: "spout" | "bolt",
  { common_stats: common, specific_stats: specific }: ComponentAggregateStats,
): TopologyReport["components"][string] {
  return {
    kind,
    tasks: common?.num_tasks ?? 0,
    emitted: common?.emitted ?? 0,
    transferred: common?.transferred ?? 0,
    acked: common?.acked ?? 0,
    failed: common?.failed ?? 0,
    executed: specific?.bolt?.executed ?? 0,
    executeLatencyMs: specific?.bolt?.execute_latency_ms ?? 0,
    processLatencyMs: specific?.bolt?.process_latency_ms ?? 0,
    completeLatencyMs: specific?.spout?.complete_latency_ms ?? 0,
    completeLatencyP99Ms: 0,
    capacity: specific?.bolt?.capacity ?? 0,
    counters: {},
    gauges: {},
  };
}
