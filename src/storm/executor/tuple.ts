/**
 * The tuple in a worker's memory. There is one object for each delivery, because each has its own edge in the tree. The
 * values are shared. Ids have 64 bits, held as two 32-bit integers.
 */
import type { Text } from "../../platform/i18n/index.ts";
import { type Fields, isTick, NamedValues, type Origin, type Tuple } from "../topology/index.ts";
import type { StreamInfo } from "./plan.ts";
import { isMarked } from "./root-mark.ts";

/**
 * The root of a tuple tree, shared by the tree's tuples in this worker. It accumulates their XORs, which are sent to
 * the acker once per turn. Storm sends a new edge with the ack of its anchor, whereas here it may be sent earlier. That
 * cannot complete a tree prematurely, because the anchor's own edge is still unacked.
 */
export class Root {
  readonly hi: number;
  readonly lo: number;
  /** True if a tracer reports the steps of this tree. */
  readonly isMarked: boolean;
  /**
   * True if this root's tuples descend from a tuple whose anchor was already acked. The acker does not expect their
   * acks, so, as in Storm, the tree completes only if all other acks arrive first. These tuples therefore get a
   * separate Root object, and their acks are not combined.
   */
  readonly isLate: boolean;
  xorHi = 0;
  xorLo = 0;
  /** True if the root is in the list of roots whose XOR has to be sent. */
  dirty = false;
  /** The task on whose behalf the XOR is sent. */
  sender = 0;
  /** The spout's task id if the root was emitted in this thread, else 0. */
  spoutTask = 0;
  /** True if the acker has not been told of the root yet. */
  needsInit = false;

  constructor(hi: number, lo: number, isLate = false) {
    this.hi = hi;
    this.lo = lo;
    this.isMarked = isMarked(hi);
    this.isLate = isLate;
  }

  /** Adds an edge to the XOR that the next flush sends. */
  fold(edgeHi: number, edgeLo: number): void {
    this.xorHi ^= edgeHi;
    this.xorLo ^= edgeLo;
  }
}

/**
 * An edge id with this high half tells other workers that the tuple's root `isLate`. If a random id has this value by
 * chance, the only cost is one extra message.
 */
export const lateEdgeHi = 0;

/** An additional tree of a tuple that belongs to several trees. */
export interface ExtraAnchor {
  readonly root: Root;
  readonly edgeHi: number;
  readonly edgeLo: number;
}

export interface TaskTuple extends Omit<NamedValues, "values" | "getFields"> {}

/**
 * One delivered tuple. A worker creates millions per second, so construction must be cheap. The fields use `declare`
 * and have no initializers. The class gets the methods of `NamedValues` without `extends`, because V8 does not inline
 * `super()` inside a `try`. This speeds up a word count by about 6%.
 */
// biome-ignore lint/suspicious/noUnsafeDeclarationMerging: the statement below the class supplies the interface's methods.
export class TaskTuple implements Tuple {
  declare readonly values: readonly unknown[];
  declare readonly stream: StreamInfo;
  declare readonly sourceTask: number;
  declare readonly targetTask: number;
  /** Null if the tuple is not tracked. */
  declare readonly root: Root | null;
  declare edgeHi: number;
  declare edgeLo: number;
  declare more: readonly ExtraAnchor[] | null;
  /** True if the tuple was acked or failed. */
  declare settled: boolean;
  /** The worker's clock in microseconds when the tuple was received, if it is sampled. Else 0. */
  declare sampledUs: number;
  /** Exists only if the stream `hasOrigins`, so that other tuples don't grow. */
  declare origin?: Origin | undefined;

  constructor(
    values: readonly unknown[],
    stream: StreamInfo,
    sourceTask: number,
    targetTask: number,
    root: Root | null,
    edgeHi: number,
    edgeLo: number,
  ) {
    this.values = values;
    this.stream = stream;
    this.sourceTask = sourceTask;
    this.targetTask = targetTask;
    this.root = root;
    this.edgeHi = edgeHi;
    this.edgeLo = edgeLo;
    this.more = null;
    this.settled = false;
    this.sampledUs = 0;
  }

  /** Takes over the edge of another tuple in the same tree, so that this tuple's ack counts for both. */
  takeEdge(other: TaskTuple): void {
    this.edgeHi ^= other.edgeHi;
    this.edgeLo ^= other.edgeLo;
    other.edgeHi = 0;
    other.edgeLo = 0;
  }

  getFields(): Fields {
    return this.stream.fields;
  }

  getSourceComponent(): string {
    return this.stream.componentId;
  }

  getSourceStreamId(): string {
    return this.stream.streamId;
  }

  getSourceTask(): number {
    return this.sourceTask;
  }

  getMessageId(): ReadonlyMap<string, string> {
    const ids = new Map<string, string>();
    if (this.root !== null)
      ids.set(toSignedDecimal(this.root.hi, this.root.lo), toSignedDecimal(this.edgeHi, this.edgeLo));
    for (const anchor of this.more ?? []) {
      ids.set(toSignedDecimal(anchor.root.hi, anchor.root.lo), toSignedDecimal(anchor.edgeHi, anchor.edgeLo));
    }
    return ids;
  }

  protected isOfTick(): boolean {
    return isTick(this);
  }

  protected describe(): Text {
    return { en: `a tuple from ${this.stream.componentId}`, zh: `来自 ${this.stream.componentId} 的 tuple` };
  }
}
Object.setPrototypeOf(TaskTuple.prototype, NamedValues.prototype);

export function hasLateRoot({ root, more }: TaskTuple): boolean {
  return root?.isLate === true || more?.some((anchor) => anchor.root.isLate) === true;
}

function toSignedDecimal(hi: number, lo: number): string {
  return ((BigInt(hi) << 32n) | BigInt(lo >>> 0)).toString();
}
