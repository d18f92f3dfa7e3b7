/** Recognizes mistakes in a topology's declarations and settings. Source of the messages: Storm 2.8. */
import type { Rule } from "./mistake-rule.ts";
import type { Component } from "./program-outline.ts";

export const directAdvice = {
  why: { en: "emitDirect and directGrouping only work together", zh: "emitDirect 和 directGrouping 必须配套使用" },
  hint: {
    en: "use emit with another grouping, or use declare(true, …), emitDirect and directGrouping together",
    zh: "用 emit 配合其他 grouping；或者同时使用 declare(true, …)、emitDirect 和 directGrouping",
  },
};

export const setupRules: readonly Rule[] = [
  {
    pattern: /^IllegalArgumentException: Class is not registered: (\S+)\n(?:.*\n)*org\.apache\.storm\.serialization\./,
    describe: ([type]) => ({
      what: {
        en: `a tuple contains a value of type ${type}, which is not registered for serialization`,
        zh: `tuple 里有一个 ${type}，它没有注册序列化方式`,
      },
      why: {
        en: "Storm 1 could send any Serializable value to another worker, but Storm 2 sends only registered classes",
        zh: "Storm 1 能把任何 Serializable 的值发给别的 worker；Storm 2 只发送注册过的类",
      },
      hint: {
        en: "call conf.registerSerialization(X.class) for that class, or emit only strings, numbers, ArrayList and HashMap",
        zh: "为这个类写上 conf.registerSerialization(X.class)，或者只发出字符串、数字、ArrayList 和 HashMap",
      },
    }),
  },
  {
    pattern: /^IllegalArgumentException: Fields for (.+) already set/,
    describe: ([stream]) => ({
      what: { en: `stream "${stream}" is declared twice`, zh: `stream“${stream}”被声明了两次` },
      why: {
        en: "all fields of a stream must be declared in a single call",
        zh: "一个 stream 的所有字段要在一次调用里声明",
      },
      hint: {
        en: 'list all fields in one new Fields("a", "b"), or declare a second stream with declareStream',
        zh: '把所有字段写在一个 new Fields("a", "b") 里，或者用 declareStream 声明另一个 stream',
      },
    }),
  },
  {
    pattern: /^IllegalArgumentException: duplicate field '(.*)'/,
    describe: ([field]) => ({
      what: { en: `field "${field}" is listed twice`, zh: `字段“${field}”重复` },
      why: { en: "each value in a tuple needs a unique name", zh: "tuple 中每个值的字段名必须唯一" },
      hint: { en: "rename one of the two fields", zh: "请重命名其中一个字段" },
    }),
  },
  {
    pattern: /^IllegalArgumentException: Cannot (do regular emit to direct stream|emitDirect to a task expecting)/,
    describe: ([kind = ""]) => ({
      what: kind.startsWith("do")
        ? {
            en: "emit was called on a stream with a direct grouping",
            zh: "对使用 direct grouping 的 stream 调用了 emit",
          }
        : {
            en: "emitDirect was called on a stream without a direct grouping",
            zh: "对没有使用 direct grouping 的 stream 调用了 emitDirect",
          },
      ...directAdvice,
    }),
  },
  {
    pattern: /^IllegalArgumentException: (?:Topology|Storm) conf is not (?:json-serializable|valid)/,
    describe: () => ({
      what: { en: "the configuration contains a value that is not valid JSON", zh: "配置中含有无法表示为 JSON 的值" },
      why: {
        en: "configuration values must survive a JSON round trip unchanged; Storm 1 also accepted long fractions such as 1.0 / 7",
        zh: "配置值经 JSON 序列化和反序列化后必须保持不变；Storm 1 还接受 1.0 / 7 这样的长小数",
      },
      hint: {
        en: "store the value in the configuration as a string, or pass it to the spout or bolt constructor",
        zh: "把这样的值以字符串形式放进 conf，或者把它传给 spout 或 bolt 的构造方法",
      },
    }),
  },
  {
    pattern: /^IllegalArgumentException: Window .* is more than (topology\.[\w.]+) value/,
    describe: ([key], { components }) => ({
      site: findOnlyWindowSite(components),
      what: {
        en: `the window length plus the sliding interval exceeds ${key}`,
        zh: `窗口长度加上滑动间隔超过了 ${key}`,
      },
      why: { en: "a tuple is acked only when it leaves the window", zh: "tuple 要等到离开窗口时才会被 ack" },
      hint: {
        en: `increase ${key} in the configuration, or shorten the window`,
        zh: `在 conf 里调大 ${key}，或者缩短窗口`,
      },
    }),
  },
  {
    pattern: /^\w*InvalidTopologyException: .* does not have any spout/,
    describe: () => ({
      what: { en: "the topology has no spout", zh: "topology 里没有 spout" },
      why: { en: "all tuples come from spouts", zh: "所有 tuple 都来自 spout" },
      hint: {
        en: "call builder.setSpout(…) before createTopology",
        zh: "在 createTopology 之前调用 builder.setSpout(…)",
      },
    }),
  },
  {
    // A missing transport is a null class name, and a missing number is a null that cannot be converted.
    pattern:
      /^RuntimeException: .*(?:NullPointerException|convert null to int)\n\S+\.reconnect\(.*\n.*\n\S+\.(DRPCClient|NimbusClient)\.<init>/,
    describe: ([client]) => ({
      what: {
        en: `the configuration passed to ${client} is missing Storm's default settings`,
        zh: `传给 ${client} 的 conf 里缺少 Storm 的默认配置`,
      },
      why: {
        en: "new Config() is empty, and the client needs settings such as storm.thrift.transport",
        zh: "new Config() 是空的，而客户端需要 storm.thrift.transport 等配置项",
      },
      hint: {
        en: "start from org.apache.storm.utils.Utils.readStormConfig() instead of an empty configuration",
        zh: "不要用空的 conf，改用 org.apache.storm.utils.Utils.readStormConfig() 的返回值",
      },
    }),
  },
  {
    pattern: /^UnsupportedOperationException: (?:getSubject is |Setting a Security Manager )/,
    describe: () => ({
      what: {
        en: "the program or one of its libraries uses the Security Manager",
        zh: "程序或它使用的某个库用到了 Security Manager",
      },
      why: {
        en: "recent Java versions no longer have it, but Hadoop, HBase and Storm 2.8.0 or earlier still call it",
        zh: "较新的 Java 已经移除了它，但 Hadoop、HBase 以及 2.8.0 及更早的 Storm 仍会调用它",
      },
      hint: {
        en: "set JAVA_HOME to JDK 17 on each machine that runs the program, or upgrade the library",
        zh: "在运行该程序的每台机器上把 JAVA_HOME 设为 JDK 17，或者升级这个库",
      },
    }),
  },
  {
    pattern: /^RuntimeException: Current batch \((\d+)\) is behind state's batch/,
    describe: ([txid = ""]) => ({
      what: {
        en: `a Trident state already holds a later batch than batch ${txid} of its stream`,
        zh: `Trident 状态中已有比其 stream 的第 ${txid} 个批次更晚的批次`,
      },
      why: {
        en: "a stream starts at batch 1 under a new name, on a new cluster and in a local run, but a database keeps the earlier batches",
        zh: "stream 改名后、在新集群上或在本地运行时都从第 1 个批次开始，而数据库仍保留着之前的批次",
      },
      hint: {
        en: "store the state under a new key or in an empty table, and give the stream a new name; then submit with --accept-state-loss",
        zh: "请把状态存到新的 key 或空表中，并给 stream 换一个新名称，然后加上 --accept-state-loss 提交",
      },
    }),
  },
  {
    pattern: /^IllegalArgumentException: Parallelism must be positive/,
    describe: () => ({
      what: { en: "the parallelism is less than 1", zh: "并行度小于 1" },
      why: { en: "each component needs at least one executor", zh: "每个组件至少需要一个 executor" },
      hint: { en: "pass 1 or more, or omit the number", zh: "传入不小于 1 的数，或者省略这个参数" },
    }),
  },
];

/** Storm's message does not name the bolt, so the line is known only if the program has a single window. */
function findOnlyWindowSite(components: readonly Component[]): string | undefined {
  const windowed = components.filter(({ isWindowed }) => isWindowed);
  return windowed.length === 1 ? windowed[0]?.site : undefined;
}
