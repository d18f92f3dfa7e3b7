/** `LocalCluster` runs topologies in this process, for programs and tests. Source: Storm, Local mode. */

import {
  defineError,
  exitCodes,
  formatErrorLine,
  requireKnownOptions,
  type StormLabError,
} from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import { detectLanguage } from "../../platform/i18n/language.ts";
import { createRealRuntime, type Runtime, stretchTimeout } from "../../runtime/index.ts";
import { type ConfLike, type StormTopology, toConf, validateConf, validateTopologyName } from "../topology/index.ts";
import { beginLocalRun, getLocalSubmissionReceiver } from "../user-code/index.ts";
import type { TopologyReport } from "../worker/index.ts";
import { completeWithin } from "./deadline.ts";
import { InProcessTopology } from "./in-process.ts";

/** The options of a LocalCluster. */
export interface LocalClusterOptions {
  /** The runtime to use. A simulated runtime provides virtual time. Default: the real runtime. */
  readonly runtime?: Runtime;
  /** Called with errors that components report or throw, and with transport errors. By default they are logged. */
  readonly onError?: (error: StormLabError) => void;
}

/** A submitted topology. */
export interface LocalTopology {
  /** The name under which the topology was submitted. */
  readonly name: string;
  /** Works like `LocalCluster.waitForCompletion`. */
  waitForCompletion(deadlineMs?: number): Promise<TopologyReport>;
  /** Returns the current counters and published results, without waiting. */
  report(): TopologyReport;
  /** Lets the spouts emit again after `deactivate`. */
  activate(): void;
  /** Stops the calls of `nextTuple`. Tuples that are in flight are still processed. */
  deactivate(): void;
  /** Stops the topology, like `LocalCluster.killTopology`. Throws SL-TOPOLOGY-UNKNOWN if it is already killed. */
  kill(): Promise<void>;
}

/**
 * Runs topologies in this process, for programs and tests.
 *
 * @example
 * const builder = new TopologyBuilder();
 * builder.setSpout("lines", new FileSpout("texts"));
 * await using cluster = new LocalCluster();
 * const topology = await cluster.submitTopology("read-lines", null, builder.createTopology());
 * const report = await topology.waitForCompletion();
 */
export class LocalCluster implements AsyncDisposable {
  readonly #runtime: Runtime;
  readonly #onError: (error: StormLabError) => void;
  readonly #running = new Map<string, InProcessTopology>();
  readonly #overs = new Map<string, () => void>();
  #submitted = 0;

  /** Creates an empty cluster in this process. Stop it with `shutdown`, or declare it with `await using`. */
  constructor(options: LocalClusterOptions = {}) {
    requireKnownOptions("LocalCluster", options, { runtime: true, onError: true });
    this.#runtime = options.runtime ?? createRealRuntime({ name: "local", self: { command: [] } });
    this.#onError = options.onError ?? ((error) => this.#runtime.log.error(formatErrorLine(error)));
  }

  /**
   * Runs the topology until it is killed. The conf's `topology.workers` (default 1) sets the number of logical workers.
   * Throws SL-TOPOLOGY-NAME, SL-TOPOLOGY-EXISTS and SL-CONF-VALUE.
   */
  async submitTopology(name: string, conf: ConfLike | null, topology: StormTopology): Promise<LocalTopology> {
    validateTopologyName(name);
    const plain = toConf(conf);
    validateConf(plain, { en: "the topology configuration", zh: "topology 配置" });
    const receive = getLocalSubmissionReceiver();
    if (receive !== null) await receive({ name, conf, topology, progressBar: false });
    if (this.#running.has(name)) throw topologyExistsError(name);
    const language = detectLanguage(undefined, this.#runtime.processes.environment);
    for (const warning of topology.description.warnings) this.#runtime.log.warn(warning[language]);
    const started = await InProcessTopology.start({
      runtime: this.#runtime,
      topologyId: `${name}-${++this.#submitted}-${Math.floor(this.#runtime.clock.nowMs() / 1000)}`,
      name,
      conf: plain,
      topology,
      workers: (plain["topology.workers"] as number | undefined) ?? 1,
      codeDirectory: dirname(process.argv[1] ?? "."),
      onError: this.#onError,
    });
    started.completed.catch((error: StormLabError) => this.#onError(error));
    this.#running.set(name, started);
    this.#overs.set(name, beginLocalRun());
    return {
      name,
      waitForCompletion: (deadlineMs) => this.waitForCompletion(name, deadlineMs),
      report: () => started.report(),
      activate: () => started.activate(),
      deactivate: () => started.deactivate(),
      kill: () => this.killTopology(name),
    };
  }

  /**
   * Waits until every spout task has called `exhausted()` and nothing is pending or queued. `deadlineMs`: default
   * 60,000 times `STORM_LAB_TIMEOUT_FACTOR`. Throws SL-TOPOLOGY-UNKNOWN, SL-DEADLINE and errors of user code.
   */
  async waitForCompletion(name: string, deadlineMs?: number): Promise<TopologyReport> {
    const topology = this.#getRunning(name);
    await completeWithin(
      this.#runtime,
      topology.completed,
      name,
      deadlineMs ?? stretchTimeout(this.#runtime.timers, 60_000),
    );
    return topology.report();
  }

  /** Stops the topology's tasks, then closes spouts and cleans up bolts. Throws SL-TOPOLOGY-UNKNOWN. */
  async killTopology(name: string): Promise<void> {
    const topology = this.#getRunning(name);
    this.#running.delete(name);
    try {
      await topology.stop();
    } finally {
      this.#overs.get(name)?.();
      this.#overs.delete(name);
    }
  }

  /** Kills all running topologies, one after the other, like Storm's `LocalCluster.shutdown`. */
  async shutdown(): Promise<void> {
    for (const name of [...this.#running.keys()]) await this.killTopology(name);
  }

  /** Calls `shutdown` at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.shutdown();
  }

  #getRunning(name: string): InProcessTopology {
    const topology = this.#running.get(name);
    if (topology !== undefined) return topology;
    throw topologyUnknownError(name, this.#running);
  }
}

const topologyExistsError = defineError({
  code: "SL-TOPOLOGY-EXISTS",
  meaning: { en: "A topology with this name is already running.", zh: "已经有同名的 topology 在运行。" },
  hint: { en: "Kill it first, or choose another name.", zh: "请先终止该 topology，或改用其他名称。" },
  exitCode: exitCodes.conflict,
  describe: (name: string) => ({
    what: {
      en: `topology "${name}" is already running in this LocalCluster`,
      zh: `topology“${name}”已在此 LocalCluster 中运行`,
    },
    why: { en: "topology names must be unique within a cluster", zh: "同一集群中的 topology 不能重名" },
    hint: {
      en: `call \`await cluster.killTopology("${name}")\` first, or choose another name`,
      zh: `请先调用 \`await cluster.killTopology("${name}")\`，或改用其他名称`,
    },
  }),
});

const topologyUnknownError = defineError({
  code: "SL-TOPOLOGY-UNKNOWN",
  meaning: { en: "No topology with this name is running.", zh: "指定名称的 topology 未在运行。" },
  hint: { en: "submit it first, or correct the name", zh: "请先提交该 topology，或更正名称" },
  exitCode: exitCodes.noCluster,
  describe: (name: string, running: Map<string, InProcessTopology>) => ({
    what: { en: `topology "${name}" is not running in this local cluster`, zh: `本地集群中不存在 topology“${name}”` },
    why:
      running.size === 0
        ? { en: "no topologies are running", zh: "当前没有正在运行的 topology" }
        : {
            en: `running topologies: ${[...running.keys()].join(", ")}`,
            zh: `正在运行的 topology：${[...running.keys()].join(", ")}`,
          },
  }),
});
