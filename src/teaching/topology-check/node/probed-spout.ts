/** Wraps a user's spout to record its calls, stop it at the limit, and alter its tuples' values, order or timing. */

import { isDeepStrictEqual } from "node:util";
import { pacedByCallerKey } from "../../../connectors/index.ts";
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
import { limits } from "../limits.ts";
import { type MessageRef, referenceSeed, type Scenario } from "../runner.ts";
import { CallSites } from "./call-sites.ts";
import { SpoutMessages } from "./spout-messages.ts";
import type { SpoutState, TaskProbe } from "./task-probe.ts";
import type { Timing } from "./timing.ts";

interface Emit {
  readonly directTask: number | null;
  readonly stream: string;
  readonly values: readonly unknown[];
  readonly messageId: unknown;
}

interface Message extends Emit {
  readonly index: number;
}

/**
 * How often the user's `nextTuple` is called in a row until it emits. A spout may skip input lines, and would otherwise
 * be treated as idle and polled rarely.
 */
const triesMax = 20;
/** The maximum number of new tuples to discard from a spout at its limit while waiting for a replay. */
const droppedMax = 1000;

/** The message id of a duplicate from the scenario's `replays`. */
class CopyId {
  readonly original: unknown;

  constructor(original: unknown) {
    this.original = original;
  }
}

export class ProbedSpout extends BaseRichSpout {
  readonly #spout: IRichSpout;
  readonly #probe: TaskProbe;
  readonly #scenario: Scenario;
  readonly #runtime: Runtime;
  readonly #timing: Timing;
  readonly #random: SeededRandom;
  readonly #replaySites = new CallSites();
  readonly #messages = new SpoutMessages();
  /** The first emit of each message, by its index. */
  readonly #firstEmits = new Map<number, Message>();
  /** The messages collected so far for a reversed input. */
  readonly #held: Message[] = [];
  /** The messages that are sent next, one for each `nextTuple`. */
  #waiting: Message[] = [];
  /** Pending calls of the user's `ack` and `fail` that the check makes instead of an acker. */
  readonly #responses: (() => void)[] = [];
  #collector!: SpoutOutputCollector;
  #context!: TopologyContext;
  #state: SpoutState = "active";
  #emitted = 0;
  #dropped = 0;
  #pausesOver = 0;
  #forcedFailures = 0;
  #isExhausted = false;
  #heldMs = 0;
  #failedMs = 0;
  #sleepsUntilMs = 0;

  constructor(spout: IRichSpout, probe: TaskProbe, options: { scenario: Scenario; runtime: Runtime; timing: Timing }) {
    super();
    this.#spout = spout;
    this.#probe = probe;
    this.#scenario = options.scenario;
    this.#runtime = options.runtime;
    this.#timing = options.timing;
    this.#random = new SeededRandom(options.scenario.seed, "pauses");
  }

  async open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): Promise<void> {
    this.#collector = collector;
    this.#context = context;
    const emit = (directTask: number | null, args: readonly unknown[]): readonly number[] => {
      const [stream, values, messageId] = typeof args[0] === "string" ? args : ["default", ...args];
      return this.#admit({ directTask, stream: stream as string, values: values as unknown[], messageId });
    };
    // Keep the number of in-flight tuples independent of the clock, so that runs are comparable.
    await this.#spout.open({ ...conf, [pacedByCallerKey]: true }, context, {
      emit: (...args: unknown[]) => emit(null, args),
      emitDirect: (task: number, ...args: unknown[]) => void emit(task, args),
      reportError: (error) => collector.reportError(error),
      exhausted: () => {
        this.#isExhausted = true;
      },
    });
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
    if (this.#probe.listener.isDying) return;
    for (const respond of this.#responses.splice(0)) respond();
    const promise = this.#nowMs() < this.#sleepsUntilMs ? undefined : this.#sendNext();
    const state = this.#getState();
    if (state !== this.#state) this.#probe.listener.onSignal({ kind: "spout", task: this.#context.thisTaskId, state });
    this.#state = state;
    return promise;
  }

  override ack(messageId: unknown): void {
    if (this.#recordResponse("spout-ack", messageId)) this.#spout.ack(messageId);
  }

  override fail(messageId: unknown): void {
    if (this.#recordResponse("spout-fail", messageId)) this.#fail(messageId);
  }

  /** Ends the current pause of the scenario. */
  resume(): void {
    this.#pausesOver++;
    this.#state = "active";
  }

  /** Emits the duplicates in the scenario's `replays`. */
  replay(): void {
    for (const { index } of this.#scenario.replays.filter((each) => this.#isOwn(each))) {
      const first = this.#firstEmits.get(index);
      if (first === undefined) continue;
      this.#waiting.push({
        ...first,
        messageId: first.messageId === undefined ? undefined : new CopyId(first.messageId),
      });
    }
  }

  #sendNext(): MaybeAsync {
    const hasEnded =
      this.#isExhausted || this.#dropped > 0 || this.#nowMs() - this.#heldMs > this.#timing.silenceMs / 2;
    if (this.#held.length > 0 && hasEnded) this.#waiting = [...this.#waiting, ...this.#held.splice(0).reverse()];
    const [next] = this.#waiting;
    if (next !== undefined && !this.#isPaused(next)) return void this.#send(this.#waiting.shift() as Message);
    const { awaitsReplay } = this.#messages;
    if ((next !== undefined && !awaitsReplay) || this.#dropped > (awaitsReplay ? droppedMax : 0)) return;
    const before = this.#emitted;
    for (let tries = 0; tries < triesMax && this.#emitted === before; tries++) {
      this.#isExhausted = false;
      const promise = this.#spout.nextTuple();
      if (promise !== undefined || this.#isExhausted || this.#waiting.length > 0) return promise;
    }
  }

  #getState(): SpoutState {
    const [next] = this.#waiting;
    if (next !== undefined && this.#isPaused(next)) return "paused";
    if (next !== undefined || this.#held.length > 0 || this.#nowMs() < this.#sleepsUntilMs) return "holding";
    return this.#isExhausted || this.#dropped > 0 ? "ended" : "active";
  }

  #isPaused({ index }: Message): boolean {
    return index >= (this.#scenario.pauses[this.#pausesOver] ?? Number.POSITIVE_INFINITY);
  }

  #isOwn({ component, taskIndex }: MessageRef): boolean {
    return component === this.#context.thisComponentId && taskIndex === this.#context.thisTaskIndex;
  }

  /** Records an ack or fail. Returns false if it must not be forwarded to the user's spout. */
  #recordResponse(kind: "spout-ack" | "spout-fail", messageId: unknown): boolean {
    return this.#probe.record({ kind, messageId: this.#formatId(messageId) }) && !(messageId instanceof CopyId);
  }

  #fail(messageId: unknown): void {
    this.#messages.fail(messageId);
    this.#dropped = Math.min(this.#dropped, 1);
    this.#spout.fail(messageId);
  }

  #admit(emit: Emit): readonly number[] {
    if (isInternalId(emit.stream)) return this.#forward(emit);
    const { tuplesMax, omissions, input } = this.#scenario;
    const replayed = this.#messages.takeReplay(emit.values, emit.messageId, this.#dropped > 1);
    if (replayed !== null)
      return this.#send(this.#toMessage(emit, replayed), this.#replaySites.find(typeof emit.messageId));
    if (this.#messages.size >= tuplesMax) {
      if (this.#dropped++ === 0)
        this.#probe.listener.onSignal({ kind: "limit", component: this.#context.thisComponentId });
      return [];
    }
    const message = this.#toMessage(emit, this.#messages.add(emit.values, emit.messageId));
    this.#firstEmits.set(message.index, message);
    if (omissions.some((each) => each.index === message.index && this.#isOwn(each))) {
      if (emit.messageId !== undefined) this.#responses.push(() => this.#spout.ack(emit.messageId));
    } else if (input === "reversed") {
      this.#held.push(message);
      this.#heldMs = this.#nowMs();
    } else if (this.#waiting.length > 0 || this.#isPaused(message) || this.#nowMs() < this.#sleepsUntilMs)
      this.#waiting.push(message);
    else return this.#send(message);
    return [];
  }

  /** Copies the values, because the spout may mutate its array before the message is sent. */
  #toMessage(emit: Emit, index: number): Message {
    const recorded = this.#scenario.recordedInput[this.#context.thisComponentId]?.[index];
    if (recorded === undefined)
      return { ...emit, values: Array.isArray(emit.values) ? [...emit.values] : emit.values, index };
    const [stream, values] = JSON.parse(recorded) as [string, unknown[]];
    for (const column of this.#messages.listChangedColumns(emit.values, index)) values[column] = emit.values[column];
    return { ...emit, stream, values, index };
  }

  #send(message: Message, site?: string): readonly number[] {
    const { stream } = message;
    const messageId = message.messageId === undefined ? null : this.#formatId(message.messageId);
    const values = Array.isArray(message.values) ? message.values.map(toResultValue) : [];
    const encoded = this.#scenario.seed === referenceSeed ? encode(message) : {};
    if (!this.#probe.record({ kind: "emit", stream, values, messageId, anchors: [], site, ...encoded })) return [];
    if (Number.isInteger(Math.log2(++this.#emitted))) this.#sleep();
    if (messageId === null || !this.#isFailing(message.index)) return this.#forward(message);
    this.#responses.push(() => {
      this.#failedMs = this.#nowMs();
      if (this.#probe.record({ kind: "spout-fail", messageId, isForced: true })) this.#fail(message.messageId);
    });
    return [];
  }

  /**
   * Decides whether to fail a message again. It stops once the spout's replays become slow, so that exponential backoff
   * is not mistaken for giving up.
   */
  #isFailing(index: number): boolean {
    const fault = this.#probe.faults.find((each) => each.kind === "failures" && each.message === index);
    if (fault === undefined || this.#forcedFailures >= limits.forcedFailures) return false;
    if (this.#forcedFailures === 0) this.#probe.listener.onFault(fault);
    else if (this.#nowMs() - this.#failedMs > this.#timing.silenceMs / 4) return false;
    this.#forcedFailures++;
    return true;
  }

  #forward({ directTask, stream, values, messageId }: Emit): readonly number[] {
    if (directTask === null) return this.#collector.emit(stream, values, messageId);
    this.#collector.emitDirect(directTask, stream, values, messageId);
    return [];
  }

  /** Inserts pauses, so that a fault can occur after the topology has finished some tuples and saved its state. */
  #sleep(): void {
    const { input } = this.#scenario;
    if (input === "slow") this.#sleepsUntilMs = this.#nowMs() + this.#timing.slowPauseMs;
    else if (input === "irregular" && this.#random.chance(0.5))
      this.#sleepsUntilMs = this.#nowMs() + this.#random.between(0, this.#timing.irregularPauseMs);
  }

  #formatId(messageId: unknown): string {
    return this.#messages.formatId(messageId instanceof CopyId ? messageId.original : messageId);
  }

  #nowMs(): number {
    return this.#runtime.clock.monotonicMs();
  }
}

/** Encodes an emit as JSON for later runs. Omits `encoded` if the values do not survive a JSON round trip. */
function encode({ stream, values }: Emit): { encoded?: string } {
  const encoded = JSON.stringify([stream, toResultValue(values)]);
  return isDeepStrictEqual(JSON.parse(encoded), [stream, values]) ? { encoded } : {};
}
