/**
 * Lists which features of a topology work on which engine. storm-lab's workers support all of them. Apache Storm's
 * workers run a component in TypeScript as a process, and see only the Thrift description of a topology.
 * The table in docs/engines.md is generated from this one.
 */
import { defineError, exitCodes, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import {
  type ComponentSpec,
  type Conf,
  type GroupingSpec,
  groupingProperties,
  isProgram,
  listGroupingFields,
  stateKeys,
  type TopologyDescription,
} from "../topology/index.ts";
import { isFirstField } from "./thrift/grouping.ts";

export type Feature = { readonly name: Text } & (
  | { readonly onApacheStorm: "yes" }
  /** `word` detects the feature in the user's source code. */
  | { readonly onApacheStorm: "less"; readonly why: Text; readonly pattern?: RegExp }
  | {
      readonly onApacheStorm: "no";
      readonly why: Text;
      /** Returns whether a subscription to a stream of `source` uses the feature. */
      isUsed(grouping: GroupingSpec, source: ComponentSpec, streamId: string): boolean;
    }
);

export const features = {
  groupings: {
    name: {
      en: "shuffle, fields, all, global, none and local-or-shuffle grouping",
      zh: "shuffle、fields、all、global、none、local-or-shuffle grouping",
    },
    onApacheStorm: "yes",
  },
  partialKey: {
    name: { en: "partial-key grouping by a stream's first field", zh: "按 stream 第一个字段的 partial-key grouping" },
    onApacheStorm: "yes",
  },
  partialKeyElse: {
    name: { en: "partial-key grouping by other fields", zh: "按其他字段的 partial-key grouping" },
    onApacheStorm: "yes",
  },
  customGrouping: {
    name: { en: "a custom grouping (customGrouping)", zh: "自定义 grouping（customGrouping）" },
    onApacheStorm: "yes",
  },
  groupingsOfPrograms: {
    name: {
      en: "customGrouping, or partial-key grouping by other fields, of tuples from a program in another language",
      zh: "对其他语言程序所发 tuple 的 customGrouping，或按其他字段的 partial-key grouping",
    },
    onApacheStorm: "no",
    why: {
      en: "these tuples are grouped by Storm's worker, which supports only groupings written in Java",
      zh: "这些 tuple 由 Storm 的 worker 分组，而该 worker 只支持用 Java 编写的 grouping",
    },
    isUsed: (grouping, source, streamId) => {
      if (!isProgram(source)) return false;
      const { inJava } = groupingProperties[grouping.type];
      if (inJava !== "first-field") return inJava === "no";
      return !isFirstField(listGroupingFields(grouping), source.streams[streamId]?.fields ?? []);
    },
  },
  direct: {
    name: {
      en: "direct grouping, and emitDirect in TypeScript spouts and bolts",
      zh: "direct grouping，以及 TypeScript 的 spout 和 bolt 的 emitDirect",
    },
    onApacheStorm: "yes",
  },
  directOfPrograms: {
    name: {
      en: "direct grouping of tuples from a program in another language",
      zh: "对其他语言程序所发 tuple 的 direct grouping",
    },
    onApacheStorm: "no",
    why: {
      en: "Apache Storm 2.8's worker crashes when such a program specifies a target task",
      zh: "此类程序指定目标 task 时，Apache Storm 2.8 的 worker 会崩溃",
    },
    isUsed: ({ type }, source) => type === "direct" && isProgram(source),
  },
  coordination: {
    name: {
      en: "DRPC functions with LinearDRPCTopologyBuilder, batch bolts",
      zh: "用 LinearDRPCTopologyBuilder 写的 DRPC 函数、batch bolt",
    },
    onApacheStorm: "yes",
  },
  functions: {
    name: { en: "DRPC functions with DRPCSpout and ReturnResults", zh: "用 DRPCSpout 和 ReturnResults 写的 DRPC 函数" },
    onApacheStorm: "yes",
  },
  trident: { name: { en: "Trident", zh: "Trident" }, onApacheStorm: "yes" },
  sinks: {
    name: { en: "RedisStoreBolt, SqliteInsertBolt", zh: "RedisStoreBolt、SqliteInsertBolt" },
    onApacheStorm: "yes",
  },
  kafka: { name: { en: "KafkaSpout", zh: "KafkaSpout" }, onApacheStorm: "yes" },
  files: { name: { en: "FileSpout", zh: "FileSpout" }, onApacheStorm: "yes" },
  tracking: {
    name: { en: "message ids, anchoring, ack and fail", zh: "消息 id、锚定、ack 和 fail" },
    onApacheStorm: "yes",
  },
  windows: { name: { en: "windowed bolts", zh: "窗口 bolt" }, onApacheStorm: "yes" },
  states: {
    name: {
      en: "stateful bolts, saved in ZooKeeper, SQLite or Redis",
      zh: "带状态的 bolt，状态保存在 ZooKeeper、SQLite 或 Redis",
    },
    onApacheStorm: "less",
    why: {
      en: "with SQLite, a task that moves to another host stops with an error (SL-DATA-ELSEWHERE); avoid it on several hosts",
      zh: "使用 SQLite 时，task 换到另一台主机后会报错并停止（SL-DATA-ELSEWHERE）；多台主机时请不要使用 SQLite",
    },
    pattern: /(state\.provider|STATE_PROVIDER)\W+sqlite/,
  },
  ticks: { name: { en: "tick tuples", zh: "tick tuple" }, onApacheStorm: "yes" },
  hooks: { name: { en: "task hooks", zh: "task 的 hook" }, onApacheStorm: "yes" },
  errors: { name: { en: "reportError", zh: "reportError" }, onApacheStorm: "yes" },
  programs: { name: { en: "components in other languages", zh: "其他语言的组件" }, onApacheStorm: "yes" },
  emitAnswer: {
    name: { en: "the task ids that emit returns", zh: "emit 返回的 task id" },
    onApacheStorm: "less",
    why: {
      en: "set storm-lab.multilang.task.ids to true in the component configuration; otherwise reading the ids may fail (SL-CHILD-UNTOLD)",
      zh: "请在组件配置中将 storm-lab.multilang.task.ids 设为 true，否则读取 task id 可能失败（SL-CHILD-UNTOLD）",
    },
  },
  workerFacts: {
    name: { en: "thisWorkerPort and thisWorkerTasks", zh: "thisWorkerPort 和 thisWorkerTasks" },
    onApacheStorm: "yes",
  },
  resetTimeout: {
    name: { en: "resetTimeout", zh: "resetTimeout" },
    onApacheStorm: "less",
    why: {
      en: "it has no effect; increase topology.message.timeout.secs instead",
      zh: "该方法无效；请改为调大 topology.message.timeout.secs",
    },
    pattern: /\.resetTimeout\(/,
  },
  publish: {
    name: { en: "results that a component publishes", zh: "组件 publish 的结果" },
    onApacheStorm: "yes",
  },
  metrics: {
    name: { en: "counters and gauges", zh: "计数器和 gauge" },
    onApacheStorm: "less",
    why: { en: "they are written to the worker's log once a minute", zh: "每分钟写进 worker 的日志" },
    pattern: /\.register(Counter|Gauge)\(/,
  },
} as const satisfies Readonly<Record<string, Feature>>;

const all: readonly Feature[] = Object.values(features);

/** Throws SL-ENGINE-LACKS for a feature that Apache Storm cannot run. */
export function checkForApacheStorm({ components }: TopologyDescription): void {
  const byId = new Map(components.map((component) => [component.id, component]));
  for (const { id, inputs } of components) {
    for (const { componentId, streamId, grouping } of inputs) {
      const source = byId.get(componentId);
      for (const feature of all)
        if (feature.onApacheStorm === "no" && source !== undefined && feature.isUsed(grouping, source, streamId))
          throw unsupportedFeatureError(id, componentId, feature.name, feature.why);
    }
  }
}

/**
 * Returns the features in the user's sources that work only partly on Apache Storm, each once. `conf` is the topology's
 * conf.
 */
export function findLimitedFeatures(
  sources: readonly string[],
  conf: Conf = {},
): { readonly name: Text; readonly why: Text }[] {
  return all.flatMap((feature) => {
    // The SQLite limitation does not apply if the conf replaces SQLite with another database.
    if (feature === features.states && conf[stateKeys.database] != null) return [];
    if (feature.onApacheStorm !== "less" || feature.pattern === undefined) return [];
    const { pattern } = feature;
    return sources.some((source) => pattern.test(source)) ? [feature] : [];
  });
}

const unsupportedFeatureError = defineError({
  code: "SL-ENGINE-LACKS",
  meaning: {
    en: "The topology uses a feature that Apache Storm does not support.",
    zh: "这个 topology 用到了 Apache Storm 不支持的功能。",
  },
  hint: suggest(
    {
      en: "avoid this feature, or submit the topology to a storm-lab cluster; run `{0}` to see what each engine supports",
      zh: "请避免使用该功能，或将 topology 提交到 storm-lab 集群；运行 `{0}` 查看各引擎支持的功能",
    },
    "storm-lab docs engines",
  ),
  exitCode: exitCodes.unsupported,
  describe: (id: string, sourceId: string, name: Text, why: Text) => ({
    what: {
      en: `this cluster runs Apache Storm, which does not support how bolt "${id}" subscribes to "${sourceId}": ${name.en}`,
      zh: `当前集群运行的是 Apache Storm，不支持 bolt“${id}”订阅“${sourceId}”的方式：${name.zh}`,
    },
    why,
  }),
});
