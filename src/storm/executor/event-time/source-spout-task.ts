/** A spout's task whose tuples reach an event-time window. */
import { must } from "../../../platform/base/index.ts";
import type { OutStream } from "../outputs.ts";
import { SpoutTask } from "../spout-task.ts";
import type { TaskTuple } from "../tuple.ts";
import type { OriginOutputs } from "./origin-outputs.ts";
import type { SourceRounds } from "./source-rounds.ts";
import type { TaskPaths } from "./task-paths.ts";

export class SourceSpoutTask extends SpoutTask {
  override readonly rounds: SourceRounds;
  readonly #paths: TaskPaths;
  #messageId: unknown;
  /** What `nextTuple` has done in this round. */
  #wasCalled = false;
  #ranDry = false;

  constructor(paths: TaskPaths, ...base: ConstructorParameters<typeof SpoutTask>) {
    super(...base);
    const { context } = this;
    const rounds = paths.createRounds(this.outputs as OriginOutputs, () => this.#messageId);
    this.#paths = paths;
    this.rounds = must(rounds, "a spout that feeds a window");
    this.rounds.isPaused = () => context.savepoints.isPaused;
    this.rounds.takeBacklog = () => this.#takeBacklog();
    context.sourceFlow = this.rounds;
  }

  override nextTuple(): boolean {
    const goesOn = super.nextTuple();
    this.#wasCalled = true;
    if (!goesOn || this.awaiting) this.#ranDry = true;
    return goesOn;
  }

  override receive(tuple: TaskTuple): void {
    const message = this.#paths.readMessage(tuple);
    if (message === undefined) super.receive(tuple);
    else this.rounds.receive(message, tuple.sourceTask);
  }

  protected override begin(streamId: string | null, values: readonly unknown[], messageId: unknown): OutStream {
    this.#messageId = messageId;
    return super.begin(streamId, values, messageId);
  }

  /** A spout without partitions of its own has a backlog unless it has had nothing to emit, or waits for something. */
  #takeBacklog(): boolean {
    const hasLooked = this.awaiting || (this.rounds.partitions === null ? this.#ranDry : this.#wasCalled);
    this.#wasCalled = false;
    this.#ranDry = false;
    return !hasLooked;
  }
}
