/** What storm-lab and the Java package `stormlab.check` tell each other. */
import type { ResultObject } from "../../../storm/results/values.ts";
import type { RecordedPartition, TopicSource } from "../kafka/topic-recorder.ts";
import type { limits } from "../limits.ts";
import type { ComponentNode, DrpcCall, Fault, RunRecord, Scenario, TaskEvent } from "../runner.ts";

/** The methods of CheckWorker.java and CommandLoop.java. */
export interface CheckWorker {
  /** Comes first, and again after each `kill`. */
  start(command: StartCommand): void;
  /** Asks for `onStatus`. */
  probe(): void;
  /** Passes on a tuple of another worker. */
  deliver(task: number, base64: string): void;
  /** Takes a command that has no argument. */
  execute(command: Command): void;
  closeWindows(component: string): void;
  allowBatches(lastTxid: number): void;
  /** The spout emits copies of these messages. */
  replay(task: number, indexes: readonly number[]): void;
  /** Ends the worker and its child processes. It returns only in a warm process, if nothing of the worker is left. */
  kill(): void;
}

/** The events of a JVM. Capture.java sends only the first, and a worker all others. */
export interface CheckListener {
  onTopology(
    name: string,
    components: CapturedTopology["components"],
    conf: CapturedTopology["conf"],
    thriftBase64: string,
  ): void;
  onReady(tasks: RunRecord["tasks"]): void;
  onStatus(status: WorkerStatus): void;
  onEvent(event: TaskEvent): void;
  onTuple(worker: number, task: number, base64: string): void;
  /** See `StateMessage`. */
  onState(task: number, id: string, isAsked: boolean, values: ResultObject): void;
  /** A text of RunStore.java. Null removes it. */
  onPut(key: string, text: string | null): void;
  /** A tuple of Storm's own spout has failed. */
  onCheckpointFail(): void;
  /** `fault` is a position in the scenario's list. */
  onStruck(fault: number): void;
  /** The worker has stopped between two steps, and waits for its kill. */
  onDying(cause: DeathCause): void;
}

/** A fault of the scenario, or an exception of the user's code. */
export type DeathCause = { readonly fault: number } | { readonly task: number; readonly trace: string };

/** What a worker is to do. Scenario.java reads it. */
export interface StartCommand
  extends Pick<Scenario, "placement" | "input" | "tuplesMax" | "omissions" | "recordedInput"> {
  /** The topology's name. */
  readonly name: string;
  /** The number of this worker, from 0. */
  readonly worker: number;
  readonly workers: number;
  /** A fault that has struck already is null. */
  readonly faults: readonly (Fault | null)[];
  /** Those that are not over yet, with the pauses of a slow input. */
  readonly pauses: Scenario["pauses"];
  readonly isReference: boolean;
  /** The folder of the run's overlay of files. */
  readonly overlay: string;
  readonly limits: typeof limits;
  /** What these classes log in a bolt counts as printed. */
  readonly ownClasses: readonly string[];
  readonly calls: readonly DrpcCall[];
  /** False means that the code cannot notice how much time passes. */
  readonly readsClock: boolean;
  readonly reachesOutside: boolean;
  /** The texts of RunStore.java. */
  readonly store: Readonly<Record<string, string>>;
  /** What each spout for Kafka reads, by its component's id. Keys and values are in base64. */
  readonly partitions: Readonly<Record<string, readonly RecordedPartition[]>>;
  /** Only for Trident: the last batch that may begin, and whether the calls have begun. */
  readonly trident?: { readonly lastTxid: number; readonly isCalling: boolean } | undefined;
}

/**
 * What a running worker can be told.
 *
 * - `tick`: each bolt that has asked for tick tuples gets one now.
 * - `expire`: all pending tuples time out. `expire-internal`: only those of Storm's own spouts.
 * - `release`: go on with the tuples of a reversed input, or with those that a fault has delayed.
 * - `resume`: the next pause is over.
 * - `advance-watermarks`: as Storm's timer does.
 *   `advance-time`: besides, the time of a whole window passes for windows by arrival.
 * - `close-windows COMPONENT`: the input of this bolt has ended.
 * - `stop`: the spouts emit nothing more.
 * - `close`: take the last snapshots, and call `cleanup` and `close`.
 * - `allow TXID`: Trident may begin the batches up to this one. `call`: its DRPC streams get their calls.
 */
export type Command = IdleCommand | "resume" | "close" | `allow ${number}` | "call";

/** The commands that follow from the states of the tasks alone. */
export type IdleCommand =
  | "tick"
  | "expire"
  | "expire-internal"
  | "release"
  | "advance-watermarks"
  | "advance-time"
  | `close-windows ${string}`
  | "stop";

/** What the user's `main` has submitted. */
export interface CapturedTopology {
  readonly name: string;
  readonly components: readonly CapturedComponent[];
  readonly conf: Readonly<Record<string, unknown>>;
}

export interface CapturedComponent extends ComponentNode {
  /** Only for a DRPCSpout. */
  readonly functionName?: string;
  readonly trident: TridentOutline | null;
  /**
   * `unknown`: the component runs one of Storm's spouts for Kafka, but a check cannot take its place.
   * Null means that it runs none.
   */
  readonly kafka: KafkaOutline | "unknown" | null;
}

/** Where a spout for Kafka reads. */
export interface KafkaOutline extends Pick<TopicSource, "topics" | "isolationLevel"> {
  /** The addresses of brokers, or the ZooKeeper and the path in it that has them. */
  readonly brokers: string | { readonly servers: string; readonly path: string };
}

/** The parts of the user's code that a component of Trident runs. */
export interface TridentOutline {
  /** Only for a source: the name of its stream, or of its DRPC function. */
  readonly stream?: string;
  /** True for Storm's FixedBatchSpout. */
  readonly isFixed?: boolean;
  readonly operations: readonly {
    /** Null means that the operation is one of Storm. */
    readonly className: string | null;
    readonly isFilter: boolean;
    readonly fields: readonly string[];
    /** The id of the state that it writes. Storm counts them from `state1`, in the order of the user's calls. */
    readonly state: string | null;
  }[];
}

/** What a state of Trident holds in one task, at the end of a run. */
export interface StateMessage {
  readonly task: number;
  readonly id: string;
  /** True means that the state has answered with these values. False means that they are its fields. */
  readonly isAsked: boolean;
  readonly values: ResultObject;
}

export interface WorkerStatus {
  /** Grows with all that the worker does. */
  readonly activity: number;
  /**
   * True means that since the last activity, each executor has found its queue empty, and all tuples for
   * other workers have left.
   */
  readonly isIdle: boolean;
  readonly tasks: readonly TaskStatus[];
}

export interface TaskStatus {
  readonly id: number;
  readonly component: string;
  readonly isSpout: boolean;
  /** True means that Storm has added the component, as it does the spout of checkpoints. */
  readonly isInternal: boolean;
  /**
   * The tracked tuples that a spout has emitted or a bolt has executed, and that were neither acked nor failed there.
   */
  readonly pending: number;
  /** The tuples of a reversed input that wait for its end, or those that a fault has delayed. */
  readonly held: number;
  /** True means that the task has started a thread, so it may act at any time. */
  readonly hasThreads: boolean;
  readonly hasTicks: boolean;
  readonly isClosed: boolean;
  /** True means that the spout waits inside `nextTuple`, and has no pending tuples. */
  readonly isBlocked: boolean;
  readonly longCall?: LongCall | null;
  /** True means that the spout had more tuples than `tuplesMax`. */
  readonly isLimited?: boolean;
  /** True means that a tuple has failed, and the spout has not emitted it again. */
  readonly awaitsReplay?: boolean;
  /**
   * True means that the spout has emitted after a call of `nextTuple` without a tuple, although no ack
   * or fail came between.
   */
  readonly hasPaused?: boolean;
  /** True means that the spout's next message waits for the end of a pause. */
  readonly isAtPause?: boolean;
  /** True means that the spout has reached `topology.max.spout.pending`, so Storm does not ask it for more. */
  readonly isThrottled?: boolean;
  /** True means that the spout has been asked a thousand times in vain since its last emit, ack or fail. */
  readonly isExhausted?: boolean;
  /** Only for a windowed bolt: the tuples in its open windows. */
  readonly inWindows?: number;
  /** True means that Storm has not yet called the bolt's `initState`. */
  readonly awaitsState?: boolean;
}

/** A call of the user's code that has lasted for more than a second. */
export interface LongCall {
  /** The innermost line of the user's own classes; empty if there is none. */
  readonly frame: string;
  /** True for `nextTuple` and `execute`. */
  readonly isWorking: boolean;
  /** True means that the thread does not want the processor now. */
  readonly isWaiting: boolean;
  readonly elapsedMs: number;
  readonly cpuMs: number;
}
