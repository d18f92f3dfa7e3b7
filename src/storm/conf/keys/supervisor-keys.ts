/** The keys `supervisor.*`, `worker.*` and related ones. Source: Storm's defaults.yaml and DaemonConfig, 2.8. */

import { javaTuningKey } from "../java-tuning.ts";
import {
  boolean,
  count,
  fixedPortOrOff,
  ignored,
  type Keys,
  mapping,
  nullable,
  port,
  ports,
  positive,
  supported,
  text,
  textOrTexts,
  unsupported,
} from "../key.ts";

export const supervisorKeys: Keys = {
  "supervisor.slots.ports": supported([6700, 6701, 6702, 6703], ports, {
    en: "worker ports; each port is a slot for one worker",
    zh: "每个端口是一个 slot：可以运行一个 worker",
  }),
  "supervisor.thrift.port": supported(6628, port, { en: "supervisor port", zh: "supervisor 的端口" }),
  "storm-lab.supervisor.metrics.port": supported(-1, fixedPortOrOff, {
    en: "storm-lab only: port where the supervisor serves `/metrics` to Prometheus; -1: none",
    zh: "仅 storm-lab：supervisor 向 Prometheus 提供 `/metrics` 的端口；-1：不提供",
  }),
  "storm-lab.worker.metrics.port.offset": supported(-1, fixedPortOrOff, {
    en: "storm-lab only: a non-Java worker serves `/metrics` on its slot port plus this offset; -1: none",
    zh: "仅 storm-lab：非 Java 的 worker 在“slot 端口 + 此偏移量”上提供 `/metrics`；-1：不提供",
  }),
  "supervisor.thrift.threads": ignored(
    16,
    count,
    { en: "number of threads that handle calls", zh: "处理调用的线程数" },
    { en: "storm-lab handles calls without threads", zh: "storm-lab 不使用线程处理调用" },
  ),
  "supervisor.thrift.max_buffer_size": supported(1_048_576, positive, {
    en: "maximum message size, in bytes",
    zh: "消息大小上限，单位字节",
  }),
  "supervisor.worker.timeout.secs": supported(30, positive, {
    en: "time without a heartbeat after which the supervisor restarts a worker",
    zh: "worker 的心跳超时时间，超时后 supervisor 会将其重启",
  }),
  "supervisor.worker.start.timeout.secs": supported(120, positive, {
    en: "timeout for the first heartbeat of a new worker; at least 120 s for a Java worker",
    zh: "新 worker 首次心跳的超时时间；Java worker 至少为 120 秒",
  }),
  "supervisor.worker.shutdown.sleep.secs": supported(3, count, {
    en: `how long a worker may take to exit before it is killed, excluding time spent saving large results; Java workers \
get 7 more seconds`,
    zh: "等待 worker 退出的时间，超时后 supervisor 会将其杀掉；不含保存大量结果的时间；Java worker 额外增加 7 秒",
  }),
  "supervisor.monitor.frequency.secs": supported(3, positive, {
    en: "how often the supervisor checks its workers",
    zh: "supervisor 检查 worker 的间隔",
  }),
  "supervisor.heartbeat.frequency.secs": supported(5, positive, {
    en: "how often the supervisor sends a heartbeat",
    zh: "supervisor 发送心跳的间隔",
  }),
  "supervisor.enable": supported(true, boolean, {
    en: "false: the supervisor starts no workers",
    zh: "false：supervisor 不启动 worker",
  }),
  "supervisor.memory.capacity.mb": supported(4096, positive, {
    en: "node memory available to the resource-aware scheduler, in MB",
    zh: "节点的内存，供资源感知调度器使用，单位 MB",
  }),
  "supervisor.cpu.capacity": supported(400, positive, {
    en: "node CPU available to the resource-aware scheduler; 100 is one core",
    zh: "节点的 CPU，供资源感知调度器使用；100 是一个核",
  }),
  "supervisor.resources.map": supported({}, mapping, {
    en: "other resources of the node: name → amount",
    zh: "节点的其他资源：名字 → 数量",
  }),
  "supervisor.scheduler.meta": supported({}, mapping, {
    en: "node metadata for schedulers: name → value",
    zh: "提供给调度器的节点信息：名字 → 值",
  }),
  "supervisor.childopts": ignored(
    "-Xmx256m",
    text,
    { en: "JVM options", zh: "JVM 选项" },
    { en: "storm-lab's daemons are not Java processes", zh: "storm-lab 的守护进程不是 Java 进程" },
  ),
  "supervisor.run.worker.as.user": unsupported(
    false,
    boolean,
    {
      en: "true: each worker runs as the user who submitted its topology",
      zh: "true：每个 worker 以提交它的 topology 的用户身份运行",
    },
    {
      en: "storm-lab runs all workers as the supervisor's user",
      zh: "storm-lab 以 supervisor 的用户身份运行所有 worker",
    },
  ),
  "supervisor.localizer.update.blob.interval.secs": supported(30, positive, {
    en: "how often the supervisor checks for updated blobs, code and configuration; new code or configuration restarts the workers",
    zh: "supervisor 检查 topology 的 blob、代码和配置是否更新的间隔；代码或配置更新会导致 worker 重启",
  }),
  "supervisor.localizer.cache.target.size.mb": ignored(
    10_240,
    count,
    { en: "cache size for user blobs, in MB", zh: "用户 blob 的缓存大小，单位 MB" },
    {
      en: "a node removes a topology's blobs together with its code",
      zh: "节点删除 topology 的代码时，一并删除它的 blob",
    },
  ),
  "worker.heartbeat.frequency.secs": supported(1, positive, {
    en: "how often a worker sends a heartbeat",
    zh: "worker 发送心跳的间隔",
  }),
  "worker.max.timeout.secs": supported(600, positive, {
    en: "maximum value of topology.worker.timeout.secs",
    zh: "topology.worker.timeout.secs 的最大值",
  }),
  "worker.childopts": supported(
    [
      "-Xmx%HEAP-MEM%m -XX:+IgnoreUnrecognizedVMOptions -XX:+PrintGCDetails -Xloggc:artifacts/gc.log -XX:+PrintGCDateStamps",
      "-XX:+PrintGCTimeStamps -XX:+UseGCLogFileRotation -XX:NumberOfGCLogFiles=10 -XX:GCLogFileSize=1M",
      "-XX:+HeapDumpOnOutOfMemoryError -XX:HeapDumpPath=artifacts/heapdump",
    ].join(" "),
    textOrTexts,
    { en: "JVM options for workers of Java topologies", zh: "Java topology 的 worker 使用的 JVM 选项" },
  ),
  "storm-lab.java.storm.version": supported(
    null,
    nullable({
      wants: { en: 'a Storm 2.8 version, such as "2.8.2"', zh: '一个 Storm 2.8 的版本号，比如 "2.8.2"' },
      isValid: (value) => /^2\.8\.\d+$/.test(String(value)),
    }),
    {
      en: "storm-lab only: the Apache Storm version that runs Java topologies; null: the default, see `storm-lab docs engines`",
      zh: "仅 storm-lab：运行 Java topology 的 Apache Storm 版本；null：使用默认版本，见 `storm-lab docs engines`",
    },
  ),
  [javaTuningKey]: supported(true, boolean, {
    en: "storm-lab only: a cluster's Java worker blocks when idle, batches acks and starts with a small heap; false: as in Apache Storm",
    zh: "仅 storm-lab：集群的 Java worker 阻塞等待而不是轮询，批量发送 ack，并以较小的堆启动；false：与 Apache Storm 相同",
  }),
  "worker.heap.memory.mb": supported(768, positive, {
    en: "worker memory in MB; only applies if set explicitly, otherwise a Java worker gets the amount that nimbus has scheduled",
    zh: "一个 worker 的内存，单位 MB；设置了才生效，否则 Java worker 使用 nimbus 规划的内存",
  }),
  "worker.profiler.enabled": unsupported(
    false,
    boolean,
    { en: "Java profiler", zh: "Java 的性能分析器" },
    {
      en: "storm-lab has no command for it",
      zh: "storm-lab 没有对应的命令",
    },
  ),
  "worker.gc.childopts": supported("", text, {
    en: "additional JVM options for workers of Java topologies",
    zh: "Java topology 的 worker 使用的附加 JVM 选项",
  }),
  "worker.log.level.reset.poll.secs": supported(30, positive, {
    en: "how often a worker checks whether a changed log level has expired",
    zh: "worker 检查临时日志级别是否到期的间隔",
  }),
  "task.heartbeat.frequency.secs": ignored(
    3,
    positive,
    { en: "how often a task sends a heartbeat", zh: "task 发送心跳的间隔" },
    { en: "as in Storm 2, only workers send heartbeats", zh: "和 Storm 2 一样，只有 worker 发送心跳" },
  ),
  "task.refresh.poll.secs": supported(10, positive, {
    en: "how often a worker rereads its assignment",
    zh: "worker 重新读取分配的间隔",
  }),
  "task.credentials.poll.secs": ignored(
    30,
    positive,
    { en: "how often a worker rereads its credentials", zh: "worker 重新读取凭据的间隔" },
    { en: "only workers of Java topologies have credentials", zh: "只有 Java topology 的 worker 有凭据" },
  ),
  "executor.metrics.frequency.secs": supported(60, positive, {
    en: "how often a worker reports its statistics",
    zh: "worker 上报统计数据的间隔",
  }),
  "storm.workers.artifacts.dir": ignored(
    "workers-artifacts",
    text,
    {
      en: "folder for worker logs, under storm.log.dir",
      zh: "存放 worker 日志的文件夹，在 storm.log.dir 下面",
    },
    { en: "storm-lab always uses workers-artifacts", zh: "storm-lab 固定使用 workers-artifacts" },
  ),
  "storm.resource.isolation.plugin.enable": unsupported(
    false,
    boolean,
    { en: "cgroup resource limits for workers", zh: "用 cgroup 限制 worker" },
    { en: "storm-lab does not use cgroups", zh: "storm-lab 不使用 cgroup" },
  ),
};
