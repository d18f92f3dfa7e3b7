/**
 * Sends a worker's spans to a collector once a second, by OTLP over HTTP with JSON.
 * A slow or absent collector never holds up tuples.
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Runtime, Timer } from "../../../runtime/index.ts";
import { exchangeHttp } from "../../client/index.ts";
import type { TracingConf } from "../../executor/index.ts";
import type { TupleStep } from "../../topology/index.ts";
import { formatAttributes, Spans, type SpansOptions } from "./spans.ts";

const sendEveryMs = 1000;
const requestTimeoutMs = 5000;
/** Spans beyond this limit are dropped. It holds about 8,000, four times the queue of OpenTelemetry's exporters. */
const waitingBytesMax = 4 * 1024 * 1024;
/** Steps are converted in batches, so that the conversion code stays in the CPU cache. */
const batchSteps = 1024;
const warnEveryMs = 60_000;

export class SpanExporter {
  readonly #runtime: Runtime;
  readonly #tracing: TracingConf;
  readonly #spans: Spans;
  readonly #timer: Timer;
  #steps: TupleStep[] = [];
  /** The pending spans, each preceded by a comma. A buffer avoids strings, which the garbage collector would copy. */
  readonly #waiting = Buffer.allocUnsafeSlow(waitingBytesMax);
  #waitingBytes = 0;
  #sending: Promise<void> | null = null;
  #warnedMs = Number.NEGATIVE_INFINITY;

  constructor(runtime: Runtime, tracing: TracingConf, of: Omit<SpansOptions, "ended">) {
    this.#runtime = runtime;
    this.#tracing = tracing;
    const onSpanEnd = (span: string): void => {
      // A character takes at most three bytes.
      if (this.#waitingBytes + 3 * span.length < waitingBytesMax)
        this.#waitingBytes += this.#waiting.write(`,${span}`, this.#waitingBytes);
      else this.#warn("there are too many spans; lower OTEL_TRACES_SAMPLER_ARG");
    };
    this.#spans = new Spans({ ...of, ended: onSpanEnd });
    const timeoutMs = Number(of.plan.conf["topology.message.timeout.secs"]) * 1000;
    this.#timer = runtime.timers.every(sendEveryMs, () => {
      this.#buildSpans();
      this.#spans.expire(runtime.clock.nowMs() - timeoutMs);
      this.#sending ??= this.#send().finally(() => (this.#sending = null));
    });
  }

  add(step: TupleStep): void {
    if (this.#steps.push(step) === batchSteps) this.#buildSpans();
  }

  /** Sends the remaining spans. */
  async close(): Promise<void> {
    this.#timer.cancel();
    this.#buildSpans();
    this.#spans.expire(Number.POSITIVE_INFINITY);
    await Promise.all([this.#sending, this.#send()]);
  }

  #buildSpans(): void {
    for (const step of this.#steps) this.#spans.add(step);
    this.#steps = [];
  }

  /** Never rejects. Spans that the collector does not accept are dropped. */
  async #send(): Promise<void> {
    if (this.#waitingBytes === 0) return;
    const resource = `"resource":{${formatAttributes({ "service.name": this.#tracing.service })}}`;
    const head = Buffer.from(`{"resourceSpans":[{${resource},"scopeSpans":[{"scope":{"name":"storm-lab"},"spans":[`);
    const body = Buffer.concat([head, this.#waiting.subarray(1, this.#waitingBytes), Buffer.from("]}]}]}")]);
    this.#waitingBytes = 0;
    try {
      const { protocol, hostname, port, pathname, search } = new URL(this.#tracing.endpoint);
      if (protocol !== "http:") throw new Error("the endpoint must start with http:");
      await exchangeHttp(this.#runtime, {
        host: hostname.replace(/^\[(.*)\]$/, "$1"),
        port: Number(port || 80),
        method: "POST",
        target: pathname + search,
        headers: { "Content-Type": "application/json" },
        body,
        connectTimeoutMs: requestTimeoutMs,
        silenceMs: requestTimeoutMs,
        onHead: ({ status }) => {
          if (status >= 300) throw new Error(`the collector responded with ${status}`);
        },
        onBody: () => {},
      });
    } catch (error) {
      this.#warn(`${getErrorMessage(error)}; check OTEL_EXPORTER_OTLP_ENDPOINT in topology.environment`);
    }
  }

  #warn(why: string): void {
    const { clock, log } = this.#runtime;
    if (clock.monotonicMs() - this.#warnedMs < warnEveryMs) return;
    this.#warnedMs = clock.monotonicMs();
    log.warn(`Dropping trace spans: ${why}`);
  }
}
