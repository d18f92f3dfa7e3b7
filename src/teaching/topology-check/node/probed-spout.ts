/** Wraps a user's spout: records what it does, ends it at the limit, and changes the order or the pace of its tuples. */
import { inspect } from "node:util";
import type { MaybeAsync } from "../../../platform/base/index.ts";
import { type Runtime, SeededRandom } from "../../../runtime/index.ts";
import { toResultValue } from "../../../storm/results/values.ts";
import {
  BaseRichSpout,
  type Conf,
  type IRichSpout,
  type SpoutOutputCollector,
  type TopologyContext,
} from "../../../storm/topology/index.ts";
import { isInternalId } from "../graph.ts";
import type { Scenario } from "../runner.ts";
import type { TaskProbe } from "./task-probe.ts";
import type { Timing } from "./timing.ts";

interface Emit {
  readonly directTask: number | null;
  readonly stream: string;
  readonly values: readonly unknown[];
  readonly messageId: unknown;
}

/** A spout may skip lines, and an idle one is asked seldom in virtual time. So each `nextTuple` is tried this often. */
const triesMax = 20;
/** After a failure, a spout at its limit may try this many new tuples before it replays. */
const droppedMax = 1000;
/** Values that a spout has emitted more often than this are no sign of a replay. */
const repeatsMax = 4;

export class ProbedSpout extends BaseRichSpout {
  readonly #spout: IRichSpout;
  readonly #probe: TaskProbe;
  readonly #scenario: Scenario;
  readonly #runtime: Runtime;
  readonly #timing: Timing;
  readonly #random: SeededRandom;
  #collector!: SpoutOutputCollector;
  #component = "";
  /** The ids of the messages as text. Objects without a text of their own are numbered. */
  readonly #ids = new Map<unknown, string>();
  readonly #valuesById = new Map<string, readonly unknown[]>();
  /** The values, as JSON, of each failed message that was not emitted again. */
  readonly #failed = new Map<string, string>();
  readonly #held: Emit[] | null;
  #attempts = 0;
  #emitted = 0;
  #dropped = 0;
  #isExhausted = false;
  #heldMs = 0;
  #pausedUntilMs = 0;

  constructor(spout: IRichSpout, probe: TaskProbe, options: { scenario: Scenario; runtime: Runtime; timing: Timing }) {
    super();
    this.#spout = spout;
    this.#probe = probe;
    this.#scenario = options.scenario;
    this.#runtime = options.runtime;
    this.#timing = options.timing;
    this.#random = new SeededRandom(options.scenario.seed, "pauses");
    this.#held = options.scenario.input === "reversed" ? [] : null;
  }

  async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    this.#collector = collector;
    this.#component = context.thisComponentId;
    const emit = (directTask: number | null, args: readonly unknown[]): readonly number[] => {
      const [stream, values, messageId] = typeof args[0] === "string" ? args : ["default", ...args];
      return this.#admit({ directTask, stream: stream as string, values: values as unknown[], messageId });
    };
    await this.#spout.open(conf, context, {
      emit: (...args: unknown[]) => emit(null, args),
      emitDirect: (task: number, ...args: unknown[]) => void emit(task, args),
      reportError: (error) => collector.reportError(error),
      exhausted: () => {
        this.#isExhausted = true;
      },
    });
    this.#heldMs = this.#runtime.clock.monotonicMs();
    this.#probe.record({ kind: "start" });
  }

  override activate(): void {
    this.#spout.activate();
  }

  override deactivate(): void {
    this.#spout.deactivate();
  }

  override close(): MaybeAsync {
    return this.#spout.close();
  }

  nextTuple(): MaybeAsync {
    const nowMs = this.#runtime.clock.monotonicMs();
    if (this.#probe.listener.isDying || nowMs < this.#pausedUntilMs) return;
    if (this.#held !== null && nowMs - this.#heldMs > this.#timing.silenceMs / 2)
      for (const emit of this.#held.splice(0).reverse()) this.#send(emit);
    if (this.#dropped > (this.#failed.size === 0 ? 0 : droppedMax)) return;
    const before = this.#emitted;
    for (let tries = 0; tries < triesMax && this.#emitted === before; tries++) {
      this.#isExhausted = false;
      const promise = this.#spout.nextTuple();
      if (promise !== undefined || this.#isExhausted) return promise;
    }
  }

  override ack(messageId: unknown): void {
    if (this.#probe.record({ kind: "spout-ack", messageId: this.#formatId(messageId) })) this.#spout.ack(messageId);
  }

  override fail(messageId: unknown): void {
    const id = this.#formatId(messageId);
    if (!this.#probe.record({ kind: "spout-fail", messageId: id })) return;
    this.#failed.set(id, JSON.stringify(toResultValue(this.#valuesById.get(id))));
    this.#dropped = Math.min(this.#dropped, 1);
    this.#spout.fail(messageId);
  }

  #admit(emit: Emit): readonly number[] {
    if (isInternalId(emit.stream)) return this.#forward(emit);
    const isReplay = this.#takeReplay(emit);
    if (!isReplay && ++this.#attempts > this.#scenario.tuplesMax) {
      if (this.#dropped++ === 0) this.#probe.listener.onLimit(this.#component);
      return [];
    }
    if (this.#held === null || isReplay) return this.#send(emit);
    this.#held.push(emit);
    this.#heldMs = this.#runtime.clock.monotonicMs();
    this.#probe.listener.onHeld();
    return [];
  }

  #takeReplay({ values, messageId }: Emit): boolean {
    if (this.#failed.size === 0) return false;
    if (this.#failed.delete(this.#formatId(messageId))) return true;
    const text = JSON.stringify(toResultValue(values));
    const id = [...this.#failed.keys()].find((each) => this.#failed.get(each) === text);
    // A spout that repeats a few tuples comes to the failed one again without replaying it.
    if (this.#dropped > 1 && id !== undefined && this.#repeats(text)) return false;
    return id !== undefined && this.#failed.delete(id);
  }

  #repeats(text: string): boolean {
    return [...this.#valuesById.values()].filter((values) => JSON.stringify(values) === text).length > repeatsMax;
  }

  #send(emit: Emit): readonly number[] {
    const messageId = emit.messageId === undefined ? null : this.#formatId(emit.messageId);
    const values = Array.isArray(emit.values) ? emit.values.map(toResultValue) : [];
    if (!this.#probe.record({ kind: "emit", stream: emit.stream, values, messageId, anchors: [] })) return [];
    if (messageId !== null) this.#valuesById.set(messageId, values);
    if (Number.isInteger(Math.log2(++this.#emitted))) this.#pause();
    return this.#forward(emit);
  }

  #forward({ directTask, stream, values, messageId }: Emit): readonly number[] {
    if (directTask === null) return this.#collector.emit(stream, values, messageId);
    this.#collector.emitDirect(directTask, stream, values, messageId);
    return [];
  }

  /** With short pauses, a fault meets a topology that has finished some tuples, and has saved its state. */
  #pause(): void {
    const { input, faults } = this.#scenario;
    const { slowPauseMs, faultPauseMs } = this.#timing;
    const isPaused = faults.length > 0 && this.#random.chance(0.5);
    const pauseMs = input === "slow" ? slowPauseMs : isPaused ? this.#random.between(0, faultPauseMs) : 0;
    this.#pausedUntilMs = this.#runtime.clock.monotonicMs() + pauseMs;
  }

  #formatId(messageId: unknown): string {
    if (typeof messageId !== "object" || messageId === null) return String(messageId);
    const isData = Array.isArray(messageId) || Object.getPrototypeOf(messageId) === Object.prototype;
    const own = isData
      ? inspect(messageId, { depth: 1, breakLength: Number.POSITIVE_INFINITY })
      : (messageId as { toJSON?: () => unknown }).toJSON?.();
    const id = this.#ids.get(messageId) ?? (typeof own === "string" ? own : `#${this.#ids.size + 1}`);
    this.#ids.set(messageId, id);
    return id;
  }
}
