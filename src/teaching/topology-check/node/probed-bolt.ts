/** Wraps a user's bolt to record its calls and state, and to drop or delay tuples for a fault. */

import type { MaybeAsync } from "../../../platform/base/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import { openTaskScope, type TaskContext, type TaskTuple } from "../../../storm/executor/index.ts";
import { type ResultValue, toResultValue } from "../../../storm/results/values.ts";
import {
  type Anchors,
  BaseRichBolt,
  type BoltComponent,
  type Conf,
  type IBasicBolt,
  isFailedException,
  isWindowed,
  type OutputCollector,
  type TopologyContext,
  type Tuple,
} from "../../../storm/topology/index.ts";
import { BatchBolt } from "../../../trident/components.ts";
import { isInternalId } from "../graph.ts";
import { type BatchRef, referenceSeed, type Scenario } from "../runner.ts";
import { ChangedValues } from "./changed-values.ts";
import { readNumberMaps } from "./number-maps.ts";
import type { TaskProbe } from "./task-probe.ts";

/** Storm's stream of checkpoint markers, with the fields `txid` and `action`. */
const checkpointStreamId = "$checkpoint";

export class ProbedBolt extends BaseRichBolt {
  readonly #bolt: BoltComponent;
  readonly #probe: TaskProbe;
  readonly #runtime: Runtime;
  /** True in the reference run, which is the only one that needs intermediate snapshots. */
  readonly #showsProgress: boolean;
  readonly #inputs = new Map<Tuple, number>();
  #context: TaskContext | null = null;
  #changedValues: ChangedValues | null = null;
  #real!: OutputCollector;
  #timeoutMs = 0;
  /** Resolves when the delayed tuples have timed out. */
  #delay: Promise<void> | null = null;

  constructor(bolt: BoltComponent, probe: TaskProbe, { runtime, scenario }: { runtime: Runtime; scenario: Scenario }) {
    super();
    this.#showsProgress = scenario.seed === referenceSeed;
    this.#bolt = bolt;
    this.#probe = probe;
    this.#runtime = runtime;
  }

  async prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): Promise<void> {
    this.#real = collector;
    this.#timeoutMs = (conf["topology.message.timeout.secs"] as number) * 1000;
    // The check may shorten the message timeout. Hide that from a windowed bolt, which would refuse to start.
    const isUnbounded = isWindowed(conf) && !this.#showsProgress;
    await this.#bolt.prepare(
      isUnbounded ? { ...conf, "topology.enable.message.timeouts": false } : conf,
      context,
      this.#collector,
    );
    this.#context = context as TaskContext;
    if (this.#showsProgress) this.#changedValues = ChangedValues.watch(this.#bolt);
    this.#probe.record({ kind: "start" });
  }

  override cleanup(): MaybeAsync {
    return this.#bolt.cleanup();
  }

  execute(tuple: Tuple): MaybeAsync {
    if (this.#probe.listener.isDying) return;
    const stream = tuple.getSourceStreamId();
    if (stream === checkpointStreamId && tuple.getValue(1) === "COMMIT")
      this.#probe.listener.onSignal({ kind: "commit", txid: tuple.getNumber(0) });
    if (isInternalId(stream)) return this.#call(tuple);
    const arrival = { source: tuple.getSourceTask(), stream, ...this.#describe(tuple.getValues()) };
    const fault = this.#probe.receive();
    if (fault !== null) this.#probe.record({ kind: fault, ...arrival });
    if (fault === "loss") return;
    // Wait for more than two message timeouts, because Storm may take that long to fail a tuple.
    if (fault === "timeout") this.#delay = this.#wait(2.1 * this.#timeoutMs);
    return this.#delay === null ? this.#execute(tuple, arrival) : this.#delay.then(() => this.#execute(tuple, arrival));
  }

  /**
   * Records the final snapshot, and the output of `cleanup` up to its first await. Resolves when `cleanup` finishes.
   */
  async finish(): Promise<void> {
    if (this.#context === null) return;
    this.#takeSnapshot();
    const scope = { componentId: this.#context.thisComponentId, taskIds: [this.#context.thisTaskId] };
    // Like a real worker, do not propagate errors from `cleanup`.
    await openTaskScope(scope)
      .runInAsyncScope(async () => this.#bolt.cleanup())
      .catch(() => {});
  }

  /** The first two values of a Trident tuple are its batch's txid and attempt. */
  #describe(all: readonly unknown[]): { values: ResultValue[]; batch?: BatchRef } {
    if (!(this.#bolt instanceof BatchBolt)) return { values: all.map(toResultValue) };
    return { values: all.slice(2).map(toResultValue), batch: { txid: Number(all[0]), attempt: Number(all[1]) } };
  }

  #takeSnapshot(): void {
    if (this.#context === null) return;
    const published = toResultValue(this.#context.results()) as Record<string, ResultValue>;
    const changedKey = this.#changedValues?.findKey();
    const fields = readNumberMaps(this.#bolt);
    this.#probe.record({ kind: "snapshot", published, fields, ...(changedKey === undefined ? {} : { changedKey }) });
  }

  async #wait(delayMs: number): Promise<void> {
    await pause(this.#runtime.timers, delayMs);
    this.#delay = null;
  }

  #execute(tuple: Tuple, arrival: { source: number; stream: string; values: ResultValue[] }): MaybeAsync {
    const input = this.#inputs.size;
    // A snapshot copies the whole state, so take one only when the count of tuples is 0 or a power of two.
    if (this.#showsProgress && (input & (input - 1)) === 0) this.#takeSnapshot();
    if (!this.#probe.record({ kind: "execute", input, ...arrival, isTracked: (tuple as TaskTuple).root !== null }))
      return;
    this.#inputs.set(tuple, input);
    const onReturn = (): void => {
      this.#changedValues?.update();
      this.#probe.record({ kind: "return", input });
    };
    const promise = this.#call(tuple);
    return promise instanceof Promise ? promise.then(onReturn) : onReturn();
  }

  /** Calls the bolt. Ignores errors while the worker is being killed, because it must still send its pending acks. */
  #call(tuple: Tuple): MaybeAsync {
    const rethrow = (thrown: unknown): void => {
      if (!this.#probe.listener.isDying) throw thrown;
    };
    try {
      const promise =
        this.#bolt.componentKind === "rich-bolt" ? this.#bolt.execute(tuple) : this.#callBasic(this.#bolt, tuple);
      return promise instanceof Promise ? promise.catch(rethrow) : undefined;
    } catch (thrown) {
      return rethrow(thrown);
    }
  }

  /** Acks for a basic bolt here instead of in the executor, so that a kill can fall between the work and the ack. */
  #callBasic(bolt: IBasicBolt, tuple: Tuple): MaybeAsync {
    const collector = this.#collector;
    const onError = (thrown: unknown): void => {
      if (!isFailedException(thrown)) throw thrown;
      collector.fail(tuple);
    };
    try {
      const promise = bolt.execute(tuple, {
        emit: (...args: unknown[]) => this.#emit(null, args, tuple),
        emitDirect: (task: number, ...args: unknown[]) => void this.#emit(task, args, tuple),
        resetTimeout: () => collector.resetTimeout(tuple),
        reportError: collector.reportError,
      });
      return promise instanceof Promise ? promise.then(() => collector.ack(tuple), onError) : collector.ack(tuple);
    } catch (thrown) {
      return onError(thrown);
    }
  }

  readonly #collector: OutputCollector = {
    emit: (...args: unknown[]) => this.#emit(null, args),
    emitDirect: (task: number, ...args: unknown[]) => void this.#emit(task, args),
    ack: (tuple) => this.#settle("ack", tuple),
    fail: (tuple) => this.#settle("fail", tuple),
    resetTimeout: (tuple) => this.#real.resetTimeout(tuple),
    reportError: (error) => this.#real.reportError(error),
  };

  #settle(kind: "ack" | "fail", tuple: Tuple): void {
    const input = this.#inputs.get(tuple);
    if (input === undefined ? !this.#probe.listener.isDying : this.#probe.record({ kind, input }))
      this.#real[kind](tuple);
  }

  /** `args` are the arguments of `emit`. A basic bolt passes no anchors, and is anchored to `input`. */
  #emit(directTask: number | null, args: readonly unknown[], input?: Tuple): readonly number[] {
    const first = typeof args[0] === "string" ? 1 : 0;
    const stream = first === 1 ? (args[0] as string) : "default";
    const hasAnchors = args[first + 1] !== undefined;
    const anchors = hasAnchors ? (args[first] as Anchors) : (input ?? []);
    const values = args[hasAnchors ? first + 1 : first] as unknown[];
    if (this.#probe.listener.isDying) return [];
    if (!isInternalId(stream) && Array.isArray(values)) {
      const inputs = (Array.isArray(anchors) ? anchors : [anchors])
        .map((tuple) => this.#inputs.get(tuple))
        .filter((each) => each !== undefined);
      if (
        !this.#probe.record({
          kind: "emit",
          stream,
          ...this.#describe(values),
          messageId: null,
          anchors: inputs,
        })
      )
        return [];
    }
    if (directTask === null) return this.#real.emit(stream, anchors, values);
    this.#real.emitDirect(directTask, stream, anchors, values);
    return [];
  }
}
