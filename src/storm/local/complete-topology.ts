/**
 * Runs a topology with mocked spouts to completion for a test, and returns the tuples that each component emitted.
 * Source: Storm's `Testing.completeTopology`.
 */
import { defineError, exitCodes, requireKnownOptions } from "../../platform/base/index.ts";
import { createRealRuntime, type Runtime, stretchTimeout } from "../../runtime/index.ts";
import {
  BaseRichSpout,
  type Conf,
  type ConfLike,
  type EmitInfo,
  type SpoutOutputCollector,
  type StormTopology,
  type TaskHook,
  type TopologyContext,
  toConf,
  validateConf,
} from "../topology/index.ts";
import type { TopologyReport } from "../worker/index.ts";
import { completeWithin } from "./deadline.ts";
import { InProcessTopology } from "./in-process.ts";

/** A tuple that a mocked spout emits. */
export type MockedTuple =
  | readonly unknown[]
  | {
      /** The id of the stream to emit on. A plain list of values goes to `default`. */
      readonly stream: string;
      /** One value for each field of the stream. */
      readonly values: readonly unknown[];
    };

/** The options of `completeTopology`. */
export interface CompleteTopologyOptions {
  /**
   * The tuples that each spout emits instead of its own, by spout id. They are emitted in order and tracked, and are
   * replayed if they fail. Other spouts run normally.
   */
  readonly mockSources: Readonly<Record<string, readonly MockedTuple[]>>;
  /** The topology's conf. A key that is not set keeps its default. */
  readonly conf?: ConfLike;
  /** The runtime that the topology uses. Default: the real runtime. */
  readonly runtime?: Runtime;
  /**
   * The milliseconds that the run may take before SL-DEADLINE is thrown.
   * Default: 30,000 times `STORM_LAB_TIMEOUT_FACTOR`.
   */
  readonly deadlineMs?: number;
}

/** A tuple that a component has emitted. */
export interface EmittedTuple {
  /** The id of the stream. */
  readonly stream: string;
  /** The id of the task that emitted the tuple. */
  readonly taskId: number;
  /** The values, in the order of the stream's fields. */
  readonly values: readonly unknown[];
}

/** The result of `completeTopology`. */
export interface CompletedTopology {
  /** Returns the tuples that a component has emitted on one stream (default `default`), in order. */
  emitted(componentId: string, stream?: string): readonly EmittedTuple[];
  /** The counters and published results at the end of the run. */
  readonly report: TopologyReport;
}

/**
 * Runs a topology with mocked spouts to completion, and returns what its components have emitted. Throws
 * SL-MOCK-SOURCE, SL-DEADLINE and errors of user code.
 *
 * @example
 * const builder = new TopologyBuilder();
 * builder.setSpout("lines", new FileSpout("texts"));
 * const topology = builder.createTopology();
 * const completed = await completeTopology(topology, { mockSources: { lines: [["a b", "a.txt"]] } });
 * completed.emitted("lines").length; // 1
 */
export async function completeTopology(
  topology: StormTopology,
  options: CompleteTopologyOptions,
): Promise<CompletedTopology> {
  requireKnownOptions("completeTopology", options, { mockSources: true, conf: true, runtime: true, deadlineMs: true });
  const runtime = options.runtime ?? createRealRuntime({ name: "complete-topology", self: { command: [] } });
  const recorder = new Recorder();
  const conf = toConf(options.conf);
  validateConf(conf, { en: "the topology configuration", zh: "topology 配置" });
  const running = await InProcessTopology.start({
    runtime,
    topologyId: "complete-topology",
    name: "complete-topology",
    conf,
    topology: mockSpouts(topology, options.mockSources),
    workers: (conf["topology.workers"] as number | undefined) ?? 1,
    codeDirectory: ".",
    hooks: [recorder],
    sendsLastTicks: true,
  });
  try {
    await completeWithin(
      runtime,
      running.completed,
      "complete-topology",
      options.deadlineMs ?? stretchTimeout(runtime.timers, 30_000),
    );
    return { emitted: (id, stream = "default") => recorder.listEmits(id, stream), report: running.report() };
  } finally {
    await running.stop();
  }
}

/** Records every emit of every task. */
class Recorder implements TaskHook {
  private readonly emits: Array<EmittedTuple & { readonly componentId: string }> = [];
  private readonly componentOfTask = new Map<number, string>();

  prepare(_conf: Conf, context: TopologyContext): void {
    this.componentOfTask.set(context.thisTaskId, context.thisComponentId);
  }

  emit({ taskId, stream, values }: EmitInfo): void {
    this.emits.push({ componentId: this.componentOfTask.get(taskId) ?? "", taskId, stream, values });
  }

  listEmits(componentId: string, stream: string): EmittedTuple[] {
    return this.emits
      .filter((emit) => emit.componentId === componentId && emit.stream === stream)
      .map(({ taskId, values }) => ({ stream, taskId, values }));
  }
}

class MockedSpout extends BaseRichSpout {
  private readonly queue: Array<readonly [number, MockedTuple]>;
  private readonly tuples: readonly MockedTuple[];
  private collector!: SpoutOutputCollector;

  constructor(tuples: readonly MockedTuple[]) {
    super();
    this.tuples = tuples;
    this.queue = [...tuples.entries()];
  }

  override open(_conf: Conf, context: TopologyContext, collector: SpoutOutputCollector): void {
    this.collector = collector;
    // Only the first task emits, so that the tuples arrive once and in order at any parallelism.
    if (context.thisTaskIndex > 0) this.queue.length = 0;
  }

  override nextTuple(): void {
    const next = this.queue.shift();
    if (next === undefined) {
      this.collector.exhausted();
      return;
    }
    const [index, tuple] = next;
    if ("stream" in tuple) this.collector.emit(tuple.stream, tuple.values, index);
    else this.collector.emit(tuple, index);
  }

  override fail(messageId: unknown): void {
    const index = messageId as number;
    this.queue.push([index, this.tuples[index] as MockedTuple]);
  }
}

function mockSpouts(topology: StormTopology, mockSources: CompleteTopologyOptions["mockSources"]): StormTopology {
  const spouts = topology.description.components
    .filter((component) => component.kind === "spout")
    .map((spout) => spout.id);
  for (const id of Object.keys(mockSources)) if (!spouts.includes(id)) throw noSuchSpoutError(id, spouts);
  return {
    ...topology,
    makeComponent: (id) => {
      const tuples = Object.hasOwn(mockSources, id) ? mockSources[id] : undefined;
      return tuples === undefined ? topology.makeComponent(id) : new MockedSpout(tuples);
    },
  };
}

const noSuchSpoutError = defineError({
  code: "SL-MOCK-SOURCE",
  meaning: { en: "A mocked source is not a spout of the topology.", zh: "mock 的数据源不是这个 topology 的 spout。" },
  hint: { en: "correct the id", zh: "请更正 id" },
  exitCode: exitCodes.usage,
  describe: (id: string, spouts: readonly string[]) => ({
    what: {
      en: `mockSources refers to "${id}", but the topology has no such spout`,
      zh: `mockSources 指定了“${id}”，但 topology 中不存在该 spout`,
    },
    why: { en: `available spouts: ${spouts.join(", ")}`, zh: `现有 spout：${spouts.join(", ")}` },
  }),
});
