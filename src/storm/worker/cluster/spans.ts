/**
 * Turns the steps of traced tuples into OpenTelemetry spans, in the JSON form of OTLP. All ids derive from those of
 * roots and edges, so the spans of several workers fit together. Source of names and attributes: docs/Tracing.md of
 * Storm 3.2. This code is pure.
 */
import { createHash } from "node:crypto";
import { getComponent, type TopologyPlan } from "../../executor/index.ts";
import type { TupleStep } from "../../topology/index.ts";

export interface SpansOptions {
  readonly plan: TopologyPlan;
  readonly topology: { readonly id: string; readonly name: string };
  readonly worker: { readonly host: string; readonly port: number };
  /** Receives a finished span as JSON, built by concatenation because that is much faster than `JSON.stringify`. */
  readonly ended: (span: string) => void;
}

type Step<Name> = TupleStep & { readonly step: Name };

/** Status code 2 is OpenTelemetry's STATUS_CODE_ERROR. */
const failure = ',"status":{"code":2}';
/** Above this many open spans, the oldest tuple is assumed never to be acked. */
const openMax = 2000;
/** The W3C's Trace Context, version 00. */
const traceparent = /\b00-([0-9a-f]{32})-([0-9a-f]{16})-[0-9a-f]{2}\b/;

export class Spans {
  readonly #options: SpansOptions;
  /** The first half of each trace's id. The second half is the root's id. */
  readonly #prefix: string;
  /** Tuples that are executed and not acked yet, by root and edge, oldest first. */
  readonly #executed = new Map<string, Step<"executed">>();
  /** When each pending root was emitted. */
  readonly #rootedMs = new Map<string, number>();
  /** The attributes of `execute` spans, by task and input. */
  readonly #attributes = new Map<string, string>();

  constructor(options: SpansOptions) {
    this.#options = options;
    this.#prefix = createHash("sha256").update(options.topology.id).digest("hex").slice(0, 16);
  }

  add(step: TupleStep): void {
    if (step.step === "emitted") this.#onEmitted(step);
    else if (step.step === "executed") {
      this.#executed.set(step.root + step.id, step);
      if (this.#executed.size > openMax) this.expire(this.#executed.values().next().value?.timeMs ?? 0);
    } else if ("messageId" in step) this.#onRootStep(step);
    else this.#onSettled(step);
  }

  /** Ends the spans of tuples that were executed up to this time and never acked. Their duration is zero. */
  expire(untilMs: number): void {
    for (const step of this.#executed.values()) {
      if (step.timeMs > untilMs) return;
      this.#endExecution(step, step.timeMs);
    }
  }

  #onRootStep(step: Step<"tree-started" | "completed" | "tree-failed">): void {
    const { root, component, timeMs } = step;
    if (step.step === "tree-started") {
      this.#rootedMs.set(root, timeMs);
      const [, traceId, spanId] = traceparent.exec(step.messageId) ?? [];
      const link = traceId === undefined ? "" : formatLinks([{ traceId, spanId }]);
      this.#end(root, [root, ""], `${component} emit`, [timeMs, timeMs], link);
      return;
    }
    const startMs = this.#rootedMs.get(root) ?? timeMs;
    this.#rootedMs.delete(root);
    let outcome = "ack";
    if (step.step !== "completed") outcome = step.timedOut === true ? "timeout" : "fail";
    const latency = `,"attributes":[{"key":"storm.tuple.latency_ms","value":{"doubleValue":${timeMs - startMs}}}]`;
    const more = outcome === "ack" ? latency : latency + failure;
    this.#end(root, [deriveSpanId(root, 1), root], `${component} ${outcome}`, [startMs, timeMs], more);
  }

  /**
   * Records a span for a bolt's emit. It links the anchor's execution to the new tuple's execution, whose worker does
   * not know the anchor.
   */
  #onEmitted({ root, id, component, anchors: [first, ...others], timeMs }: Step<"emitted">): void {
    if (first === undefined) return;
    const more =
      others.length === 0 ? "" : formatLinks(others.map((spanId) => ({ traceId: this.#prefix + root, spanId })));
    this.#end(root, [deriveSpanId(id, 1), first], `${component} emit`, [timeMs, timeMs], more);
  }

  #onSettled({ step, root, id, timeMs }: Step<"acked" | "failed">): void {
    const executed = this.#executed.get(root + id);
    if (executed === undefined) return;
    const component = this.#endExecution(executed, timeMs);
    if (step === "failed") this.#end(root, [deriveSpanId(id, 2), id], `${component} fail`, [timeMs, timeMs], failure);
  }

  /** Ends the span of a tuple's execution, and returns the id of the bolt that executed it. */
  #endExecution({ root, id, task, source, stream, timeMs }: Step<"executed">, endMs: number): string {
    this.#executed.delete(root + id);
    const { plan, topology, worker } = this.#options;
    const component = getComponent(plan, task).id;
    const key = `${task} ${source}\n${stream}`;
    const attributes =
      this.#attributes.get(key) ??
      formatAttributes({
        "storm.topology.name": topology.name,
        "storm.topology.id": topology.id,
        "storm.component.id": component,
        "storm.task.id": task,
        "storm.source.component.id": source,
        "storm.source.stream.id": stream,
        "storm.worker.host": worker.host,
        "storm.worker.port": worker.port,
      });
    this.#attributes.set(key, attributes);
    const parent = plan.components.get(source)?.kind === "spout" ? root : deriveSpanId(id, 1);
    this.#end(root, [id, parent], `${component} execute`, [timeMs, endMs], `,${attributes}`);
    return component;
  }

  /** `more` holds further fields, each after a comma. The kind is SPAN_KIND_INTERNAL. */
  #end(root: string, ids: readonly [string, string], name: string, ms: readonly [number, number], more: string): void {
    const idFields = `"traceId":"${this.#prefix}${root}","spanId":"${ids[0]}","parentSpanId":"${ids[1]}"`;
    const times = `"startTimeUnixNano":"${formatNanoseconds(ms[0])}","endTimeUnixNano":"${formatNanoseconds(ms[1])}"`;
    this.#options.ended(`{${idFields},"name":${JSON.stringify(name)},"kind":1,${times}${more}}`);
  }
}

/** Returns the field `attributes`. Numbers must be whole. */
export function formatAttributes(values: Readonly<Record<string, string | number>>): string {
  const all = Object.entries(values).map(([key, value]) => ({
    key,
    value: typeof value === "string" ? { stringValue: value } : { intValue: `${value}` },
  }));
  return `"attributes":${JSON.stringify(all)}`;
}

function formatLinks(spans: readonly object[]): string {
  return `,"links":${JSON.stringify(spans)}`;
}

/** Derives the id of an additional span for the same tuple or root. */
function deriveSpanId(id: string, number: 1 | 2): string {
  return (Number.parseInt(id.charAt(0), 16) ^ number).toString(16) + id.slice(1);
}

/** Formats the time in two parts, because converting two small numbers to strings is much faster than one large one. */
function formatNanoseconds(timeMs: number): string {
  const us = Math.round(timeMs * 1000);
  return `${Math.floor(us / 1e6) | 0}${`${(us % 1e6) | 0}`.padStart(6, "0")}000`;
}
