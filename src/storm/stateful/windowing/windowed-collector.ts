/** The collector of a windowed bolt anchors emits to all tuples of the current window. */
import type { Anchors, OutputCollector, SystemContext, Tuple, Values } from "../../topology/index.ts";
import type { Emit } from "../anchoring-collector.ts";
import type { FinishedWindows } from "./finished-windows.ts";
import type { WindowContents } from "./windows.ts";

type EmitDirect = (taskId: number, stream: string, anchors: Anchors, values: unknown) => void;

export class WindowedCollector implements OutputCollector {
  /** Set for event-time windows, whose results are emitted again if they fail. */
  finished: FinishedWindows | null = null;
  private readonly collector: OutputCollector;
  private readonly forward: Emit;
  private readonly forwardDirect: EmitDirect;
  private window: Pick<WindowContents<Tuple>, "items"> = { items: [] };
  private readonly context: Pick<SystemContext, "shareAnchors">;
  private isExecuting = false;

  constructor(collector: OutputCollector, context: Pick<SystemContext, "shareAnchors">) {
    this.context = context;
    this.collector = collector;
    this.forward = collector.emit.bind(collector) as Emit;
    this.forwardDirect = collector.emitDirect.bind(collector) as EmitDirect;
  }

  /** Sets the current window. Only an emit without anchors reads its tuples. */
  hold(window: WindowContents<Tuple>): void {
    this.window = window;
    this.isExecuting = true;
  }

  /**
   * Called when the bolt has processed the window. Ends anchor sharing, so later emits anchor to each tuple directly.
   */
  finish(): void {
    this.isExecuting = false;
    this.context.shareAnchors(null);
  }

  /** Returns a window's tuples. Emits that pass the current window's list as their anchors use shared anchors. */
  getTuples(window: Pick<WindowContents<Tuple>, "items">): readonly Tuple[] {
    if (this.isExecuting && window === this.window) this.context.shareAnchors(window.items);
    return window.items;
  }

  private get anchors(): Anchors {
    const items = this.getTuples(this.window);
    // A single anchor is passed without a list, which is faster.
    return items.length === 1 ? (items[0] as Tuple) : items;
  }

  /** Takes `(values)` or `(stream, values)`, or the user's own anchors as in OutputCollector. */
  emit(first: string | Anchors | Values, second?: Anchors | Values, third?: Values): readonly number[] {
    const [stream, anchors, values] = this.readArguments(first, second, third);
    if (this.finished === null) return this.forward(stream, anchors, values);
    return this.finished.sendResult(anchors, () => this.forward(stream, toList(anchors), values));
  }

  emitDirect(taskId: number, first: string | Anchors | Values, second?: Anchors | Values, third?: Values): void {
    const [stream, anchors, values] = this.readArguments(first, second, third);
    if (this.finished === null) this.forwardDirect(taskId, stream, anchors, values);
    else this.finished.sendResult(anchors, () => this.forwardDirect(taskId, stream, toList(anchors), values));
  }

  private readArguments(first: unknown, second: unknown, third: unknown): [string, Anchors, unknown] {
    if (typeof first !== "string")
      return second === undefined ? ["default", this.anchors, first] : ["default", first as Anchors, second];
    return third === undefined ? [first, this.anchors, second] : [first, second as Anchors, third];
  }

  ack(tuple: Tuple): void {
    this.collector.ack(tuple);
  }

  fail(tuple: Tuple): void {
    this.collector.fail(tuple);
  }

  resetTimeout(tuple: Tuple): void {
    this.collector.resetTimeout(tuple);
  }

  reportError(error: Error): void {
    this.collector.reportError(error);
  }
}

/** The engine replaces only anchors that come as a list. */
function toList(anchors: Anchors): readonly Tuple[] {
  return Array.isArray(anchors) ? anchors : [anchors as Tuple];
}
