/** Begins a stream: emits this task's part of each batch, as the coordinator has decided. */
import { type MaybeAsync, must } from "../../../platform/base/index.ts";
import type { Emitter, ITridentSpout } from "../spout/spout.ts";
import { type Batch, Step, type StepContext } from "./step.ts";

/** The coordinator's decision for each stream. */
export type BatchMetadata = Readonly<Record<string, unknown>>;

export class SourceStep extends Step {
  readonly streamId: string;
  private readonly spout: ITridentSpout<unknown>;
  private emitter!: Emitter<unknown>;

  constructor(streamId: string, spout: ITridentSpout<unknown>) {
    super();
    this.streamId = streamId;
    this.spout = spout;
  }

  override async open(step: StepContext): Promise<void> {
    await super.open(step);
    this.emitter = await this.spout.getEmitter(this.streamId, step.conf, step.context);
  }

  begin(batch: Batch, metadata: BatchMetadata): MaybeAsync {
    batch.memory[this.step.index] = true;
    return this.emitter.emitBatch(batch, metadata[this.streamId], this.createCollector(batch));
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
