/** The operation graph that the Trident API builds: the operations, and how tuples are routed between them. */
import type { LocalDRPC } from "../../storm/drpc/topology/index.ts";
import type { CustomStreamGrouping } from "../../storm/topology/index.ts";
import type { ITridentSpout } from "../spout/spout.ts";
import type { StateFactory } from "../state/state.ts";
import type { StateNode, Step } from "../steps/step.ts";

/** How a stream is divided among tasks. `batch`: one task gets the whole batch, and another task the next one. */
export type Repartition =
  | { readonly type: "shuffle" | "local-or-shuffle" | "all" | "global" | "batch" }
  | { readonly type: "fields"; readonly fields: readonly string[] }
  | { readonly type: "custom"; readonly grouping: () => CustomStreamGrouping };

export interface Edge {
  readonly from: Node;
  /** Null means that tuples stay in their partition. */
  readonly repartition: Repartition | null;
}

/** The source of a DRPC stream, which has its own spout. */
export interface Calls {
  readonly functionName: string;
  readonly drpc: LocalDRPC | undefined;
}

export interface PersistedState extends StateNode {
  readonly factory: StateFactory<unknown>;
  /** See `TridentStateSpec`. */
  readonly shape?: string;
}

export interface Node {
  /** The operation's sequence number, in the order of the user's API calls. */
  readonly number: number;
  readonly inputs: readonly Edge[];
  /** The output fields. */
  readonly fields: readonly string[];
  /** Makes the operation for one task. */
  readonly make: () => Step;
  readonly source?: { readonly streamId: string; readonly spout: ITridentSpout<unknown> };
  readonly calls?: Calls;
  /** Nodes with the same state run in the same tasks. */
  readonly state?: PersistedState;
  /** True means that the node writes its state. */
  readonly isPersisting?: boolean;
  /** Whether the node receives chunks directly, bypassing the pass-through node that follows the repartitioning. */
  readonly takesChunks?: boolean;
  /**
   * Makes a step that runs in the tasks before the repartitioning, and sends the node's input in chunks. It is not a
   * node, because it must not change how operations are grouped into components.
   */
  readonly makeSender?: () => Step;
  /** Set if the node keeps windows by time. */
  readonly windowLengthMs?: number;
  /** True means that the node keeps windows in event time, which only later tuples or the end of a local run close. */
  readonly isOpenUntilEnd?: boolean;
  /** The idle timeouts of the node's watermark. */
  readonly idleTimeoutsMs?: readonly number[];
  /**
   * Whether the node is a no-op. Such nodes mirror Storm's internal operations, because the graph's shape determines
   * the plan.
   */
  readonly isPassThrough?: boolean;
  /** Whether the node emits combined or packed tuples for the next component, rather than individual records. */
  isPartial?: boolean;
  /** The user's name for the operation, which becomes part of the component's id. */
  name?: string;
  parallelism?: number;
  /** The line of user code that added the operation. It is recorded only during a check. */
  readonly site?: string | undefined;
  /** Set only for a function or a filter. `name` is its class or function name, and may be empty. */
  operation?: { readonly name: string; readonly isFilter: boolean };
}
