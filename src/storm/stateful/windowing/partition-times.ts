/**
 * Collects the event times of a windowed task by partition, and turns the rounds that all sources have completed into
 * the batches of `advanceWatermark`. A tuple's time counts only with its round, because earlier tuples of its partition
 * may still be on a slower way until then. This code is pure.
 */
import { pushAll } from "../../../platform/base/index.ts";
import { noRun, type Origin, type PartitionStatus, type SourceReport } from "../../topology/index.ts";
import { StreamTime } from "./stream-time.ts";
import {
  advanceWatermark,
  type InputPartitions,
  noWatermark,
  type PartitionTime,
  toKnownTime,
  type Watermark,
  type WatermarkRule,
} from "./watermark.ts";

/** One input stream of the bolt. */
export interface TimedInput {
  readonly componentId: string;
  readonly tasks: number;
  /** The source tasks behind it. Without any, the stream is a single partition that is never idle, as in Storm. */
  readonly sources: readonly number[];
}

/** The times of one round, which the tasks of a bolt tell each other. A partition may send to only some of them. */
export type RoundTimes = readonly [run: number, round: number, times: readonly PartitionTime[]];

interface Round {
  readonly run: number;
  readonly round: number;
  /** By input and partition. */
  readonly own: Map<string, { readonly time: StreamTime; position: number | null }>[];
  readonly shared: PartitionTime[];
}

/** The name under which the tuples of saved windows count. They set the time only if every partition is idle. */
const savedName = "saved windows";
/** The start of an idle timeout that is always over. */
const longAgoMs = Number.NEGATIVE_INFINITY;

export class PartitionTimes {
  /** By partition: the position up to which every tuple has arrived. The most recent partitions come last. */
  readonly positions = new Map<string, number>();
  /** By input: the times of all its tuples. */
  readonly streams: readonly StreamTime[];
  readonly #inputs: readonly TimedInput[];
  readonly #rule: WatermarkRule;
  readonly #sources: ReadonlySet<number>;
  readonly #reports = new Map<number, SourceReport>();
  /** The sources that have reported since the last batch. */
  readonly #reported = new Set<number>();
  #rounds: Round[] = [];
  readonly #saved: StreamTime;
  /** By input: whether it has delivered tuples that come from a partition, and tuples that a bolt has made itself. */
  readonly #kinds: { hasSourced: boolean; hasMade: boolean }[];
  #watermark = noWatermark;
  #latestMs = Number.NEGATIVE_INFINITY;
  /** The processing time for idle timeouts. It stands still unless all sources are running. */
  #processingMs = 0;

  constructor(inputs: readonly TimedInput[], rule: WatermarkRule) {
    this.#inputs = inputs;
    this.#rule = rule;
    this.#sources = new Set(inputs.flatMap(({ sources }) => sources));
    this.#saved = new StreamTime(rule.outlierMs);
    this.streams = inputs.map(() => new StreamTime(rule.outlierMs));
    this.#kinds = inputs.map(() => ({ hasSourced: false, hasMade: false }));
  }

  /** The times that other tasks have shared don't move it past this task's own latest tuple. */
  get markMs(): number {
    return Math.min(this.#watermark.atMs ?? Number.NEGATIVE_INFINITY, this.#latestMs - this.#rule.latenessMs);
  }

  /** True if every source has reported since the last batch. */
  get isComplete(): boolean {
    return this.#reported.size === this.#sources.size;
  }

  get partitions(): PartitionStatus[] {
    return [...this.#reports.values()].flatMap(({ partitions }) => partitions);
  }

  /** The name of the partition that holds the watermark back. */
  get heldBy(): string {
    const { heldBy = "" } = this.#watermark;
    const first = this.#watermark.latestMs === null ? this.#inputs[0]?.componentId : undefined;
    return first ?? this.partitions.find(([id]) => id === heldBy)?.[2] ?? (heldBy === savedName ? "" : heldBy);
  }

  /** `origin` is undefined for a tuple of a saved window. */
  add(input: number, origin: Origin | undefined, atMs: number): void {
    (this.streams[input] as StreamTime).add(atMs);
    if (atMs > this.#latestMs) this.#latestMs = atMs;
    if (origin === undefined) {
      this.#saved.add(atMs);
      return;
    }
    const byPartition = this.#getRound(origin[0], origin[1]).own[input] as Round["own"][number];
    const position = origin[3];
    let partition = byPartition.get(origin[2]);
    if (partition === undefined) {
      partition = { time: new StreamTime(this.#rule.outlierMs), position };
      byPartition.set(origin[2], partition);
    }
    partition.time.add(atMs);
    if (position !== null && position > (partition.position ?? 0)) partition.position = position;
  }

  addShared(rounds: readonly RoundTimes[]): void {
    for (const [run, round, times] of rounds) pushAll(this.#getRound(run, round).shared, times);
  }

  /** Returns true if the source has restarted. Its unfinished rounds are forgotten, because it replays them. */
  addReport(report: SourceReport): boolean {
    const before = this.#reports.get(report.taskId)?.run ?? report.run;
    this.#reports.set(report.taskId, report);
    this.#reported.add(report.taskId);
    if (before !== report.run) this.#rounds = this.#rounds.filter(({ run }) => run !== before);
    return before !== report.run;
  }

  /** Applies the complete rounds. Returns this task's own times in them. */
  advance(elapsedMs: number): RoundTimes[] {
    const reports = [...this.#reports.values()];
    const lastRounds = new Map(reports.map(({ run, round }) => [run, round]));
    const isComplete = ({ run, round }: Round) => run === noRun || round <= (lastRounds.get(run) ?? -1);
    const complete = this.#rounds.filter(isComplete);
    this.#rounds = this.#rounds.filter((round) => !isComplete(round));
    this.#reported.clear();
    if (reports.every(({ isActive }) => isActive)) this.#processingMs += elapsedMs;
    const own = complete.map((round): RoundTimes => [round.run, round.round, this.#takeOwnTimes(round)]);
    const times = complete.flatMap(({ run, shared }, index) => {
      const all = [...(own[index] as RoundTimes)[2], ...shared];
      for (const [input] of all)
        Object.assign(this.#kinds[input] ?? {}, { [run === noRun ? "hasMade" : "hasSourced"]: true });
      return all;
    });
    const batch = {
      times,
      inputs: this.#inputs.map((_, input) => this.#describe(input)),
      processingMs: this.#processingMs,
    };
    this.#watermark = advanceWatermark(this.#markIdle(), batch, this.#rule);
    return own.filter(([, , each]) => each.length > 0);
  }

  /** Returns the partitions that are not ahead of the one that holds the watermark back. */
  listAwaited(): string[] {
    const { partitions, heldBy } = this.#watermark;
    const slowestMs = partitions.find(([, id]) => id === heldBy)?.[2] ?? Number.NEGATIVE_INFINITY;
    return partitions.filter(([, , atMs]) => atMs === null || atMs <= slowestMs).map(([, id]) => id);
  }

  #getRound(run: number, round: number): Round {
    const rounds = this.#rounds;
    for (let index = rounds.length - 1; index >= 0; index--) {
      const known = rounds[index] as Round;
      if (known.round === round && known.run === run) return known;
    }
    const added: Round = { run, round, own: this.#inputs.map(() => new Map()), shared: [] };
    rounds.push(added);
    return added;
  }

  #takeOwnTimes({ own }: Round): PartitionTime[] {
    return own.flatMap((byPartition, input) =>
      Array.from(byPartition, ([id, { time, position }]): PartitionTime => {
        if (position !== null) {
          const furthest = Math.max(position, this.positions.get(id) ?? 0);
          this.positions.delete(id);
          this.positions.set(id, furthest);
        }
        return [input, id, time.claimedMs, time.claimedMs, toKnownTime(time.confirmedMs)];
      }),
    );
  }

  #describe(input: number): InputPartitions {
    const { componentId, tasks, sources } = this.#inputs[input] as TimedInput;
    const named = new Map(input === 0 ? [[savedName, false]] : []);
    if (sources.length === 0) return { named: named.set(componentId, true), unnamed: 0, hasBacklog: false };
    // A bolt that only emits totals, for example at each tick, hides the partitions. Its tasks take their place.
    if (this.#kinds[input]?.hasMade === true && !this.#kinds[input].hasSourced)
      return { named, unnamed: tasks, hasBacklog: false };
    for (const [id, state] of sources.flatMap((task) => this.#reports.get(task)?.partitions ?? []))
      named.set(id, state === "backlog" || named.get(id) === true);
    return { named, unnamed: 0, hasBacklog: false };
  }

  /** Returns the watermark with the partitions that are idle without a timeout. */
  #markIdle(): Watermark {
    const finished = new Set(this.partitions.flatMap(([id, state]) => (state === "finished" ? [id] : [])));
    const savedMs = toKnownTime(this.#saved.confirmedMs);
    const partitions = this.#watermark.partitions
      .filter(([, id]) => id !== savedName)
      .map((each): typeof each =>
        finished.has(each[1]) ? [each[0], each[1], each[2], longAgoMs, each[4] ?? null] : each,
      );
    const latestMs = this.#watermark.latestMs ?? savedMs;
    // A source that waits at its limit is no pause of the stream, after which all partitions would get new timeouts.
    const isBusy = this.partitions.some(([, state]) => state === "backlog");
    return {
      ...this.#watermark,
      ...(isBusy && { activeMs: this.#processingMs }),
      latestMs,
      partitions: [...partitions, [0, savedName, savedMs, longAgoMs]],
    };
  }
}
