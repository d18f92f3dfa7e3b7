/**
 * Lets requests take turns. Tuples wait in queues by their first value, and one tuple of each queue is
 * executed in turn. So a request with many tuples does not delay others.
 * Source: KeyedFairBolt of Storm 2.8; a turn of the event loop replaces its thread.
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

/** The most tuples that wait here; more wait in the executor's own queue. */
const queuedMax = 1000;
/** The most tuples that are executed before I/O is served. */
const turnTuplesMax = 100;

/**
 * Lets requests take turns, so that a request with many tuples does not delay others.
 * Tuples of one request have the same first value.
 *
 * @example
 * const split = new ShellBolt("python3", "split.py");
 * new LinearDRPCTopologyBuilder("words").addBolt(() => new KeyedFairBolt(split));
 */
export class KeyedFairBolt extends WrappingBolt implements FinishedCallback {
  private context!: SystemContext;
  /** The queues by key, in the order of their turns. */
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
      // An error belongs to the component, so it is not caught here.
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

  /** Takes the oldest tuple of the next key. A key with more tuples goes to the end of the line. */
  private take(): Tuple {
    const [[key, queue]] = this.queues as unknown as Iterable<[MapKey, Tuple[]]> as [[MapKey, Tuple[]]];
    const tuple = queue.shift() as Tuple;
    this.queues.delete(key);
    if (queue.length > 0) this.queues.set(key, queue);
    this.queued--;
    return tuple;
  }
}
