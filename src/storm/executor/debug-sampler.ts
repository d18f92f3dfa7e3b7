/**
 * Debug sampling (Storm's Nimbus.debug). The event logger gets a share of the tuples that a debugged component emits,
 * and some trees of a debugged spout are traced. While no component is debugged or traced, the emit path does no extra
 * work.
 */
import type { Runtime } from "../../runtime/index.ts";
import type { TupleStep } from "../topology/index.ts";
import type { BoltTask } from "./bolt-task.ts";
import { formatValue, formatValues } from "./event-logger.ts";
import type { EmitSampler } from "./outputs.ts";
import { eventLoggerId, eventLogStream, getComponent, type TopologyPlan } from "./plan.ts";
import { SpoutTask } from "./spout-task.ts";
import { readTracingConf } from "./tracing-conf.ts";
import { TupleTracer } from "./tuple-tracer.ts";

/** Receives the output of debug sampling. */
export interface DebugSink {
  /** Receives one line from the event logger, without a trailing newline. */
  readonly event: (line: string) => void;
  readonly step: (step: TupleStep) => void;
}

export interface DebugSamplerOptions {
  readonly runtime: Pick<Runtime, "clock" | "random">;
  readonly plan: TopologyPlan;
  /** Null if the debug output has no consumer. */
  readonly debugSink: DebugSink | null;
}

interface DebugTarget {
  readonly componentId: string;
  readonly tasks: readonly (SpoutTask | BoltTask)[];
}

export class DebugSampler {
  readonly #options: DebugSamplerOptions;
  #tracer: TupleTracer | null = null;

  constructor(options: DebugSamplerOptions) {
    this.#options = options;
  }

  /** `getPercent` returns a component's sampling percentage, which is the same in all workers. */
  sample(getPercent: (componentId: string) => number, executors: readonly DebugTarget[]): void {
    const { runtime, plan, debugSink } = this.#options;
    if (debugSink === null) return;
    const spouts = [...plan.components.values()].filter(({ kind }) => kind === "spout");
    const tracedShare = readTracingConf(plan.conf)?.share ?? 0;
    if (tracedShare === 0 && !spouts.some(({ id }) => getPercent(id) > 0)) this.#tracer = null;
    else
      this.#tracer ??= new TupleTracer({
        clock: runtime.clock,
        random: runtime.random,
        plan,
        tracedShare,
        onStep: debugSink.step,
      });
    if (this.#tracer !== null)
      this.#tracer.includesValues = [...plan.components.keys()].some((id) => getPercent(id) > 0);
    for (const { componentId, tasks } of executors) {
      const percent = getPercent(componentId);
      const sampler = percent > 0 && plan.components.has(eventLoggerId) ? this.#createSampler(percent) : null;
      for (const task of tasks) {
        task.outputs.tracer = this.#tracer;
        task.outputs.sampleBy(sampler);
        if (task instanceof SpoutTask) task.tracePercent = percent;
      }
    }
  }

  /** Samples each emit at random, as Storm's executors do. */
  #createSampler(percent: number): EmitSampler {
    const { runtime, plan } = this.#options;
    return (outputs, values) => {
      if (runtime.random.float() * 100 >= percent) return;
      const { messageId } = outputs;
      const messageIdText = messageId === null || messageId === undefined ? "" : formatValue(messageId);
      const { id } = getComponent(plan, outputs.taskId);
      outputs.emitUntracked(outputs.stream(eventLogStream), [
        id,
        messageIdText,
        runtime.clock.nowMs(),
        formatValues(values),
      ]);
    };
  }
}
