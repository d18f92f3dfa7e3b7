/** The collector of a windowed bolt anchors emits to all tuples of the current window. */
import type { Anchors, OutputCollector, SystemContext, Tuple, Values } from "../../topology/index.ts";
import type { Emit, EmitDirect } from "../anchoring-collector.ts";
import type { WindowContents } from "./windows.ts";

export class WindowedCollector implements OutputCollector {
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
    if (typeof first !== "string")
      return second === undefined ? this.forward(this.anchors, first) : this.forward(first, second);
    return third === undefined ? this.forward(first, this.anchors, second) : this.forward(first, second, third);
  }

  emitDirect(taskId: number, first: string | Anchors | Values, second?: Anchors | Values, third?: Values): void {
    if (typeof first !== "string") {
      if (second === undefined) this.forwardDirect(taskId, this.anchors, first);
      else this.forwardDirect(taskId, first, second);
    } else if (third === undefined) this.forwardDirect(taskId, first, this.anchors, second);
    else this.forwardDirect(taskId, first, second, third);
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
