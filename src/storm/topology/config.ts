/** Storm's conf keys for topologies: their defaults and their permitted values. Source: Storm's defaults.yaml, 2.8. */

import { confValueError, padLatinStart } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

/** Keys and values, as in storm.yaml. */
export type Conf = Readonly<Record<string, unknown>>;

/** The defaults of the topology keys, by Storm's names. Keys that start with `storm-lab.` exist only in storm-lab. */
export const topologyDefaults: Conf = {
  "topology.workers": 1,
  "topology.acker.executors": null,
  "topology.eventlogger.executors": 0,
  "topology.tasks": null,
  "topology.max.task.parallelism": null,
  "topology.message.timeout.secs": 30,
  "topology.enable.message.timeouts": true,
  "topology.max.spout.pending": null,
  "topology.debug": false,
  "topology.tick.tuple.freq.secs": null,
  "topology.stats.sample.rate": 0.05,
  "topology.executor.receive.buffer.size": 32768,
  "topology.disable.loadaware.messaging": false,
  "topology.localityaware.higher.bound": 0.8,
  "topology.localityaware.lower.bound": 0.2,
  "topology.sleep.spout.wait.strategy.time.ms": 1,
  "topology.error.throttle.interval.secs": 10,
  "topology.max.error.report.per.interval": 5,
  "topology.backpressure.check.millis": 50,
  "topology.multilang.serializer": "org.apache.storm.multilang.JsonSerializer",
  "topology.shellbolt.max.pending": 100,
  "topology.subprocess.timeout.secs": null,
  "topology.trident.batch.emit.interval.millis": 500,
  "topology.state.checkpoint.interval.ms": 1000,
  "topology.state.provider": "org.apache.storm.state.InMemoryKeyValueStateProvider",
  "topology.state.provider.config": null,
  "storm-lab.state.changelog": false,
  "storm-lab.state.database": null,
  "storm-lab.subprocess.memory.max.mb": 4096,
  "storm-lab.task.execute.max.in.flight": 1,
  "storm-lab.worker.threads": null,
  "storm-lab.worker.thread.memory.max.mb": 2048,
  "storm-lab.executor.hang.secs": null,
  "storm-lab.topology.host": null,
};

/**
 * A builder for a topology's configuration, like Storm's `Config`. A plain object works just as well.
 *
 * @example
 * const conf = new Config().setNumWorkers(2).setMaxSpoutPending(1000);
 * conf.put(Config.TOPOLOGY_MESSAGE_TIMEOUT_SECS, 60);
 */
export class Config {
  /** The number of worker processes. Default: 1. */
  static readonly TOPOLOGY_WORKERS = "topology.workers";
  /** The number of ackers, which track tuple trees. 0 turns tracking off. Default: as many as workers. */
  static readonly TOPOLOGY_ACKER_EXECUTORS = "topology.acker.executors";
  /** The number of event loggers, which write sampled tuples to a log. Null means as many as workers. Default: 0. */
  static readonly TOPOLOGY_EVENTLOGGER_EXECUTORS = "topology.eventlogger.executors";
  /** The number of a component's tasks. Default: its parallelism hint. */
  static readonly TOPOLOGY_TASKS = "topology.tasks";
  /** The maximum number of tasks that a component may have. Default: no limit. */
  static readonly TOPOLOGY_MAX_TASK_PARALLELISM = "topology.max.task.parallelism";
  /** The seconds that a tuple tree may take before the spout's `fail` is called. Default: 30. */
  static readonly TOPOLOGY_MESSAGE_TIMEOUT_SECS = "topology.message.timeout.secs";
  /** False if a tuple never fails because it takes too long. Default: true. */
  static readonly TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS = "topology.enable.message.timeouts";
  /**
   * The maximum number of tracked tuples that a spout task may have pending. Default: no limit; in Trident, 1 batch.
   */
  static readonly TOPOLOGY_MAX_SPOUT_PENDING = "topology.max.spout.pending";
  /**
   * True if Apache Storm's workers log every tuple. The workers of storm-lab do not; see `setDebug`. Default: false.
   */
  static readonly TOPOLOGY_DEBUG = "topology.debug";
  /** The seconds between the tick tuples that a bolt gets; see `Constants`. Default: no ticks. */
  static readonly TOPOLOGY_TICK_TUPLE_FREQ_SECS = "topology.tick.tuple.freq.secs";
  /** The share of tuples whose latency is measured, above 0 and up to 1. Counts are exact. Default: 0.05. */
  static readonly TOPOLOGY_STATS_SAMPLE_RATE = "topology.stats.sample.rate";
  /**
   * The maximum number of tuples that an executor's queue holds before its senders must wait. Default: 32768, but
   * storm-lab uses at most 2048.
   */
  static readonly TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE = "topology.executor.receive.buffer.size";
  /** True if a shuffle grouping ignores the locality and load of tasks. Default: false. */
  static readonly TOPOLOGY_DISABLE_LOADAWARE_MESSAGING = "topology.disable.loadaware.messaging";
  /** The milliseconds between the checkpoints of stateful bolts. Default: 1000. */
  static readonly TOPOLOGY_STATE_CHECKPOINT_INTERVAL = "topology.state.checkpoint.interval.ms";
  /**
   * Where stateful bolts store their states: `sqlite`, `redis` or `memory`. By default, and with the name of Storm's
   * default class, they are in the cluster's ZooKeeper.
   */
  static readonly TOPOLOGY_STATE_PROVIDER = "topology.state.provider";
  /** The settings of the state provider, as a string. Default: none. */
  static readonly TOPOLOGY_STATE_PROVIDER_CONFIG = "topology.state.provider.config";
  /**
   * True if stateful bolts save their states as changelogs, not as a row for each key. Default: false. Storm has no
   * such key.
   */
  static readonly STORM_LAB_STATE_CHANGELOG = "storm-lab.state.changelog";
  /** How many asynchronous `execute` calls of one task may overlap. Default: 1. Storm has no such key. */
  static readonly STORM_LAB_TASK_EXECUTE_MAX_IN_FLIGHT = "storm-lab.task.execute.max.in.flight";

  private readonly values = new Map<string, unknown>();

  /**
   * Sets any key, Storm's or your own; components read it in `conf`. Like all setters it checks nothing:
   * a value that is not permitted throws SL-CONF-VALUE when the topology is submitted or run.
   */
  put(key: string, value: unknown): this {
    this.values.set(key, value);
    return this;
  }

  /**
   * Sets the number of worker processes (`topology.workers`): an integer above 0.
   * Each takes one slot of a supervisor. Default: 1.
   */
  setNumWorkers(workers: number): this {
    return this.put(Config.TOPOLOGY_WORKERS, workers);
  }

  /**
   * Sets the number of ackers (`topology.acker.executors`). With 0, tuples are acked as soon as they are emitted,
   * and nothing is guaranteed. Default: as many as workers.
   */
  setNumAckers(executors: number): this {
    return this.put(Config.TOPOLOGY_ACKER_EXECUTORS, executors);
  }

  /**
   * Limits how many tuples each spout task may have emitted that are not yet acked or
   * failed (`topology.max.spout.pending`): an integer above 0. At the limit, `nextTuple` is not called.
   * Only tuples with a message id count. Default: no limit. In Trident it counts batches, and the default is 1.
   *
   * @example
   * new Config().setMaxSpoutPending(1000);
   */
  setMaxSpoutPending(tuples: number): this {
    return this.put(Config.TOPOLOGY_MAX_SPOUT_PENDING, tuples);
  }

  /**
   * Sets the seconds that a tuple and all tuples anchored to it may take (`topology.message.timeout.secs`):
   * a number above 0. After that, the spout's `fail` is called. Time in queues counts too. Default: 30.
   *
   * @example
   * new Config().setMessageTimeoutSecs(60);
   */
  setMessageTimeoutSecs(seconds: number): this {
    return this.put(Config.TOPOLOGY_MESSAGE_TIMEOUT_SECS, seconds);
  }

  /**
   * Limits the number of tasks of each component (`topology.max.task.parallelism`): an integer above 0.
   * Default: no limit.
   */
  setMaxTaskParallelism(tasks: number): this {
    return this.put(Config.TOPOLOGY_MAX_TASK_PARALLELISM, tasks);
  }

  /**
   * Sets `topology.debug`, with which Apache Storm's workers log every tuple. The workers of storm-lab accept the key,
   * but log nothing more. To see a task's tuples there, use `TopologyContext.addTaskHook`. Default: false.
   */
  setDebug(on: boolean): this {
    return this.put(Config.TOPOLOGY_DEBUG, on);
  }

  /**
   * Sets the share of tuples whose latency is measured (`topology.stats.sample.rate`): above 0 and up to 1.
   * Unlike in Storm, counts are always exact. Default: 0.05.
   */
  setStatsSampleRate(rate: number): this {
    return this.put(Config.TOPOLOGY_STATS_SAMPLE_RATE, rate);
  }

  /** Returns a plain object with the keys that were set, without defaults. */
  toConf(): Conf {
    return Object.fromEntries(this.values);
  }
}

/** A topology configuration: a plain object or a `Config`. */
export type ConfLike = Conf | Config;

export function toConf(conf: ConfLike | null | undefined): Conf {
  if (conf === null || conf === undefined) return {};
  return isConfig(conf) ? conf.toConf() : conf;
}

/** Later confs override earlier ones. The result is frozen. */
export function mergeConf(...confs: readonly Conf[]): Conf {
  return Object.freeze(Object.assign({}, ...confs));
}

export interface ConfRule {
  /** Describes the valid values, as a phrase that follows "must be". */
  readonly wants: Text;
  isValid(value: unknown): boolean;
}

const positiveInteger: ConfRule = {
  wants: { en: "a positive integer", zh: "大于 0 的整数" },
  isValid: (v) => Number.isInteger(v) && (v as number) > 0,
};
const naturalNumber: ConfRule = {
  wants: { en: "a non-negative integer", zh: "不小于 0 的整数" },
  isValid: (v) => Number.isInteger(v) && (v as number) >= 0,
};
const positive: ConfRule = {
  wants: { en: "a positive number", zh: "大于 0 的数" },
  isValid: (v) => Number.isFinite(v) && (v as number) > 0,
};
const fraction: ConfRule = {
  wants: { en: "a number greater than 0 and at most 1", zh: "大于 0 且不超过 1 的数" },
  isValid: (v) => positive.isValid(v) && (v as number) <= 1,
};
const yesOrNo: ConfRule = {
  wants: { en: "true or false", zh: "布尔值 true 或 false" },
  isValid: (v) => typeof v === "boolean",
};
const className: ConfRule = { wants: { en: "a class name", zh: "类名" }, isValid: (v) => typeof v === "string" };

/** The permitted values of these keys. Null is permitted too if it is the default. */
export const topologyRules: Readonly<Record<string, ConfRule>> = {
  "topology.workers": positiveInteger,
  "topology.acker.executors": naturalNumber,
  "topology.eventlogger.executors": {
    wants: { en: `${naturalNumber.wants.en}, or null`, zh: `${naturalNumber.wants.zh}，或 null` },
    isValid: (v) => v === null || naturalNumber.isValid(v),
  },
  "topology.tasks": positiveInteger,
  "topology.max.task.parallelism": positiveInteger,
  "topology.message.timeout.secs": positive,
  "topology.enable.message.timeouts": yesOrNo,
  "topology.max.spout.pending": positiveInteger,
  "topology.debug": yesOrNo,
  "topology.tick.tuple.freq.secs": positive,
  "topology.stats.sample.rate": fraction,
  "topology.executor.receive.buffer.size": positiveInteger,
  "topology.disable.loadaware.messaging": yesOrNo,
  "topology.localityaware.higher.bound": fraction,
  "topology.localityaware.lower.bound": fraction,
  "topology.sleep.spout.wait.strategy.time.ms": positive,
  "topology.error.throttle.interval.secs": positive,
  "topology.max.error.report.per.interval": positiveInteger,
  "topology.backpressure.check.millis": positive,
  "topology.multilang.serializer": className,
  "topology.shellbolt.max.pending": positiveInteger,
  "topology.subprocess.timeout.secs": positive,
  "topology.trident.batch.emit.interval.millis": positive,
  "topology.state.checkpoint.interval.ms": positive,
  "topology.state.provider": className,
  "topology.state.provider.config": { wants: { en: "a string", zh: "字符串" }, isValid: (v) => typeof v === "string" },
  "storm-lab.state.changelog": yesOrNo,
  "storm-lab.state.database": { wants: { en: "a string", zh: "字符串" }, isValid: (v) => typeof v === "string" },
  "storm-lab.subprocess.memory.max.mb": positive,
  "storm-lab.task.execute.max.in.flight": positiveInteger,
  "storm-lab.worker.threads": positiveInteger,
  "storm-lab.worker.thread.memory.max.mb": positive,
  "storm-lab.executor.hang.secs": positive,
  "storm-lab.topology.host": { wants: { en: "a string", zh: "字符串" }, isValid: (v) => typeof v === "string" },
};

/** The keys that can be overridden per component. Source: Executor.normalizedComponentConf of Storm 2.8. */
const componentKeys: ReadonlySet<string> = new Set([
  "topology.debug",
  "topology.max.spout.pending",
  "topology.max.task.parallelism",
  "topology.tick.tuple.freq.secs",
  "topology.sleep.spout.wait.strategy.time.ms",
  "topology.state.provider",
  "topology.state.provider.config",
]);

/** True if the key can be overridden per component. This includes all user-defined keys and storm-lab's keys. */
export function isComponentKey(key: string): boolean {
  return !Object.hasOwn(topologyRules, key) || key.startsWith("storm-lab.") || componentKeys.has(key);
}

/** Returns true if a bolt with this conf, merged with its topology's, receives tick tuples. */
export function receivesTicks(conf: Conf): boolean {
  return conf["topology.tick.tuple.freq.secs"] != null;
}

/** Returns true if a bolt's conf gives it a window. */
export function isWindowed(conf: Conf): boolean {
  return Object.entries(conf).some(([key, value]) => key.startsWith("topology.bolts.window.length.") && value != null);
}

/**
 * Throws SL-CONF-VALUE if a key has a value that is not permitted.
 * Keys that Storm does not know are the user's own, and are not checked.
 */
export function validateConf(conf: Conf, where: Text): void {
  for (const [key, value] of Object.entries(conf)) {
    const rule = Object.hasOwn(topologyRules, key) ? topologyRules[key] : undefined;
    if (rule === undefined || (value === null && topologyDefaults[key] === null)) continue;
    if (rule.isValid(value)) continue;
    throw confValueError({
      what: { en: `${key} is ${describe(value)} in ${where.en}`, zh: `${where.zh}中 ${key} 的值为 ${describe(value)}` },
      why: { en: `${key} must be ${rule.wants.en}`, zh: `${key} 必须是${padLatinStart(rule.wants.zh)}` },
      hint: {
        en: `set it to ${rule.wants.en}; Storm's default is ${describe(topologyDefaults[key])}`,
        zh: `请将其设为${padLatinStart(rule.wants.zh)}；Storm 的默认值是 ${describe(topologyDefaults[key])}`,
      },
    });
  }
}

/** Returns Infinity if the topology has turned message timeouts off. `conf` must hold every topology key. */
export function readMessageTimeoutMs(conf: Conf): number {
  const hasTimeouts = conf["topology.enable.message.timeouts"] !== false;
  return hasTimeouts ? Number(conf["topology.message.timeout.secs"]) * 1000 : Number.POSITIVE_INFINITY;
}

function describe(value: unknown): string {
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}

function isConfig(conf: ConfLike): conf is Config {
  return typeof (conf as { toConf?: unknown }).toConf === "function";
}
