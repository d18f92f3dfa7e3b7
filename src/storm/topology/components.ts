/** The spouts and bolts that a user writes. Source: Storm, Concepts, "Spouts" and "Bolts". */
import type { MaybeAsync } from "../../platform/base/index.ts";
import type { BasicOutputCollector, OutputCollector, SpoutOutputCollector } from "./collectors.ts";
import type { Conf } from "./config.ts";
import type { TopologyContext } from "./context.ts";
import type { ComponentSpec } from "./description.ts";
import type { OutputFieldsDeclarer } from "./streams.ts";
import type { Tuple } from "./tuple.ts";

/**
 * A spout whose markers pass through the whole topology, from each bolt to those that read from it.
 * In the description, this spout and its stream look like any other.
 */
export interface TopologyFrame {
  readonly spoutId: string;
  /**
   * The stream of the markers. The spout and every bolt declare it.
   * Each task of a bolt gets the markers of all tasks that it reads from.
   */
  readonly streamId: string;
  /** Throws if the topology cannot have this frame. */
  check(components: readonly ComponentSpec[]): void;
  makeSpout(): IRichSpout;
  /** Wraps a bolt so that it forwards markers. Not called for the components that require this frame. */
  wrap(bolt: BoltComponent): IRichBolt;
}

interface Component {
  /**
   * Declares the streams that the component emits, and their fields. Return the declarer, so that the compiler can
   * check groupings. If it returns nothing, they are checked only at run time.
   */
  declareOutputFields(declarer: OutputFieldsDeclarer): unknown;
  /** The conf of this component alone. It overrides the topology's conf. */
  getComponentConfiguration?(): Conf | null;
  /**
   * The extra spout and bolt wrappers that this component requires throughout the topology, such as for checkpoints.
   */
  readonly frame?: TopologyFrame;
  /** For a subprocess component: the program and its argument, as in Storm's ShellComponent. */
  readonly shellCommand?: readonly [string, string] | undefined;
}

/**
 * A spout. The calls come in the order `open` → `activate` → `nextTuple`, `ack`, `fail` … → `deactivate` → `close`.
 * They never overlap.
 */
export interface IRichSpout extends Component {
  /** Identifies the kind of component for the builder. The base classes set it. */
  readonly componentKind: "spout";
  /**
   * Prepares a task, once, before any other call, like Storm's `ISpout.open`. Keep `collector` for `nextTuple`,
   * and open files and connections here, not in the constructor. If it returns a promise, the task waits for it.
   */
  open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): MaybeAsync;
  /** Releases what `open` has opened, when the task stops. A killed worker never calls it. */
  close(): MaybeAsync;
  /** Called when the topology becomes active: at its start, and after a deactivation. Calls of `nextTuple` follow. */
  activate(): void;
  /** Called when the topology is deactivated. `nextTuple` is not called until the next `activate`. */
  deactivate(): void;
  /**
   * Emits some tuples or none. It must not block. It may return a promise: the next call then waits for it,
   * and so do this task's `ack` and `fail`.
   */
  nextTuple(): MaybeAsync;
  /**
   * Called when a tuple and all tuples anchored to it have been acked, like Storm's `ISpout.ack`.
   * The spout can forget the message now. Tuples that were emitted without a message id get neither `ack` nor `fail`.
   *
   * @param messageId The id that this task gave to `emit`.
   */
  ack(messageId: unknown): void;
  /**
   * Called when a bolt has failed a tuple of the message's tree, or when the tree was not complete within
   * `topology.message.timeout.secs` (default: 30 seconds). It is Storm's `ISpout.fail`.
   * Nothing is replayed automatically: emit the message again in `nextTuple`.
   *
   * @param messageId The id that this task gave to `emit`.
   */
  fail(messageId: unknown): void;
}

/** A bolt. The calls come in the order `prepare` → `execute` … → `cleanup`. A killed worker never calls `cleanup`. */
export interface IRichBolt extends Component {
  /** Identifies the kind of component for the builder. The base classes set it. */
  readonly componentKind: "rich-bolt";
  /**
   * Prepares a task, once, before its first tuple, like Storm's `IBolt.prepare`. Keep `collector` for `execute`,
   * and open files and connections here, not in the constructor. If it returns a promise, the task waits for it.
   */
  prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): MaybeAsync;
  /**
   * Takes one tuple, and acks or fails it now or later, like Storm's `IBolt.execute`. It may return a promise. Then the
   * next tuple waits for it, so tuples keep their order. `storm-lab.task.execute.max.in.flight` is 1 by default.
   * If you raise it, executions overlap, and their emits come in the order in which they are made.
   */
  execute(tuple: Tuple): MaybeAsync;
  /** Releases what `prepare` has opened, when the task stops. A killed worker never calls it. */
  cleanup(): MaybeAsync;
}

/**
 * A bolt whose emits are anchored and whose input is acked by the runtime. Throw `FailedException` to fail the input.
 */
export interface IBasicBolt extends Component {
  /** Identifies the kind of component for the builder. The base classes set it. */
  readonly componentKind: "basic-bolt";
  /**
   * Prepares a task, once, before its first tuple, like Storm's `IBasicBolt.prepare`.
   * Open files and connections here, not in the constructor. If it returns a promise, the task waits for it.
   */
  prepare(conf: Conf, context: TopologyContext): MaybeAsync;
  /**
   * Processes one tuple, like Storm's `IBasicBolt.execute`. Each emit is anchored to `tuple`, which is acked when this
   * returns, or when its promise resolves. Throw `FailedException` to fail the tuple. Any other error is fatal to the
   * worker.
   */
  execute(tuple: Tuple, collector: BasicOutputCollector): MaybeAsync;
  /** Releases what `prepare` has opened, when the task stops. A killed worker never calls it. */
  cleanup(): MaybeAsync;
}

/**
 * A bolt that runs inside a wrapper bolt, which provides it with windows or a state. `setBolt` adds the wrapper to the
 * topology.
 */
export interface HostedBolt extends Component {
  /** Identifies the kind of component for the builder. The base classes set it. */
  readonly componentKind: "hosted-bolt";
  /** Returns the wrapper bolt that runs this bolt. */
  executor(): IRichBolt;
}

/** The kinds of component that `setSpout` accepts. */
export type SpoutComponent = IRichSpout;
/** The kinds of component that `setBolt` accepts, other than windowed and stateful bolts. */
export type BoltComponent = IRichBolt | IBasicBolt;
export type AnyComponent = SpoutComponent | BoltComponent;

/**
 * A spout that needs only `open` and `nextTuple`. See `IRichSpout` for the order of the calls.
 *
 * @example
 * class Numbers extends BaseRichSpout {
 *   private collector!: SpoutOutputCollector;
 *   private next = 0;
 *   override declareOutputFields(declarer: OutputFieldsDeclarer) {
 *     return declarer.declare(["number"]);
 *   }
 *   open(_conf: Conf, _context: TopologyContext, collector: SpoutOutputCollector) {
 *     this.collector = collector;
 *   }
 *   nextTuple() {
 *     this.collector.emit([this.next], this.next++);
 *   }
 * }
 */
export abstract class BaseRichSpout implements IRichSpout {
  get componentKind(): "spout" {
    return "spout";
  }
  declareOutputFields(_declarer: OutputFieldsDeclarer): unknown {
    return undefined;
  }
  abstract open(conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): MaybeAsync;
  abstract nextTuple(): MaybeAsync;
  close(): MaybeAsync {}
  activate(): void {}
  deactivate(): void {}
  ack(_messageId: unknown): void {}
  fail(_messageId: unknown): void {}
}

/**
 * A bolt that anchors its emits and acks its input itself. See `IRichBolt` for the order of the calls.
 *
 * @example
 * class Double extends BaseRichBolt {
 *   private collector!: OutputCollector;
 *   override declareOutputFields(declarer: OutputFieldsDeclarer) {
 *     return declarer.declare(["doubled"]);
 *   }
 *   prepare(_conf: Conf, _context: TopologyContext, collector: OutputCollector) {
 *     this.collector = collector;
 *   }
 *   execute(tuple: Tuple) {
 *     this.collector.emit(tuple, [tuple.getNumberByField("number") * 2]);
 *     this.collector.ack(tuple);
 *   }
 * }
 */
export abstract class BaseRichBolt implements IRichBolt {
  get componentKind(): "rich-bolt" {
    return "rich-bolt";
  }
  declareOutputFields(_declarer: OutputFieldsDeclarer): unknown {
    return undefined;
  }
  abstract prepare(conf: Conf, context: TopologyContext, collector: OutputCollector): MaybeAsync;
  abstract execute(tuple: Tuple): MaybeAsync;
  cleanup(): MaybeAsync {}
}

/**
 * A bolt whose emits are anchored and whose input is acked for it. Throw `FailedException` to fail the input.
 *
 * @example
 * class Split extends BaseBasicBolt {
 *   override declareOutputFields(declarer: OutputFieldsDeclarer) {
 *     return declarer.declare(["word"]);
 *   }
 *   execute(tuple: Tuple, collector: BasicOutputCollector) {
 *     for (const word of tuple.getStringByField("line").split(" ")) collector.emit([word]);
 *   }
 * }
 */
export abstract class BaseBasicBolt implements IBasicBolt {
  get componentKind(): "basic-bolt" {
    return "basic-bolt";
  }
  declareOutputFields(_declarer: OutputFieldsDeclarer): unknown {
    return undefined;
  }
  prepare(_conf: Conf, _context: TopologyContext): MaybeAsync {}
  abstract execute(tuple: Tuple, collector: BasicOutputCollector): MaybeAsync;
  cleanup(): MaybeAsync {}
}

/**
 * The error that a basic bolt throws to fail its input tuple without stopping the worker.
 *
 * @example
 * throw new FailedException("the database does not respond");
 */
export class FailedException extends Error {
  /** The name by which the worker recognizes this error. Do not change it in a subclass. */
  override readonly name: string = "FailedException";
}

/**
 * A `FailedException` that is also reported in the topology's errors and the UI.
 *
 * @example
 * throw new ReportedFailedException("the database does not respond");
 */
export class ReportedFailedException extends FailedException {
  /** The name by which the worker recognizes this error. Do not change it in a subclass. */
  override readonly name: string = "ReportedFailedException";
}

/** Checks the name, because a user's module may have its own copy of this package. */
export function isFailedException(thrown: unknown): thrown is FailedException {
  return thrown instanceof Error && (thrown.name === "FailedException" || thrown.name === "ReportedFailedException");
}
