/** A windowed bolt's task that has event time, or whose results reach a window that has. */
import type { MaybeAsync } from "../../../platform/base/index.ts";
import {
  hasEventTime,
  type Origin,
  type PartitionStatus,
  type Tuple,
  type WindowFlow,
  type WindowListener,
} from "../../topology/index.ts";
import { BoltTask } from "../bolt-task.ts";
import type { EdgeIds } from "../edge-ids.ts";
import { ackProbe } from "../plan.ts";
import type { TaskTuple } from "../tuple.ts";
import { MarkerGate, type RunProgress } from "./marker-gate.ts";
import type { Marker, MarkerMessage } from "./messages.ts";
import type { OriginOutputs } from "./origin-outputs.ts";
import { ResultTrees } from "./result-trees.ts";
import type { SourceRounds } from "./source-rounds.ts";
import type { TaskPaths } from "./task-paths.ts";

export class WindowBoltTask extends BoltTask implements WindowFlow {
  listener: WindowListener | null = null;
  override readonly rounds: SourceRounds | null;
  override readonly results: ResultTrees;
  readonly #paths: TaskPaths;
  readonly #gate: MarkerGate;
  readonly #sources: readonly number[];
  /** The last `lost` message for each run, and the number of losses that it covers. */
  readonly #requests = new WeakMap<RunProgress, { readonly id: number; readonly losses: number }>();

  constructor(paths: TaskPaths, ids: EdgeIds, ...base: ConstructorParameters<typeof BoltTask>) {
    super(...base);
    const { context } = this;
    this.#paths = paths;
    this.#gate = new MarkerGate((sourceTask) => paths.listSenders(sourceTask).length);
    this.#sources = [...new Set(paths.component.inputs.flatMap(({ componentId }) => paths.listSources(componentId)))];
    this.rounds = paths.createRounds(this.outputs as OriginOutputs);
    if (this.rounds !== null)
      this.rounds.takeBacklog = () => context.isBlocked() || this.listener?.hasBacklog() === true;
    this.results = new ResultTrees(context, paths.plan, ids, this.environment);
    this.results.rounds = this.rounds;
    if (hasEventTime(context.conf)) context.windowFlow = this;
  }

  listSources(componentId: string): readonly number[] {
    return this.#paths.listSources(componentId);
  }

  getOrigin(tuple: Tuple): Origin | undefined {
    return (tuple as TaskTuple).origin;
  }

  share(content: unknown): void {
    for (const task of this.#paths.component.tasks)
      if (task !== this.context.thisTaskId) this.#paths.send(task, { kind: "shared", content });
  }

  awaitPartitions(ids: readonly string[]): void {
    for (const task of this.#sources) this.#paths.send(task, { kind: "awaited", ids });
  }

  sendResult<T>(emit: () => T, mayGiveUp: boolean, onEnd: (isComplete: boolean) => void): T {
    return this.results.send(emit, mayGiveUp, onEnd);
  }

  override execute(tuple: TaskTuple): void {
    const message = this.#paths.readMessage(tuple);
    if (message?.kind === "marker") this.#onMarker(message, tuple.sourceTask);
    else if (message?.kind === "shared") this.listener?.onShared(message.content);
    else if (message !== undefined) this.rounds?.receive(message, tuple.sourceTask);
    else if (!this.#takeProbeAnswer(tuple)) super.execute(tuple);
  }

  override failTuple(tuple: TaskTuple): void {
    if (tuple.origin !== undefined) this.#gate.noteFailure(tuple.origin);
    super.failTuple(tuple);
  }

  protected override call(tuple: TaskTuple): MaybeAsync {
    if (tuple.origin !== undefined) this.#gate.addTuple(tuple.origin, tuple.sourceTask);
    return super.call(tuple);
  }

  /** The task answers the probes of upstream tasks, and gets answers to its own from downstream ones. */
  #takeProbeAnswer({ stream, sourceTask, values }: TaskTuple): boolean {
    const { probes } = this.results;
    if (stream.streamId !== ackProbe || !probes.isProbed(sourceTask)) return false;
    probes.onAnswer(sourceTask, values[0] as number);
    return true;
  }

  /** After a loss, only the rounds that the source has confirmed count as complete, until those include the loss. */
  #onMarker(message: MarkerMessage, senderTask: number): void {
    const progress = this.#gate.getRun(message.marker.run);
    const isFirst = progress.passedRound === 0;
    const marker = this.#gate.addMarker(message, senderTask, Number.POSITIVE_INFINITY);
    if (marker === undefined) return;
    const { round, partitions } = marker;
    // A loss before the first marker shows that the task may have had a predecessor, which restarted with its senders.
    if (isFirst && progress.lossRound > 0) progress.ownLosses++;
    const confirmedRound =
      marker.confirmedRound >= this.#findOwnLossRound(progress, marker) ? marker.confirmedRound : 0;
    if (confirmedRound >= Math.min(round, progress.lossRound)) {
      this.listener?.onReport(marker, false);
      return;
    }
    const unread = partitions.map(([id, , name]): PartitionStatus => [id, "backlog", name]);
    this.listener?.onReport({ ...marker, round: confirmedRound, isActive: false, partitions: unread }, true);
  }

  /**
   * The source counts the tuples that this task held before a crash or a rollback as confirmed, up to a round that only
   * the source knows. Returns that round, or Infinity until the source has answered.
   */
  #findOwnLossRound(progress: RunProgress, { taskId, answers }: Marker): number {
    if (progress.ownLosses === 0) return 0;
    const known = this.#requests.get(progress);
    const request =
      known?.losses === progress.ownLosses
        ? known
        : { id: this.environment.random.uint32(), losses: progress.ownLosses };
    this.#requests.set(progress, request);
    const round = answers.find(([id]) => id === request.id)?.[1];
    if (round === undefined) this.#paths.send(taskId, { kind: "lost", requestId: request.id });
    return round ?? Number.POSITIVE_INFINITY;
  }
}
