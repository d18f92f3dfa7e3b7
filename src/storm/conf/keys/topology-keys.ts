/**
 * The keys `topology.*` that `src/storm/topology` does not declare itself.
 * In storm.yaml they are the defaults of all topologies. Source: Storm's defaults.yaml and Config, 2.8.
 */

import { must } from "../../../platform/base/index.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { type Conf, topologyDefaults, topologyRules } from "../../topology/index.ts";
import { blobMap } from "../blob-map.ts";
import {
  atLeastOne,
  boolean,
  count,
  ignored,
  javaOnly,
  type Keys,
  mapping,
  nullable,
  positive,
  submitOnly,
  supported,
  text,
  textOrTexts,
} from "../key.ts";
import { topologyMeanings } from "./topology-meanings.ts";

const noJvm = {
  en: "only workers of Java topologies are Java processes",
  zh: "只有 Java topology 的 worker 才是 Java 进程",
};
const onlyJavaWaits = {
  en: "only Java workers use it; by default they block instead of polling",
  zh: "只有 Java worker 使用它；默认情况下它们阻塞等待，而不是轮询",
};
const noThreads = {
  en: "executors share a thread cooperatively, and threads communicate through ring buffers",
  zh: "executor 在各自的线程里轮流运行，线程之间用环形缓冲区连接",
};

const known: Keys = Object.fromEntries(
  Object.entries(topologyDefaults satisfies Conf).map(([key, value]) => {
    const rule = topologyRules[key] ?? { wants: { en: "a value", zh: "任意值" }, isValid: () => true };
    return [key, supported(value, value === null ? nullable(rule) : rule, getMeaning(key))];
  }),
);

export const topologyKeys: Keys = {
  ...known,
  "topology.debug": ignored(false, boolean, getMeaning("topology.debug"), {
    en: "only Apache Storm's workers, which also run Java topologies, do so; see `storm-lab docs topologies/04-debugging`",
    zh: "只有 Apache Storm 的 worker（Java topology 也由它运行）会这样做；见 `storm-lab docs topologies/04-debugging`",
  }),
  "topology.backpressure.check.millis": ignored(50, positive, getMeaning("topology.backpressure.check.millis"), {
    en: "storm-lab always does so every 50 ms",
    zh: "storm-lab 总是每 50 毫秒一次",
  }),
  "topology.spout.max.batch.size": supported(undefined, atLeastOne, {
    en: "maximum number of records in a Trident batch",
    zh: "Trident 的一个批次最多有多少条记录",
  }),
  "topology.bolts.window.length.count": supported(undefined, atLeastOne, {
    en: "the length of a bolt's window, in tuples",
    zh: "bolt 的窗口长度（tuple 数）",
  }),
  "topology.bolts.window.length.duration.ms": supported(undefined, positive, {
    en: "the length of a bolt's window, in ms",
    zh: "bolt 的窗口长度（毫秒）",
  }),
  "topology.bolts.window.sliding.interval.count": supported(undefined, atLeastOne, {
    en: "after how many tuples a window slides",
    zh: "窗口每隔多少个 tuple 滑动一次",
  }),
  "topology.bolts.window.sliding.interval.duration.ms": supported(undefined, positive, {
    en: "after how many ms a window slides",
    zh: "窗口每隔多少毫秒滑动一次",
  }),
  "topology.bolts.tuple.timestamp.max.lag.ms": supported(undefined, count, {
    en: "how many ms a bolt's watermark stays behind the latest time",
    zh: "bolt 的水位线比最新的时间落后多少毫秒",
  }),
  "topology.bolts.watermark.event.interval.ms": supported(undefined, positive, {
    en: "the interval between a bolt's watermarks, in ms",
    zh: "bolt 每隔多少毫秒计算一次水位线",
  }),
  "topology.bolts.late.tuple.stream": supported(undefined, text, {
    en: "the stream to which a windowed bolt emits late tuples",
    zh: "窗口 bolt 把迟到的 tuple 发到哪个 stream",
  }),
  "topology.eventlogger.rotation.size.mb": supported(100, positive, {
    en: "the size in MB at which events.log is rotated",
    zh: "达到这个大小（MB）就开始新的 events.log",
  }),
  "topology.eventlogger.max.retained.files": supported(5, count, {
    en: "how many old events.log files are kept",
    zh: "保留多少个旧的 events.log 文件",
  }),
  "topology.builtin.metrics.bucket.size.secs": ignored(
    60,
    positive,
    { en: "how often built-in metrics are reported", zh: "内置指标多久报告一次" },
    { en: "set executor.metrics.frequency.secs instead", zh: "请改为设置 executor.metrics.frequency.secs" },
  ),
  "topology.transfer.buffer.size": ignored(
    1000,
    atLeastOne,
    { en: "how many tuples may wait to be sent to other workers", zh: "可以有多少个 tuple 等待发给其他 worker" },
    {
      en: "storm-lab limits queued bytes instead of tuples",
      zh: "storm-lab 限制的是等待的字节数，而不是 tuple 数",
    },
  ),
  "topology.transfer.batch.size": ignored(
    1,
    atLeastOne,
    { en: "how many tuples are sent to another worker at once", zh: "一次向另一个 worker 发送多少个 tuple" },
    { en: "storm-lab sends all tuples that are ready in one batch", zh: "storm-lab 把所有准备好的一起发送" },
  ),
  "topology.producer.batch.size": ignored(
    1,
    atLeastOne,
    { en: "how many tuples are put into a queue at once", zh: "一次往队列里放多少个 tuple" },
    noThreads,
  ),
  "topology.batch.flush.interval.millis": ignored(
    1,
    positive,
    { en: "how many ms a batch waits for more tuples", zh: "一批 tuple 等待更多 tuple 的毫秒数" },
    { en: "storm-lab sends batches without waiting", zh: "storm-lab 发送时不等待" },
  ),
  "topology.executor.overflow.limit": ignored(
    0,
    count,
    { en: "how many tuples may overflow a full queue", zh: "队列满了之后，还可以有多少个 tuple 在旁边等待" },
    { en: "a full queue pauses its senders", zh: "队列满了会让发送方停下来" },
  ),
  "topology.spout.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    { en: "how a spout waits when it has nothing to emit", zh: "spout 没有东西可发时如何等待" },
    onlyJavaWaits,
  ),
  "topology.bolt.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    { en: "how a bolt waits when its queue is empty", zh: "bolt 的队列为空时如何等待" },
    onlyJavaWaits,
  ),
  "topology.backpressure.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    { en: "how a component waits when the next queue is full", zh: "下一个队列满了时组件如何等待" },
    noThreads,
  ),
  "topology.worker.childopts": ignored(
    null,
    nullable(textOrTexts),
    { en: "options of the Java process", zh: "Java 进程的选项" },
    noJvm,
  ),
  "topology.classpath": ignored(null, nullable(textOrTexts), { en: "Java's class path", zh: "Java 的类路径" }, noJvm),
  "topology.environment": supported(null, nullable(mapping), {
    en: "environment variables of the workers",
    zh: "worker 的环境变量",
  }),
  "topology.worker.timeout.secs": supported(null, nullable(positive), {
    en: "after this time without a heartbeat, the supervisor restarts a worker; at most worker.max.timeout.secs",
    zh: "这么久没有心跳，supervisor 就重启 worker；最大为 worker.max.timeout.secs",
  }),
  "topology.fall.back.on.java.serialization": ignored(
    false,
    boolean,
    { en: "true: Java serializes classes that Kryo does not know", zh: "true：Kryo 不认识的类由 Java 序列化" },
    { en: "storm-lab has its own format for tuples", zh: "storm-lab 有自己的 tuple 格式" },
  ),
  "topology.kryo.register": ignored(
    null,
    {
      wants: { en: "a list, or null", zh: "列表，或 null" },
      isValid: (value) => value === null || Array.isArray(value),
    },
    { en: "classes that Kryo serializes", zh: "由 Kryo 序列化的类" },
    { en: "storm-lab has its own format for tuples", zh: "storm-lab 有自己的 tuple 格式" },
  ),
  "topology.metrics.reporters": supported(
    null,
    nullable({
      wants: { en: 'a list such as [{"class": "NAME"}]', zh: '列表，比如 [{"class": "NAME"}]' },
      isValid: Array.isArray,
    }),
    {
      en: "reporters of the workers' metrics; non-Java workers support only PrometheusStormReporter, see `storm-lab docs monitoring`",
      zh: "worker 指标的 reporter；非 Java 的 worker 只认识 PrometheusStormReporter，见 `storm-lab docs monitoring`",
    },
  ),
  "topology.tracing.tracer": supported(null, nullable(text), {
    en: "Storm 3.2: tuple tracer class; non-Java workers support only OpenTelemetryTupleTracer, see `storm-lab docs monitoring`",
    zh: "Storm 3.2：追踪 tuple 的类；非 Java 的 worker 只认识 OpenTelemetryTupleTracer，见 `storm-lab docs monitoring`",
  }),
  "topology.blobstore.map": submitOnly(blobMap, { en: "blobs that the workers need", zh: "worker 需要的 blob" }),
  "topology.auto-credentials": javaOnly(
    { wants: { en: "a list", zh: "列表" }, isValid: Array.isArray },
    { en: "classes that fetch credentials", zh: "获取凭据的类" },
  ),
  "topology.metrics.consumer.register": javaOnly(
    {
      wants: {
        en: 'a list such as [{"class": "NAME", "parallelism.hint": 1}]',
        zh: '列表，比如 [{"class": "NAME", "parallelism.hint": 1}]',
      },
      isValid: (value) => Array.isArray(value) && value.every(isConsumer),
    },
    { en: "classes that get the topology's metrics", zh: "接收 topology 指标的类" },
  ),
};

function isConsumer(consumer: Conf | null): boolean {
  return text.isValid(consumer?.class) && atLeastOne.isValid(consumer?.["parallelism.hint"] ?? 1);
}

function getMeaning(key: string): Text {
  return must(topologyMeanings[key], `the meaning of ${key}`);
}
