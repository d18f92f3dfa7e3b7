/** Begins a stream: emits this task's part of each batch, as the coordinator has decided. */
import { type MaybeAsync, must, requireSync } from "../../platform/base/index.ts";
import { FailedException, readMessageTimeoutMs, toSystemContext, type Values } from "../../storm/topology/index.ts";
import { timeoutsPerBatch } from "../batch-group.ts";
import type { TridentCollector } from "../operations.ts";
import type { Emitter, ITridentSpout } from "../spout/spout.ts";
import type { BatchMetadata } from "../transaction-log.ts";
import { type Batch, Step, type StepContext } from "./step.ts";

/** The clock is read only once per this many tuples. */
const tuplesPerClockRead = 256;

export class SourceStep extends Step {
  readonly streamId: string;
  private readonly spout: ITridentSpout<unknown>;
  private emitter!: Emitter<unknown>;
  private lastFailure: { readonly thrown: unknown; readonly values: Values } | null = null;

  constructor(streamId: string, spout: ITridentSpout<unknown>) {
    super();
    this.streamId = streamId;
    this.spout = spout;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.emitter = await this.spout.getEmitter(this.streamId, step.conf, step.context);
  }

  async begin(batch: Batch, metadata: BatchMetadata): Promise<void> {
    batch.memory[this.step.index] = true;
    await this.emitter.emitBatch(batch, metadata[this.streamId], this.createCollector(batch));
    if (this.emitter.trackPartitions?.().hasBacklog === true) batch.activity.addBacklog(this.streamId);
  }

  /** Returns the tuple that caused a later step to throw this error, or null if the source itself failed. */
  findFailedValues(thrown: unknown): Values | null {
    return this.lastFailure !== null && this.lastFailure.thrown === thrown ? this.lastFailure.values : null;
  }

  /**
   * Creates a collector that records which partitions emit. It aborts an opaque source once the batch has timed out, so
   * that the replay can begin.
   */
  protected override createCollector(batch: Batch): TridentCollector {
    const { next, report, conf, context } = this.step;
    const { clock } = toSystemContext(context).runtime;
    const timeoutMs = this.spout.guarantee === "opaque" ? readMessageTimeoutMs(conf) : Number.POSITIVE_INFINITY;
    const deadlineMs = clock.monotonicMs() + timeoutsPerBatch * timeoutMs;
    const source = requireSync(this.emitter.trackPartitions?.(), "trackPartitions") ?? { partition: "" };
    let noted: string | null = null;
    let untilClockRead = tuplesPerClockRead;
    const look = () => {
      untilClockRead = tuplesPerClockRead;
      if (noted !== source.partition) batch.activity.addEmitting(this.streamId, source.partition);
      noted = source.partition;
      if (clock.monotonicMs() > deadlineMs)
        throw new FailedException("the batch takes longer than topology.message.timeout.secs");
    };
    const emit = (values: Values) => {
      if (--untilClockRead === 0 || noted !== source.partition) look();
      try {
        next(batch, values);
      } catch (thrown) {
        this.lastFailure = { thrown, values };
        throw thrown;
      }
    };
    return { emit, reportError: report };
  }

  override execute(): void {
    must(undefined, "nothing comes before a source");
  }

  override finish(batch: Batch): MaybeAsync {
    const isBegun = batch.memory[this.step.index] === true;
    return isBegun ? this.emitter.commit?.(batch) : undefined;
  }

  onSuccess(txid: number, attempt: number): MaybeAsync {
    return this.emitter.success?.({ txid, attempt });
  }

  override close(): MaybeAsync {
    return this.emitter.close?.();
  }
}
