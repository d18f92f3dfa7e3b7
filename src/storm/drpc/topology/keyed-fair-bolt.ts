/**
 * Schedules requests fairly. Tuples are queued by their first value and the queues are served round-robin, so that a
 * large request does not delay others. Source: KeyedFairBolt of Storm 2.8, with the event loop instead of a thread.
 */
import {
  BasicBoltExecutor,
  type FinishedCallback,
  hasFinishedCallback,
  WrappingBolt,
} from "../../coordination/index.ts";
import {
  type Conf,
  type IBasicBolt,
  type IRichBolt,
  type MapKey,
  type OutputCollector,
  type SystemContext,
  type TopologyContext,
  type Tuple,
  toMapKey,
  toSystemContext,
} from "../../topology/index.ts";

/** The maximum number of tuples queued here. Any others wait in the executor's queue. */
const queuedMax = 1000;
/** The maximum number of tuples executed before yielding to I/O. */
const turnTuplesMax = 100;

/**
 * Executes the tuples of different requests round-robin, so that a request with many tuples does not delay others.
 * Tuples of one request have the same first value.
 *
 * @example
 * const split = new ShellBolt("python3", "split.py");
 * new LinearDRPCTopologyBuilder("words").addBolt(() => new KeyedFairBolt(split));
 */
export class KeyedFairBolt extends WrappingBolt implements FinishedCallback {
  private context!: SystemContext;
  /** The queues by key, in round-robin order. */
  private queues!: Map<MapKey, Tuple[]>;
  private queued = 0;
  private isTurning = false;
  private isOver = false;
  private onCapacity: (() => void) | null = null;

  /** `bolt` is the bolt that executes the tuples. */
  constructor(bolt: IRichBolt | IBasicBolt) {
    super(bolt.componentKind === "basic-bolt" ? new BasicBoltExecutor(bolt) : bolt);
  }

  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): void | Promise<void> {
    this.context = toSystemContext(context);
    this.queues = new Map();
    return this.bolt.prepare(conf, context, collector);
  }

  execute(tuple: Tuple): void | Promise<void> {
    const key = toMapKey(tuple.getValue(0));
    const queue = this.queues.get(key);
    if (queue === undefined) this.queues.set(key, [tuple]);
    else queue.push(tuple);
    this.queued++;
    this.scheduleTurn();
    if (this.queued < queuedMax) return undefined;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.onCapacity = resolve;
    return promise;
  }

  finishedId(id: unknown): void | Promise<void> {
    return hasFinishedCallback(this.bolt) ? this.bolt.finishedId(id) : undefined;
  }

  override cleanup(): void | Promise<void> {
    this.isOver = true;
    this.onCapacity?.();
    return this.bolt.cleanup();
  }

  private scheduleTurn(): void {
    if (this.isTurning || this.isOver || this.queued === 0) return;
    this.isTurning = true;
    this.context.runtime.timers.soon(() => {
      // Errors are deliberately not caught, so that they are reported as failures of the component.
      void this.runTurn().finally(() => {
        this.isTurning = false;
        this.scheduleTurn();
      });
    });
  }

  private async runTurn(): Promise<void> {
    for (let count = 0; count < turnTuplesMax && this.queued > 0 && !this.isOver; count++) {
      const executed = this.bolt.execute(this.take());
      if (executed !== undefined) await executed;
      if (this.queued < queuedMax) this.onCapacity?.();
    }
  }

  /** Takes the oldest tuple of the next key. A key with more tuples moves to the back. */
  private take(): Tuple {
    const [[key, queue]] = this.queues as unknown as Iterable<[MapKey, Tuple[]]> as [[MapKey, Tuple[]]];
    const tuple = queue.shift() as Tuple;
    this.queues.delete(key);
    if (queue.length > 0) this.queues.set(key, queue);
    this.queued--;
    return tuple;
  }
}
