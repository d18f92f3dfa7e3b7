/**
 * What a check asks of an engine: run the user's topology in one scenario, and record what each task does.
 * The simulator, real processes and Java's workers are such runners. All that judges a run works on these plain data.
 */
import type { Text } from "../../platform/i18n/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import type { GroupingSpec } from "../../storm/topology/index.ts";

export interface Runner extends AsyncDisposable {
  /** `simulator`: a run takes milliseconds, and repeats from its seed. The others use real processes and real kills. */
  readonly engine: "simulator" | "processes" | "java";
  readonly topology: TopologyGraph;
  /**
   * Each run starts from nothing: new workers, no saved state. Every wait is bounded.
   * Rejects with the user's own first error.
   */
  run(scenario: Scenario, signal: AbortSignal): Promise<RunRecord>;
}

export interface TopologyGraph {
  readonly name: string;
  /** Without ackers and other components whose id begins with `__`. */
  readonly components: readonly ComponentNode[];
  /** True for Trident. The components are then the planner's, so only what they publish or store is judged. */
  readonly isTransactional: boolean;
  /** What the code reaches outside its process, in a few words each, such as `node:net` or `java.sql`. */
  readonly outside: readonly string[];
  /** What a report must say about the way in which this topology runs. Default: nothing. */
  readonly notes?: readonly Text[];
}

export interface ComponentNode {
  readonly id: string;
  readonly kind: "spout" | "bolt";
  /** The number of tasks that the topology asks for. */
  readonly tasks: number;
  /** What the user calls a component whose id Trident or the builder for DRPC has made up. */
  readonly label?: string | undefined;
  /**
   * Where the user's code adds the component, as `file:line`.
   * For Trident, it is the line of its state, or of its first operation.
   */
  readonly site?: string | undefined;
  /** Only for Trident: the line of its last filter, or else of its last function. */
  readonly operationSite?: string | undefined;

  /** True for a windowed bolt, and so for a JoinBolt. */
  readonly isWindowed?: boolean;
  /**
   * `calls`: the spout emits the calls of a check, as `args` and `return-info`. `answers`: the bolt gets their results.
   */
  readonly drpcRole?: "calls" | "answers" | undefined;
  readonly inputs: readonly {
    readonly componentId: string;
    readonly streamId: string;
    readonly grouping: GroupingSpec;
    /** The line that chooses the grouping. */
    readonly site?: string | undefined;
  }[];
}

/** A call of a DRPC function. */
export interface DrpcCall {
  /** The name of the function. */
  readonly functionName: string;
  /** The argument, as a client would send it. */
  readonly args: string;
}

/** One run, as plain data. */
export interface Scenario {
  /** Decides the simulator's delays and the user's `Math.random`. */
  readonly seed: number;
  /**
   * The worker of each task of each component, from 0. The length of a list is the number of tasks.
   * The acker runs in worker 0.
   */
  readonly placement: Readonly<Record<string, readonly number[]>>;
  /**
   * `reversed`: each of the user's spouts holds its tuples until it is silent or at its limit,
   * and then emits them from the last to the first. `slow`: it pauses now and then, for seconds in all.
   * Both show what depends on order or time. Only `slow` may have a fault: a kill at rest.
   * `irregular`: the seed decides short pauses. A runner may treat it as `unchanged`.
   */
  readonly input: "unchanged" | "reversed" | "slow" | "irregular";
  /**
   * A spout task emits no more than this many messages after each of its starts; further ones are dropped,
   * and not recorded. A tuple with the message id or the values of a failed one is a replay, and still passes.
   */
  readonly tuplesMax: number;
  /**
   * Before its message with each of these indexes, ascending, a spout task pauses: it holds its further messages back,
   * and only replays pass. When the run is at rest, the faults of that pause strike.
   * When the run has recovered from them, all spouts go on. A run is at rest when nothing moves and nothing is pending,
   * or when bolts go on holding tuples, as windows do. No tuple times out from a pause.
   */
  readonly pauses: readonly number[];
  readonly faults: readonly Fault[];
  /**
   * When the run would be complete, the runner emits these messages once more, in this order and with their
   * first values and id. A message may be listed several times.
   * The user's spout hears nothing of these copies, and one that fails is not emitted again.
   */
  readonly replays: readonly MessageRef[];
  /**
   * These messages are neither sent nor recorded, and the user's spout hears their ack.
   * A coordinator of Trident that is named here begins no batch.
   */
  readonly omissions: readonly MessageRef[];
  /**
   * The `encoded` tuples of the reference, by a spout's id. Each message of such a spout, and each replay of it,
   * gets the stream and the values with its index in place of its own. So a spout that invents its values gives the
   * same input in each run. A value that the spout makes anew for a replay stays its own.
   */
  readonly recordedInput: Readonly<Record<string, readonly string[]>>;
  /** The run does not see these files of the user, since they are the results of an earlier one. Default: none. */
  readonly hiddenFiles?: readonly string[];
}

/** A message is a tuple of a spout that is no replay. `index` counts those of one task from 0. */
export interface MessageRef {
  readonly component: string;
  readonly taskIndex: number;
  readonly index: number;
}

/**
 * A fault strikes once, at one task. `step` counts that task's events of the kinds in `stepKinds` from 0,
 * and `tuple` counts the tuples that reach it from 0. Both count from the task's last start.
 * A fault whose moment never comes does nothing.
 */
export type Fault = { readonly component: string; readonly taskIndex: number } & (
  | {
      /**
       * The task's worker dies just before this step, and starts again.
       * All that the worker has emitted and acked until then still arrives.
       * `rebalance`: all workers die, and start again.
       */
      readonly kind: "kill" | "rebalance";
      readonly step: number;
    }
  | {
      /**
       * The task's worker dies at rest, and starts again. `pause` is one of the scenario's `pauses`.
       * Null means that the run would be complete.
       */
      readonly kind: "kill-at-rest";
      readonly pause: number | null;
    }
  | {
      /**
       * `loss`: the tuple never reaches the bolt.
       * `timeout`: it and all later tuples of this task wait until it has timed out.
       */
      readonly kind: "loss" | "timeout";
      readonly tuple: number;
    }
  | {
      /**
       * The spout's message with this index fails `limits.forcedFailures` times:
       * its emit is recorded but not sent, and `fail` is called.
       * The failures end early when a replay has taken so long that a later one might come after the end of the run.
       */
      readonly kind: "failures";
      readonly message: number;
    }
  | {
      /** Trident's coordinator hears that the commit of this batch has failed, after all states have written it. */
      readonly kind: "commit-failure";
      readonly txid: number;
    }
);

/** The seed of the run with one task for each component, and without faults. */
export const referenceSeed = 0;

/**
 * Returns true if the scenario has faults, copies or omissions.
 * So a timeout or an error of the user's code may be their result.
 */
export function isDisturbed({
  faults,
  replays,
  omissions,
}: Pick<Scenario, "faults" | "replays" | "omissions">): boolean {
  return faults.length + replays.length + omissions.length > 0;
}

/** The name of a bolt's state in `RunRecord.stored` and in its `write` events. */
export function nameState(component: string): string {
  return `state of ${component}`;
}

export const stepKinds: ReadonlySet<TaskEvent["kind"]> = new Set(["execute", "emit", "ack", "fail", "print", "write"]);

export interface RunRecord {
  /** The tasks of the components in the graph. Their ids stay the same through a run. */
  readonly tasks: readonly {
    readonly id: number;
    readonly component: string;
    readonly index: number;
    readonly worker: number;
  }[];
  /** In the order in which they happened. Tuples of streams whose id begins with `__` or `$` have no events. */
  readonly events: readonly TaskEvent[];
  /**
   * `complete`: the spouts are silent, and each tracked tuple was acked or has failed.
   * `unfinished`: tuples still failed or flowed when the runner gave up.
   * It gives up once one message id has failed too often (`limits`), or earlier if nothing disturbs the run.
   */
  readonly ending: "complete" | "unfinished";
  /** The spouts that had more tuples than `tuplesMax`. */
  readonly limitedSpouts: readonly string[];
  /** True means that the code reaches outside, and not each of its writes has an event. The check sets it. */
  readonly mayWriteUnseen?: boolean;
  /** Only for Java code that uses databases. `unread`: `stored` lacks what it writes there. */
  readonly databases?: "read" | "unread" | undefined;
  /** When the run took place, since 1970. Default: unknown. */
  readonly interval?: { readonly startMs: number; readonly endMs: number };
  /** What the databases hold at the end, by a name for people. */
  readonly stored: Readonly<Record<string, ResultValue>>;
  /** The text of each file that a task has written. Null means that it is no text, or too long. Default: none. */
  readonly files?: Readonly<Record<string, string | null>>;
  /** Those of the opened files that the user has already. Default: none. */
  readonly existingFiles?: readonly string[];
  /** The topics of Kafka that the spouts have read. Default: none. */
  readonly topics?: readonly TopicSummary[];
}

export interface TopicSummary {
  readonly name: string;
  /** The number of its records that each run gets. */
  readonly records: number;
  readonly hasMore: boolean;
}

/** An attempt of one of Trident's batches. */
export interface BatchRef {
  readonly txid: number;
  readonly attempt: number;
}

/**
 * `input` numbers the tuples that a task has executed since its last start, from 0. `source` is a task's id.
 * `start` comes after `open` or `prepare` has returned.
 */
export type TaskEvent = {
  readonly task: number;
  /**
   * The line of the user's code that has made the call, as `file:line`.
   * A runner may leave it out where the reference has the same.
   */
  readonly site?: string | undefined;
  /** Only for a tuple of Trident, whose `values` are then those of the user, and for `commit-failure`. */
  readonly batch?: BatchRef;
  /**
   * Only for `write`: a state of Trident has just committed a batch. So a kill before this step comes after the write.
   */
  readonly isCommitted?: boolean;
  /** True means that a map state of Trident has taken this step. */
  readonly isInMapState?: boolean;
} /** `subprocess`: the component is a program in another language, and starts it. */ & (
  | { readonly kind: "commit-failure" | "subprocess" }
  /**
   * The task opens a file. `replace` empties it, and `move` puts another in its place.
   * Task 0 is the code that builds the topology.
   */
  | { readonly kind: "open"; readonly text: string; readonly mode: "read" | "append" | "replace" | "move" }
  /** A stream of Trident answers the call of the check with this index. */
  | { readonly kind: "answer"; readonly call: number; readonly args: string; readonly text: string }
  | { readonly kind: "start" | "death" }
  | {
      readonly kind: "emit";
      readonly stream: string;
      readonly values: readonly ResultValue[];
      /** A spout's message id, as text. Null means that it has none, or the task is a bolt. */
      readonly messageId: string | null;
      /** The inputs that the tuple is anchored to. */
      readonly anchors: readonly number[];
      /**
       * Only for a spout's message in the reference: its stream and values for `recordedInput`,
       * if the runner can restore them.
       */
      readonly encoded?: string;
    }
  | {
      readonly kind: "execute";
      readonly input: number;
      readonly source: number;
      readonly stream: string;
      readonly values: readonly ResultValue[];
      /** True means that the tuple belongs to the tree of a spout's message. */
      readonly isTracked: boolean;
    }
  /** `return`: `execute` has returned, or its promise has resolved. */
  | { readonly kind: "return" | "ack" | "fail"; readonly input: number }
  | {
      readonly kind: "loss" | "timeout";
      readonly source: number;
      readonly stream: string;
      readonly values: readonly ResultValue[];
    }
  /** The spout's `ack` or `fail` was called. `isForced`: by the fault `failures`. */
  | { readonly kind: "spout-ack" | "spout-fail"; readonly messageId: string; readonly isForced?: boolean }
  /**
   * `print`: a line of the task's standard output.
   * `write`: the task writes to the file, socket or database that `text` names.
   */
  | {
      readonly kind: "print" | "write";
      readonly text: string;
      readonly isFile?: boolean;
      /** The key or the table that it changes, if that is known. */
      readonly target?: string | null;
      /** True means that it removes keys, rows or tables. */
      readonly isRemoval?: boolean;
    }
  /** The user's code threw after a fault. The worker dies, and starts again. */
  | { readonly kind: "error"; readonly text: string }
  /**
   * What a bolt holds at the end of the run, before `cleanup`. The reference also has one before inputs 0, 1, 2, 4,
   * 8 and so on. `fields` has those of the object's own fields that are maps of numbers, by their name.
   * Java's static ones count too.
   */
  | {
      readonly kind: "snapshot";
      readonly published: Readonly<Record<string, ResultValue>>;
      readonly fields: Readonly<Record<string, Readonly<Record<string, number>>>>;
      /** Only in the reference: the key of a value in the bolt's state that the bolt has changed without a `put`. */
      readonly changedKey?: string;
      /**
       * The field that has the state of a windowed bolt. It is a result even if each window writes its keys only once.
       */
      readonly windowState?: string | null;
    }
);
