/**
 * Traces a sample of a spout's tuples for debugging and OpenTelemetry. Each worker reports every step of their trees.
 */
import type { Clock, Random } from "../../runtime/index.ts";
import type { TupleStep } from "../topology/index.ts";
import { formatId } from "./edge-ids.ts";
import { formatValue, formatValues } from "./event-logger.ts";
import { getComponent, type TopologyPlan } from "./plan.ts";
import { isMarked, mark, markMask, removeMark } from "./root-mark.ts";
import type { ExtraAnchor, Root, TaskTuple } from "./tuple.ts";

/**
 * The maximum number of trees that a spout task traces per second for debugging. It is low because users inspect trees
 * one at a time, and each takes several kilobytes.
 */
const rootsPerSecondMax = 2;
/** The maximum number of roots that a spout task traces per second, regardless of the sampling ratio. */
const tracedPerSecondMax = 100;
/** The maximum number of steps reported per tree and worker. */
const stepsMax = 500;
/** If the wall clock shifts against the monotonic clock by more than this, the system time has been changed. */
const clockStepMs = 2;
/** The maximum number of trees whose steps are counted. */
const treesMax = 256;

type RootStep = "tree-started" | "completed" | "tree-failed" | "timed-out";

interface Tree {
  readonly root: string;
  /** The number of steps of this tree in this worker. */
  steps: number;
}

export interface TupleTracerOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly plan: TopologyPlan;
  /** The share of roots that are traced, from 0 to 1. */
  readonly tracedShare: number;
  readonly onStep: (step: TupleStep) => void;
}

/**
 * Reports the steps of traced tuple trees. `traceEmit` and `traceTuple` allocate even for untraced tuples, so hot paths
 * first check the tuple's `root.isMarked` and `more`. That check is repeated at each call site, because extracting it
 * into a function changes what V8 inlines.
 */
export class TupleTracer {
  readonly #options: TupleTracerOptions;
  readonly #tracedBelow: number;
  /** The earliest time at which each spout task may trace another root for debugging, by task id. */
  readonly #nextMs = new Map<number, number>();
  /** The current second and the roots that were traced in it, by task id. */
  readonly #traced = new Map<number, readonly [second: number, count: number]>();
  /** How far the wall clock is ahead of the monotonic clock. */
  #aheadMs = Number.NEGATIVE_INFINITY;
  readonly #trees = new Map<number, Tree>();
  /** Tuple values are included only for debugging, never in spans. */
  includesValues = true;

  constructor(options: TupleTracerOptions) {
    this.#options = options;
    this.#tracedBelow = Math.ceil(options.tracedShare * (markMask + 1)) | 0;
  }

  /** Takes the random high half of a new root id, and sets the mark if the root should be traced, or else clears it. */
  markRoot(hi: number, taskId: number, percent: number): number {
    // The id's bits under the mark are random, so they can be used for the sampling decision.
    const bits = hi & markMask;
    return bits >= this.#tracedBelow && bits !== mark && percent === 0 ? hi : this.#sampleRoot(hi, taskId, percent);
  }

  #sampleRoot(hi: number, taskId: number, percent: number): number {
    const isSampled = (hi & markMask) < this.#tracedBelow;
    if ((isSampled && this.#mayTrace(taskId)) || (percent > 0 && this.#isDue(taskId, percent)))
      return (hi & ~markMask) | mark;
    return removeMark(hi);
  }

  #isDue(taskId: number, percent: number): boolean {
    const nowMs = this.#options.clock.monotonicMs();
    const isDue = nowMs >= (this.#nextMs.get(taskId) ?? 0) && this.#options.random.float() * 100 < percent;
    if (isDue) this.#nextMs.set(taskId, nowMs + 1000 / rootsPerSecondMax);
    return isDue;
  }

  #mayTrace(taskId: number): boolean {
    const now = Math.floor(this.#options.clock.monotonicMs() / 1000);
    const [second, count] = this.#traced.get(taskId) ?? [now, 0];
    const traced = second === now ? count + 1 : 1;
    this.#traced.set(taskId, [now, traced]);
    return traced <= tracedPerSecondMax;
  }

  /** Reports the beginning or the end of the root itself, in its spout task. */
  traceRoot(step: RootStep, hi: number, lo: number, taskId: number, messageId: unknown): void {
    if (isMarked(hi)) this.#traceRoot(step, hi, lo, taskId, messageId);
  }

  #traceRoot(step: RootStep, hi: number, lo: number, taskId: number, messageId: unknown): void {
    const { id: component } = getComponent(this.#options.plan, taskId);
    const event = {
      step: step === "timed-out" ? "tree-failed" : step,
      root: formatId(hi, lo),
      component,
      task: taskId,
      messageId: formatValue(messageId),
      timeMs: this.#nowMs(),
    } as const;
    this.#options.onStep(step === "timed-out" ? { ...event, timedOut: true } : event);
    if (step !== "tree-started") this.#trees.delete(toTreeKey(hi, lo));
  }

  traceEmit(tuple: TaskTuple, anchors: readonly TaskTuple[]): void {
    for (const edge of listTracedEdges(tuple)) {
      const above: string[] = [];
      for (const anchor of anchors) {
        for (const { root, edgeHi, edgeLo } of listTracedEdges(anchor))
          if (root.hi === edge.root.hi && root.lo === edge.root.lo) above.push(formatId(edgeHi, edgeLo));
      }
      const tree = this.#getTree(edge.root);
      if (++tree.steps > stepsMax) continue;
      this.#options.onStep({
        step: "emitted",
        root: tree.root,
        id: formatId(edge.edgeHi, edge.edgeLo),
        anchors: above,
        component: tuple.getSourceComponent(),
        task: tuple.sourceTask,
        stream: tuple.getSourceStreamId(),
        toComponent: getComponent(this.#options.plan, tuple.targetTask).id,
        toTask: tuple.targetTask,
        values: this.includesValues ? formatValues(tuple.values) : "",
        timeMs: this.#nowMs(),
      });
    }
  }

  traceTuple(step: "executed" | "acked" | "failed", tuple: TaskTuple): void {
    const { componentId: source, streamId: stream } = tuple.stream;
    for (const edge of listTracedEdges(tuple)) {
      const tree = this.#getTree(edge.root);
      if (++tree.steps > stepsMax) continue;
      const { root } = tree;
      const id = formatId(edge.edgeHi, edge.edgeLo);
      const timeMs = this.#nowMs();
      if (step === "executed") this.#options.onStep({ step, task: tuple.targetTask, source, stream, root, id, timeMs });
      else this.#options.onStep({ step, root, id, timeMs });
    }
  }

  #getTree({ hi, lo }: Root): Tree {
    const key = toTreeKey(hi, lo);
    const known = this.#trees.get(key);
    if (known !== undefined) return known;
    const tree = { root: formatId(hi, lo), steps: 0 };
    this.#trees.set(key, tree);
    if (this.#trees.size > treesMax) this.#trees.delete(this.#trees.keys().next().value as number);
    return tree;
  }

  /**
   * Returns the wall-clock time with sub-millisecond precision, consistent across the workers of a machine. The wall
   * clock has only whole milliseconds, so this adds an offset to the monotonic clock. The largest offset seen is the
   * most accurate, because it was read just after the wall clock ticked.
   */
  #nowMs(): number {
    const { clock } = this.#options;
    const monotonicMs = clock.monotonicMs();
    const aheadMs = clock.nowMs() - monotonicMs;
    if (aheadMs > this.#aheadMs || aheadMs < this.#aheadMs - clockStepMs) this.#aheadMs = aheadMs;
    return Math.round((monotonicMs + this.#aheadMs) * 1000) / 1000;
  }
}

/** Returns the tuple's edge in each traced tree. */
function listTracedEdges(tuple: TaskTuple): ExtraAnchor[] {
  const { root, edgeHi, edgeLo, more } = tuple;
  const own = root?.isMarked ? [{ root, edgeHi, edgeLo }] : [];
  return more === null ? own : [...own, ...more.filter((edge) => edge.root.isMarked)];
}

/** Returns the 44 bits of a traced root's id that are not the mark. */
function toTreeKey(hi: number, lo: number): number {
  return (hi >>> 20) * 2 ** 32 + (lo >>> 0);
}
