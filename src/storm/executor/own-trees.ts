/** Implements `TaskTrees`: an acker tracks these trees for a windowed bolt as it does for a spout. */
import { must } from "../../platform/base/index.ts";
import {
  type ReplayedTuple,
  readMessageTimeoutMs,
  type TaskTrees,
  type TopologyContext,
  type Tuple,
} from "../topology/index.ts";
import type { EdgeIds } from "./edge-ids.ts";
import type { TaskEnvironment } from "./environment.ts";
import { ackAck, ackFail, ackResetTimeout, type TopologyPlan } from "./plan.ts";
import { removeMark } from "./root-mark.ts";
import { Root, TaskTuple } from "./tuple.ts";

interface Tree {
  readonly root: Root;
  /** The tuples of the tree that this task received. */
  readonly tuples: readonly TaskTuple[];
  readonly onEnd: (isComplete: boolean) => void;
  /** The time since a task last held one of the tree's tuples. */
  idleMs: number;
}

type Movable = { -readonly [Key in "root" | "edgeHi" | "edgeLo" | "more"]: TaskTuple[Key] };

export class OwnTrees implements TaskTrees {
  readonly #taskId: number;
  readonly #plan: TopologyPlan;
  readonly #ids: EdgeIds;
  readonly #environment: TaskEnvironment;
  readonly #timeoutMs: number;
  #trees: Tree[] = [];

  constructor({ thisTaskId, conf }: TopologyContext, plan: TopologyPlan, ids: EdgeIds, environment: TaskEnvironment) {
    this.#taskId = thisTaskId;
    this.#plan = plan;
    this.#ids = ids;
    this.#environment = environment;
    this.#timeoutMs = readMessageTimeoutMs(conf);
  }

  adopt(tuples: readonly Tuple[], onEnd: Tree["onEnd"]): void {
    const open = (tuples as readonly TaskTuple[]).filter(({ settled }) => !settled);
    for (const tuple of open) this.#environment.acks.ack(tuple, this.#taskId);
    this.#start(open, onEnd);
  }

  replay(replayed: readonly ReplayedTuple[], onEnd: Tree["onEnd"]): readonly Tuple[] {
    const tuples = replayed.map(({ componentId, streamId, sourceTask, targetTask, values }) => {
      const stream = this.#plan.components.get(componentId)?.streams.find((each) => each.streamId === streamId);
      return new TaskTuple(values, must(stream, "the stream of a replayed tuple"), sourceTask, targetTask, null, 0, 0);
    });
    this.#start(tuples, onEnd);
    for (const tuple of tuples) this.#environment.deliver(tuple);
    return tuples;
  }

  /** Handles a message from an acker. */
  receive({ stream: { streamId }, values }: TaskTuple): void {
    const tree = this.#find(values[0] as number, values[1] as number);
    if (tree === undefined) return;
    if (streamId === ackAck || streamId === ackFail) this.#end(tree, streamId === ackAck);
    if (streamId === ackResetTimeout) tree.idleMs = 0;
  }

  /** Called when a tree completes before its acker was told of it. */
  complete(hi: number, lo: number): void {
    const tree = this.#find(hi, lo);
    if (tree !== undefined) this.#end(tree, true);
  }

  /** Call it once a second. It fails the trees that have timed out, because the acker reports no lost tuple. */
  renew(): void {
    for (const tree of this.#trees) {
      const isHeld = tree.tuples.some(({ settled, root }) => !settled && root === tree.root);
      if (isHeld) this.#environment.acks.resetTimeout({ root: tree.root, more: null }, this.#taskId);
      tree.idleMs = isHeld ? 0 : tree.idleMs + 1000;
      if (tree.idleMs > this.#timeoutMs) this.#end(tree, false);
    }
  }

  #start(tuples: readonly TaskTuple[], onEnd: Tree["onEnd"]): void {
    const ids = this.#ids;
    const { acks } = this.#environment;
    ids.next();
    const hi = removeMark(ids.hi);
    const root = new Root(hi, acks.chooseLowHalf(hi, ids.lo));
    for (const tuple of tuples as readonly Movable[]) {
      ids.next();
      root.fold(ids.hi, ids.lo);
      tuple.root = root;
      tuple.edgeHi = ids.hi;
      tuple.edgeLo = ids.lo;
      tuple.more = null;
    }
    const own = tuples.filter(({ targetTask }) => targetTask === this.#taskId);
    this.#trees.push({ root, tuples: own, onEnd, idleMs: 0 });
    acks.start(root, this.#taskId);
  }

  #find(hi: number, lo: number): Tree | undefined {
    return this.#trees.find(({ root }) => root.hi === hi && root.lo === lo);
  }

  #end(tree: Tree, isComplete: boolean): void {
    this.#trees = this.#trees.filter((each) => each !== tree);
    tree.onEnd(isComplete);
  }
}
