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
    en: "only supported by Apache Storm's workers, which also run Java topologies; see `storm-lab docs topologies/04-debugging`",
    zh: "仅 Apache Storm 的 worker（Java topology 也由其运行）支持；见 `storm-lab docs topologies/04-debugging`",
  }),
  "topology.backpressure.check.millis": ignored(50, positive, getMeaning("topology.backpressure.check.millis"), {
    en: "storm-lab always uses 50 ms",
    zh: "storm-lab 固定为 50 毫秒",
  }),
  "topology.spout.max.batch.size": supported(undefined, atLeastOne, {
    en: "maximum number of records in a Trident batch",
    zh: "Trident 单个批次的记录数上限",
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
    en: "the sliding interval of a window, in tuples",
    zh: "窗口的滑动间隔（tuple 数）",
  }),
  "topology.bolts.window.sliding.interval.duration.ms": supported(undefined, positive, {
    en: "the sliding interval of a window, in ms",
    zh: "窗口的滑动间隔（毫秒）",
  }),
  "topology.bolts.tuple.timestamp.max.lag.ms": supported(undefined, count, {
    en: "how far a bolt's watermark lags behind the latest event time, in ms",
    zh: "bolt 的水位线落后于最新事件时间的毫秒数",
  }),
  "topology.bolts.watermark.event.interval.ms": supported(undefined, positive, {
    en: "the interval between a bolt's watermarks, in ms",
    zh: "bolt 计算水位线的间隔（毫秒）",
  }),
  "topology.bolts.late.tuple.stream": supported(undefined, text, {
    en: "the stream to which a windowed bolt emits late tuples",
    zh: "窗口 bolt 用于发出迟到 tuple 的 stream",
  }),
  "topology.eventlogger.rotation.size.mb": supported(100, positive, {
    en: "the size in MB at which events.log is rotated",
    zh: "events.log 的轮转大小（MB）",
  }),
  "topology.eventlogger.max.retained.files": supported(5, count, {
    en: "number of old events.log files to keep",
    zh: "保留的旧 events.log 文件数",
  }),
  "topology.builtin.metrics.bucket.size.secs": ignored(
    60,
    positive,
    { en: "how often built-in metrics are reported", zh: "内置指标的上报间隔" },
    { en: "set executor.metrics.frequency.secs instead", zh: "请改为设置 executor.metrics.frequency.secs" },
  ),
  "topology.transfer.buffer.size": ignored(
    1000,
    atLeastOne,
    { en: "maximum number of tuples waiting to be sent to other workers", zh: "等待发往其他 worker 的 tuple 数上限" },
    {
      en: "storm-lab limits queued bytes instead of tuples",
      zh: "storm-lab 限制的是等待的字节数，而不是 tuple 数",
    },
  ),
  "topology.transfer.batch.size": ignored(
    1,
    atLeastOne,
    { en: "number of tuples sent to another worker in one batch", zh: "每批发往其他 worker 的 tuple 数" },
    { en: "storm-lab sends all tuples that are ready in one batch", zh: "storm-lab 会将所有就绪的 tuple 合为一批发送" },
  ),
  "topology.producer.batch.size": ignored(
    1,
    atLeastOne,
    { en: "number of tuples added to a queue in one batch", zh: "每批放入队列的 tuple 数" },
    noThreads,
  ),
  "topology.batch.flush.interval.millis": ignored(
    1,
    positive,
    { en: "how long a batch waits for more tuples, in ms", zh: "一批 tuple 等待更多 tuple 的毫秒数" },
    { en: "storm-lab sends batches without waiting", zh: "storm-lab 发送时不等待" },
  ),
  "topology.executor.overflow.limit": ignored(
    0,
    count,
    { en: "maximum number of tuples that may overflow a full queue", zh: "队列已满时允许溢出的 tuple 数上限" },
    { en: "a full queue pauses its senders", zh: "队列已满时发送方会暂停" },
  ),
  "topology.spout.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    { en: "how a spout waits when it has nothing to emit", zh: "spout 没有数据可发时的等待策略" },
    onlyJavaWaits,
  ),
  "topology.bolt.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    { en: "how a bolt waits when its queue is empty", zh: "bolt 的队列为空时的等待策略" },
    onlyJavaWaits,
  ),
  "topology.backpressure.wait.strategy": ignored(
    "org.apache.storm.policy.WaitStrategyProgressive",
    text,
    { en: "how a component waits when the next queue is full", zh: "下游队列已满时组件的等待策略" },
    { en: "only Java workers use it", zh: "只有 Java worker 使用它" },
  ),
  "topology.worker.childopts": ignored(null, nullable(textOrTexts), { en: "JVM options", zh: "JVM 选项" }, noJvm),
  "topology.classpath": ignored(null, nullable(textOrTexts), { en: "Java class path", zh: "Java 的类路径" }, noJvm),
  "topology.environment": supported(null, nullable(mapping), {
    en: "environment variables for the workers",
    zh: "worker 的环境变量",
  }),
  "topology.worker.timeout.secs": supported(null, nullable(positive), {
    en: "time without a heartbeat after which the supervisor restarts a worker; at most worker.max.timeout.secs",
    zh: "worker 的心跳超时时间，超时后 supervisor 会将其重启；最大为 worker.max.timeout.secs",
  }),
  "topology.fall.back.on.java.serialization": ignored(
    false,
    boolean,
    {
      en: "true: use Java serialization for classes that are not registered with Kryo",
      zh: "true：未向 Kryo 注册的类使用 Java 序列化",
    },
    { en: "storm-lab has its own format for tuples", zh: "storm-lab 使用专有的 tuple 格式" },
  ),
  "topology.kryo.register": ignored(
    null,
    {
      wants: { en: "a list, or null", zh: "列表，或 null" },
      isValid: (value) => value === null || Array.isArray(value),
    },
    { en: "classes that Kryo serializes", zh: "由 Kryo 序列化的类" },
    { en: "storm-lab has its own format for tuples", zh: "storm-lab 使用专有的 tuple 格式" },
  ),
  "topology.metrics.reporters": supported(
    null,
    nullable({
      wants: { en: 'a list such as [{"class": "NAME"}]', zh: '列表，比如 [{"class": "NAME"}]' },
      isValid: Array.isArray,
    }),
    {
      en: "reporters for worker metrics; non-Java workers support only PrometheusStormReporter, see `storm-lab docs monitoring`",
      zh: "worker 指标的 reporter；非 Java 的 worker 仅支持 PrometheusStormReporter，见 `storm-lab docs monitoring`",
    },
  ),
  "topology.tracing.tracer": supported(null, nullable(text), {
    en: "Storm 3.2: tuple tracer class; non-Java workers support only OpenTelemetryTupleTracer, see `storm-lab docs monitoring`",
    zh: "Storm 3.2：追踪 tuple 的类；非 Java 的 worker 仅支持 OpenTelemetryTupleTracer，见 `storm-lab docs monitoring`",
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
    { en: "classes that receive the topology's metrics", zh: "接收 topology 指标的类" },
  ),
};

function isConsumer(consumer: Conf | null): boolean {
  return text.isValid(consumer?.class) && atLeastOne.isValid(consumer?.["parallelism.hint"] ?? 1);
}

function getMeaning(key: string): Text {
  return must(topologyMeanings[key], `the meaning of ${key}`);
}
