/** The keys `nimbus.*` and related ones. Source: Storm's defaults.yaml and DaemonConfig, 2.8. */
import {
  atLeastOne,
  count,
  fixedPortOrOff,
  ignored,
  type Keys,
  mapping,
  nullable,
  port,
  positive,
  supported,
  text,
  texts,
  unsupported,
} from "../key.ts";

const noJvm = { en: "storm-lab's daemons are not Java processes", zh: "storm-lab 的守护进程不是 Java 进程" };
const openCluster = {
  en: "storm-lab does not check users or permissions; Apache Storm can",
  zh: "storm-lab 不检查用户和权限；Apache Storm 可以",
};

export const nimbusKeys: Keys = {
  "nimbus.seeds": supported(["localhost"], texts, {
    en: "hosts where nimbus runs; clients ask any of them for the leader",
    zh: "运行 nimbus 的主机；客户端向其中任意一台询问 leader",
  }),
  "storm-lab.cluster.id": supported(null, nullable(text), {
    en: "storm-lab only: cluster id assigned by `up`; a client with an id rejects a nimbus with a different id",
    zh: "仅 storm-lab：由 up 分配的集群 id；带 id 的客户端会拒绝 id 不同的 nimbus",
  }),
  "storm-lab.client.hosts": supported({}, mapping, {
    en: "storm-lab only: name of a nimbus → its address or address:port, for clients that cannot resolve the name",
    zh: "仅 storm-lab：nimbus 的名字 → 它的地址或“地址:端口”，供无法解析名字的客户端使用",
  }),
  "nimbus.thrift.port": supported(6627, port, { en: "nimbus port", zh: "nimbus 的端口" }),
  "storm-lab.nimbus.metrics.port": supported(-1, fixedPortOrOff, {
    en: "storm-lab only: port where nimbus serves `/metrics` to Prometheus; -1: none",
    zh: "仅 storm-lab：nimbus 向 Prometheus 提供 `/metrics` 的端口；-1：不提供",
  }),
  "nimbus.thrift.tls.port": unsupported(0, port, { en: "nimbus TLS port", zh: "nimbus 的 TLS 端口" }, openCluster),
  "nimbus.thrift.threads": ignored(
    64,
    atLeastOne,
    { en: "number of threads that handle calls", zh: "处理调用的线程数" },
    {
      en: "storm-lab handles calls without threads, and limits connections instead",
      zh: "storm-lab 不使用线程处理调用，而是限制连接数",
    },
  ),
  "nimbus.thrift.max_buffer_size": supported(1_048_576, atLeastOne, {
    en: "maximum message size, in bytes",
    zh: "消息大小上限，单位字节",
  }),
  "nimbus.queue.size": ignored(
    100_000,
    atLeastOne,
    { en: "maximum number of calls waiting for a thread", zh: "等待线程的调用数上限" },
    {
      en: "storm-lab handles calls without threads, and limits connections instead",
      zh: "storm-lab 不使用线程处理调用，而是限制连接数",
    },
  ),
  "nimbus.task.timeout.secs": supported(30, positive, {
    en: "time without a heartbeat after which nimbus considers an executor dead",
    zh: "executor 的心跳超时时间，超时后 nimbus 判定其已崩溃",
  }),
  "nimbus.supervisor.timeout.secs": ignored(
    60,
    positive,
    {
      en: "time without a heartbeat after which nimbus considers a supervisor dead",
      zh: "supervisor 的心跳超时时间，超时后 nimbus 判定其已崩溃",
    },
    {
      en: "as in Storm 2.8, a supervisor is alive as long as its ZooKeeper session is",
      zh: "和 Storm 2.8 一样，由 supervisor 的 ZooKeeper 会话决定",
    },
  ),
  "nimbus.task.launch.secs": supported(120, positive, {
    en: "timeout for the first heartbeat of a new executor",
    zh: "新 executor 首次心跳的超时时间",
  }),
  "nimbus.monitor.freq.secs": supported(10, positive, {
    en: "how often nimbus checks heartbeats and reassigns executors",
    zh: "nimbus 检查心跳并重新分配 executor 的间隔",
  }),
  "nimbus.cleanup.inbox.freq.secs": supported(600, positive, {
    en: "how often nimbus deletes old uploads",
    zh: "nimbus 清理过期上传文件的间隔",
  }),
  "nimbus.inbox.jar.expiration.secs": supported(3600, positive, {
    en: "how long nimbus keeps an uploaded file",
    zh: "上传的文件在 nimbus 上的保留时间",
  }),
  "nimbus.file.copy.expiration.secs": supported(600, positive, {
    en: "idle time after which nimbus aborts an upload or download",
    zh: "上传或下载的空闲超时时间，超时后 nimbus 会中止传输",
  }),
  "nimbus.code.sync.freq.secs": supported(120, positive, {
    en: "how often nimbus copies missing code from other nimbuses",
    zh: "nimbus 从其他 nimbus 复制缺失代码的间隔",
  }),
  "nimbus.topology.blobstore.deletion.delay.ms": supported(300_000, count, {
    en: "delay before nimbus deletes the blobs of a killed topology, in ms",
    zh: "topology 终止后 nimbus 删除其 blob 的延迟，单位毫秒",
  }),
  "nimbus.host": unsupported(
    null,
    nullable(text),
    { en: "nimbus host, used before Storm 1.0", zh: "nimbus 的主机，用于 Storm 1.0 之前" },
    { en: "use nimbus.seeds instead", zh: "请改用 nimbus.seeds" },
  ),
  "nimbus.childopts": ignored("-Xmx1024m", text, { en: "JVM options", zh: "JVM 选项" }, noJvm),
  "nimbus.impersonation.authorizer": ignored(
    "org.apache.storm.security.auth.authorizer.ImpersonationAuthorizer",
    text,
    { en: "which users may impersonate others", zh: "哪些用户可以代表别人操作" },
    openCluster,
  ),
  "nimbus.authorizer": unsupported(
    null,
    nullable(text),
    { en: "class that decides what each user may do", zh: "决定各用户权限的类" },
    openCluster,
  ),
  "nimbus.admins": ignored(
    [],
    { wants: { en: "a list", zh: "列表" }, isValid: Array.isArray },
    { en: "users with full access", zh: "拥有全部权限的用户" },
    openCluster,
  ),
  "nimbus.topology.validator": ignored(
    "org.apache.storm.nimbus.DefaultTopologyValidator",
    text,
    { en: "class that checks a topology when it is submitted", zh: "提交时检查 topology 的类" },
    noJvm,
  ),
  "nimbus.assignments.service.threads": ignored(
    10,
    atLeastOne,
    { en: "number of threads that send assignments to supervisors", zh: "把分配发给 supervisor 的线程数" },
    { en: "storm-lab sends assignments without threads", zh: "storm-lab 发送分配时不用线程" },
  ),
  "nimbus.slots.perTopology": supported(null, nullable(atLeastOne), {
    en: "maximum number of workers per topology",
    zh: "每个 topology 的 worker 数上限",
  }),
  "nimbus.executors.perTopology": supported(null, nullable(atLeastOne), {
    en: "maximum number of executors per topology",
    zh: "每个 topology 的 executor 数上限",
  }),
  "topology.min.replication.count": supported(1, atLeastOne, {
    en: "number of nimbuses that must have a topology's code before it starts",
    zh: "topology 启动前必须持有其代码的 nimbus 数",
  }),
  "topology.max.replication.wait.time.sec": supported(
    60,
    {
      wants: { en: "a number, or -1 for no limit", zh: "数字，或表示不限制的 -1" },
      isValid: (value) => typeof value === "number" && value >= -1,
    },
    {
      en: "how long a submit waits for topology.min.replication.count; -1: forever",
      zh: "提交时等待达到 topology.min.replication.count 的最长时间；-1：一直等待",
    },
  ),
};
