/** Wraps a user's bolt: records what it does and holds, and loses or delays a tuple when a fault says so. */
import type { MaybeAsync } from "../../../platform/base/index.ts";
import { pause, type Runtime } from "../../../runtime/index.ts";
import type { TaskContext, TaskTuple } from "../../../storm/executor/index.ts";
import { type ResultValue, toNumberEntries, toResultValue } from "../../../storm/results/values.ts";
import {
  type Anchors,
  BaseRichBolt,
  type BoltComponent,
  type Conf,
  type IBasicBolt,
  isFailedException,
  type OutputCollector,
  type TopologyContext,
  type Tuple,
} from "../../../storm/topology/index.ts";
import { isInternalId } from "../graph.ts";
import type { TaskProbe } from "./task-probe.ts";

export class ProbedBolt extends BaseRichBolt {
  readonly #bolt: BoltComponent;
  readonly #probe: TaskProbe;
  readonly #runtime: Runtime;
  readonly #inputs = new Map<Tuple, number>();
  #context: TaskContext | null = null;
  #real!: OutputCollector;
  #timeoutMs = 0;
  /** Resolves when the delayed tuples have timed out. */
  #delay: Promise<void> | null = null;

  constructor(bolt: BoltComponent, probe: TaskProbe, runtime: Runtime) {
    super();
    this.#bolt = bolt;
    this.#probe = probe;
    this.#runtime = runtime;
  }

  async prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): Promise<void> {
    this.#real = collector;
    this.#timeoutMs = (conf["topology.message.timeout.secs"] as number) * 1000;
    await this.#bolt.prepare(conf, context, this.#collector);
    this.#context = context as TaskContext;
    this.#probe.record({ kind: "start" });
  }

  override cleanup(): MaybeAsync {
    return this.#bolt.cleanup();
  }

  execute(tuple: Tuple): MaybeAsync {
    if (this.#probe.listener.isDying) return;
    const stream = tuple.getSourceStreamId();
    if (isInternalId(stream)) return this.#call(tuple);
    const arrival = { source: tuple.getSourceTask(), stream, values: tuple.getValues().map(toResultValue) };
    const fault = this.#probe.receive();
    if (fault !== null) this.#probe.record({ kind: fault, ...arrival });
    if (fault === "loss") return;
    // A tuple fails after one to two timeouts.
    if (fault === "timeout") this.#delay = this.#wait(2.1 * this.#timeoutMs);
    return this.#delay === null ? this.#execute(tuple, arrival) : this.#delay.then(() => this.#execute(tuple, arrival));
  }

  /** Records what the bolt publishes and holds. */
  takeSnapshot(): void {
    if (this.#context === null) return;
    const published = toResultValue(this.#context.results()) as Record<string, ResultValue>;
    this.#probe.record({ kind: "snapshot", published, fields: readNumberMaps(this.#bolt) });
  }

  async #wait(delayMs: number): Promise<void> {
    await pause(this.#runtime.timers, delayMs);
    this.#delay = null;
  }

  #execute(tuple: Tuple, arrival: { source: number; stream: string; values: ResultValue[] }): MaybeAsync {
    const input = this.#inputs.size;
    if ((input & (input - 1)) === 0) this.takeSnapshot();
    if (!this.#probe.record({ kind: "execute", input, ...arrival, isTracked: (tuple as TaskTuple).root !== null }))
      return;
    this.#inputs.set(tuple, input);
    const onReturn = (): void => void this.#probe.record({ kind: "return", input });
    const promise = this.#call(tuple);
    return promise instanceof Promise ? promise.then(onReturn) : onReturn();
  }

  #call(tuple: Tuple): MaybeAsync {
    return this.#bolt.componentKind === "rich-bolt" ? this.#bolt.execute(tuple) : this.#callBasic(this.#bolt, tuple);
  }

  /** The executor would ack for a basic bolt. That is done here, so that a worker can die between the work and the ack. */
  #callBasic(bolt: IBasicBolt, tuple: Tuple): MaybeAsync {
    const collector = this.#collector;
    const anchor = (args: unknown[]): unknown[] => [...args.slice(0, -1), tuple, args.at(-1)];
    const onError = (thrown: unknown): void => {
      if (!isFailedException(thrown)) throw thrown;
      collector.fail(tuple);
    };
    try {
      const promise = bolt.execute(tuple, {
        emit: (...args: unknown[]) => this.#emit(null, anchor(args)),
        emitDirect: (task: number, ...args: unknown[]) => void this.#emit(task, anchor(args)),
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

  #emit(directTask: number | null, args: readonly unknown[]): readonly number[] {
    const [stream, ...rest] =
      typeof args[0] === "string" ? (args as [string, ...unknown[]]) : (["default", ...args] as const);
    const [anchors, values] = (rest[1] === undefined ? [[], rest[0]] : rest) as [Anchors, unknown[]];
    if (this.#probe.listener.isDying) return [];
    if (!isInternalId(stream) && Array.isArray(values)) {
      const inputs = [anchors].flat().flatMap((tuple) => this.#inputs.get(tuple) ?? []);
      const event = {
        kind: "emit",
        stream,
        values: values.map(toResultValue),
        messageId: null,
        anchors: inputs,
      } as const;
      if (!this.#probe.record(event)) return [];
    }
    if (directTask === null) return this.#real.emit(stream, anchors, values);
    this.#real.emitDirect(directTask, stream, anchors, values);
    return [];
  }
}

/** Returns the fields that are maps of numbers. A bolt of a topology with checkpoints is the field `bolt` of a wrapper. */
function readNumberMaps(bolt: object): Record<string, Record<string, number>> {
  const maps = Object.entries(bolt).flatMap(([name, value]: [string, unknown]) => {
    if (typeof value !== "object" || value === null) return [];
    if (name === "bolt") return Object.entries(readNumberMaps(value));
    const items = value instanceof Map ? [...value.values()] : isPlainObject(value) ? Object.values(value) : [null];
    const entries = items.every((item) => typeof item === "number") ? toNumberEntries(toResultValue(value)) : null;
    return entries === null ? [] : [[name, Object.fromEntries(entries)] as const];
  });
  return Object.fromEntries(maps);
}

function isPlainObject(value: object): boolean {
  return [null, Object.prototype].includes(Object.getPrototypeOf(value));
}
