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
  "supervisor.thrift.port": supported(6628, port, { en: "port of the supervisor", zh: "supervisor 的端口" }),
  "storm-lab.supervisor.metrics.port": supported(-1, fixedPortOrOff, {
    en: "storm-lab only: port where the supervisor serves `/metrics` to Prometheus; -1: none",
    zh: "仅 storm-lab：supervisor 向 Prometheus 提供 `/metrics` 的端口；-1：不提供",
  }),
  "storm-lab.worker.metrics.port.offset": supported(-1, fixedPortOrOff, {
    en: "storm-lab only: a worker that is not Java serves `/metrics` on the port of its slot plus this offset; -1: none",
    zh: "仅 storm-lab：非 Java 的 worker 在它的 slot 端口加上这个数的端口上提供 `/metrics`；-1：不提供",
  }),
  "supervisor.thrift.threads": ignored(
    16,
    count,
    { en: "number of threads that handle calls", zh: "回答调用的线程数" },
    { en: "storm-lab handles calls without threads", zh: "storm-lab 回答调用时不用线程" },
  ),
  "supervisor.thrift.max_buffer_size": supported(1_048_576, positive, {
    en: "maximum message size, in bytes",
    zh: "最大的消息，单位字节",
  }),
  "supervisor.worker.timeout.secs": supported(30, positive, {
    en: "after this time without a heartbeat, the supervisor restarts a worker",
    zh: "这么久没有心跳，supervisor 就重启 worker",
  }),
  "supervisor.worker.start.timeout.secs": supported(120, positive, {
    en: "timeout for the first heartbeat of a new worker; at least 120 s for a Java worker",
    zh: "新的 worker 发出第一次心跳之前可以用这么久；Java worker 至少有 120 秒",
  }),
  "supervisor.worker.shutdown.sleep.secs": supported(3, count, {
    en: "how long a worker may take to exit before it is killed, apart from saving large results; a Java worker gets 7 seconds more",
    zh: "worker 可以用多久来结束，之后 supervisor 就杀掉它；保存大量结果的时间不计在内；Java worker 多 7 秒",
  }),
  "supervisor.monitor.frequency.secs": supported(3, positive, {
    en: "how often the supervisor checks its workers",
    zh: "supervisor 多久检查一次它的 worker",
  }),
  "supervisor.heartbeat.frequency.secs": supported(5, positive, {
    en: "how often the supervisor sends a heartbeat",
    zh: "supervisor 多久发送一次心跳",
  }),
  "supervisor.enable": supported(true, boolean, {
    en: "false: the supervisor starts no workers",
    zh: "false：supervisor 不启动 worker",
  }),
  "supervisor.memory.capacity.mb": supported(4096, positive, {
    en: "memory of the node for the resource-aware scheduler, in MB",
    zh: "节点的内存，供资源感知调度器使用，单位 MB",
  }),
  "supervisor.cpu.capacity": supported(400, positive, {
    en: "CPU of the node for the resource-aware scheduler; 100 is one core",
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
    { en: "options of the Java process", zh: "Java 进程的选项" },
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
    zh: "supervisor 多久查找一次 topology 的新 blob、代码和配置；后两者会让 worker 重启",
  }),
  "supervisor.localizer.cache.target.size.mb": ignored(
    10_240,
    count,
    { en: "MB for blobs of users", zh: "给用户的 blob 留多少 MB" },
    { en: "a node removes a topology's blobs with its code", zh: "节点删除 topology 的代码时，一并删除它的 blob" },
  ),
  "worker.heartbeat.frequency.secs": supported(1, positive, {
    en: "how often a worker sends a heartbeat",
    zh: "worker 多久发送一次心跳",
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
    { en: "JVM options for workers of Java topologies", zh: "Java 的选项，用于 Java topology 的 worker" },
  ),
  "storm-lab.java.storm.version": supported(
    null,
    nullable({
      wants: { en: 'a version of Storm 2.8, such as "2.8.2"', zh: '一个 Storm 2.8 的版本号，比如 "2.8.2"' },
      isValid: (value) => /^2\.8\.\d+$/.test(String(value)),
    }),
    {
      en: "storm-lab only: the Apache Storm version that runs Java topologies; null: the default, see `storm-lab docs engines`",
      zh: "仅 storm-lab：用哪个 Apache Storm 的 worker 运行 Java topology；null：`storm-lab docs engines` 里写的那个",
    },
  ),
  [javaTuningKey]: supported(true, boolean, {
    en: "storm-lab only: a cluster's Java worker blocks instead of polling, and starts with a small heap; false: as in Apache Storm",
    zh: "仅 storm-lab：集群的 Java worker 阻塞等待而不是轮询，并以较小的堆启动；false：与 Apache Storm 相同",
  }),
  "worker.heap.memory.mb": supported(768, positive, {
    en: "memory of a worker in MB; applies only if you set it; otherwise a Java worker gets what nimbus has planned",
    zh: "一个 worker 的内存，单位 MB；设置了才生效，否则 Java worker 使用 nimbus 规划的内存",
  }),
  "worker.profiler.enabled": unsupported(
    false,
    boolean,
    { en: "Java's profiler", zh: "Java 的性能分析器" },
    {
      en: "storm-lab has no command for it",
      zh: "storm-lab 没有对应的命令",
    },
  ),
  "worker.gc.childopts": supported("", text, {
    en: "additional JVM options for workers of Java topologies",
    zh: "更多 Java 选项，用于 Java topology 的 worker",
  }),
  "worker.log.level.reset.poll.secs": supported(30, positive, {
    en: "how often a worker checks whether a changed log level has expired",
    zh: "worker 多久检查一次修改过的日志级别是否到期",
  }),
  "task.heartbeat.frequency.secs": ignored(
    3,
    positive,
    { en: "how often a task sends a heartbeat", zh: "task 多久发送一次心跳" },
    { en: "as in Storm 2, only workers send heartbeats", zh: "和 Storm 2 一样，只有 worker 发送心跳" },
  ),
  "task.refresh.poll.secs": supported(10, positive, {
    en: "how often a worker reads its assignment again",
    zh: "worker 多久重新读取一次它的分配",
  }),
  "task.credentials.poll.secs": ignored(
    30,
    positive,
    { en: "how often a worker reads its credentials again", zh: "worker 多久重新读取一次它的凭据" },
    { en: "only workers of Java topologies have credentials", zh: "只有 Java topology 的 worker 有凭据" },
  ),
  "executor.metrics.frequency.secs": supported(60, positive, {
    en: "how often a worker reports its statistics",
    zh: "worker 多久报告一次统计",
  }),
  "storm.workers.artifacts.dir": ignored(
    "workers-artifacts",
    text,
    {
      en: "folder for the logs of workers, below storm.log.dir",
      zh: "存放 worker 日志的文件夹，在 storm.log.dir 下面",
    },
    { en: "storm-lab always names it workers-artifacts", zh: "storm-lab 总是把它叫作 workers-artifacts" },
  ),
  "storm.resource.isolation.plugin.enable": unsupported(
    false,
    boolean,
    { en: "limits for workers through cgroups", zh: "用 cgroup 限制 worker" },
    { en: "storm-lab does not use cgroups", zh: "storm-lab 不使用 cgroup" },
  ),
};
