/** The keys `storm.*`, which all daemons share. Source: Storm's defaults.yaml and DaemonConfig, 2.8. */
import {
  atLeastOne,
  boolean,
  count,
  ignored,
  type Keys,
  nullable,
  oneOf,
  port,
  positive,
  secret,
  supported,
  text,
  texts,
  unsupported,
  userAndPassword,
} from "../key.ts";

const noJvm = { en: "storm-lab does not load Java classes", zh: "storm-lab 不加载 Java 类" };
const openCluster = {
  en: "storm-lab does not check users or permissions; Apache Storm can",
  zh: "storm-lab 不检查用户和权限；Apache Storm 可以",
};

export const stormKeys: Keys = {
  "storm.zookeeper.servers": supported(["localhost"], texts, {
    en: "ZooKeeper server hosts; use `host:port` if the ports differ",
    zh: "ZooKeeper 服务器的主机；端口不同时写成 `host:port`",
  }),
  "storm.zookeeper.port": supported(2181, port, {
    en: "client port of the ZooKeeper servers",
    zh: "ZooKeeper 服务器的客户端端口",
  }),
  "storm.zookeeper.root": supported("/storm", text, {
    en: "root znode for Storm's data",
    zh: "Storm 保存数据的根 znode",
  }),
  "storm.zookeeper.session.timeout": supported(20_000, positive, {
    en: "ZooKeeper session timeout for daemons, in ms",
    zh: "守护进程的 ZooKeeper 会话超时时间，单位毫秒",
  }),
  "storm.zookeeper.connection.timeout": supported(15_000, positive, {
    en: "how long a request waits for a ZooKeeper connection, in ms",
    zh: "一个请求等待连接 ZooKeeper 的毫秒数",
  }),
  "storm.zookeeper.retry.times": ignored(
    5,
    count,
    { en: "number of times a ZooKeeper request is retried", zh: "ZooKeeper 请求的重试次数" },
    {
      en: "requests wait for a connection instead, up to storm.zookeeper.connection.timeout",
      zh: "请求改为等待连接，最多等 storm.zookeeper.connection.timeout",
    },
  ),
  "storm.zookeeper.retry.interval": ignored(
    1000,
    count,
    { en: "delay before a retry, in ms", zh: "重试前的等待时间，单位毫秒" },
    { en: "see storm.zookeeper.retry.times", zh: "见 storm.zookeeper.retry.times" },
  ),
  "storm.zookeeper.retry.intervalceiling.millis": ignored(
    30_000,
    count,
    { en: "maximum delay before a retry, in ms", zh: "重试前的最长等待时间，单位毫秒" },
    { en: "see storm.zookeeper.retry.times", zh: "见 storm.zookeeper.retry.times" },
  ),
  "storm.zookeeper.auth.scheme": supported(null, nullable(oneOf("digest")), {
    en: "digest: daemons log in to ZooKeeper with a password, and only they can change Storm's data there",
    zh: "digest：守护进程用密码登录 ZooKeeper，只有它们能修改那里的 Storm 数据",
  }),
  "storm.zookeeper.auth.payload": secret(
    supported(null, nullable(userAndPassword), {
      en: "user:password that daemons use to log in to ZooKeeper",
      zh: "守护进程登录 ZooKeeper 用的 user:password",
    }),
  ),
  "storm.local.dir": supported("storm-local", text, {
    en: "folder for a daemon's state, code and blobs; relative to its working folder",
    zh: "存放守护进程的状态、代码和 blob 的文件夹；相对于它的工作目录",
  }),
  "storm.log.dir": supported("logs", text, {
    en: "folder for the logs of daemons and workers; relative to the working folder",
    zh: "存放守护进程和 worker 日志的文件夹；相对于工作目录",
  }),
  "storm.local.hostname": supported(null, nullable(text), {
    en: "name by which other machines reach this one; null: its host name",
    zh: "其他机器访问本机所用的名字；null：本机的主机名",
  }),
  "storm.cluster.mode": unsupported(
    "distributed",
    oneOf("distributed", "local"),
    { en: "distributed: a cluster; local: one process", zh: "distributed：集群；local：单个进程" },
    {
      en: "use `storm-lab local` to run a topology in one process",
      zh: "要在单个进程里运行 topology，请用 storm-lab local",
    },
  ),
  "storm.thrift.transport": unsupported(
    "org.apache.storm.security.auth.SimpleTransportPlugin",
    text,
    { en: "class that creates Thrift connections", zh: "建立 Thrift 连接的类" },
    openCluster,
  ),
  "storm.thrift.socket.timeout.ms": supported(600_000, positive, {
    en: "how long a client waits for a response from nimbus, in ms",
    zh: "客户端等待 nimbus 响应的毫秒数",
  }),
  "storm.principal.tolocal": ignored(
    "org.apache.storm.security.auth.DefaultPrincipalToLocal",
    text,
    { en: "class that maps a principal to a user", zh: "根据 principal 查找用户的类" },
    openCluster,
  ),
  "storm.group.mapping.service": ignored(
    "org.apache.storm.security.auth.ShellBasedGroupsMapping",
    text,
    { en: "class that maps a user to groups", zh: "查找用户所属组的类" },
    openCluster,
  ),
  "storm.nimbus.retry.times": supported(5, count, {
    en: "number of times a client retries connecting to nimbus",
    zh: "客户端重试连接 nimbus 的次数",
  }),
  "storm.nimbus.retry.interval.millis": supported(2000, count, {
    en: "delay before the first retry, in ms; it grows with each retry",
    zh: "首次重试前的等待时间，单位毫秒；之后逐次增加",
  }),
  "storm.nimbus.retry.intervalceiling.millis": supported(60_000, count, {
    en: "maximum delay between retries, in ms",
    zh: "两次重试之间的最长间隔，单位毫秒",
  }),
  "storm.health.check.dir": supported("healthchecks", text, {
    en: "folder of node health check scripts; relative to the working folder",
    zh: "存放节点健康检查脚本的文件夹；相对于工作目录",
  }),
  "storm.health.check.timeout.ms": supported(5000, positive, {
    en: "timeout for a health check, in ms",
    zh: "健康检查的超时时间，单位毫秒",
  }),
  "storm.messaging.transport": ignored(
    "org.apache.storm.messaging.netty.Context",
    text,
    { en: "class that sends tuples between workers", zh: "在 worker 之间发送 tuple 的类" },
    { en: "storm-lab's workers use ZeroMQ", zh: "storm-lab 的 worker 使用 ZeroMQ" },
  ),
  "storm.messaging.netty.buffer_size": ignored(
    5_242_880,
    count,
    { en: "size of Netty's buffers, in bytes", zh: "Netty 缓冲区的字节数" },
    { en: "storm-lab's workers use ZeroMQ", zh: "storm-lab 的 worker 使用 ZeroMQ" },
  ),
  "storm.messaging.netty.transfer.batch.size": ignored(
    262_144,
    count,
    { en: "number of bytes that Netty sends in one batch", zh: "Netty 一次发送的字节数" },
    { en: "storm-lab's workers use ZeroMQ", zh: "storm-lab 的 worker 使用 ZeroMQ" },
  ),
  "storm.messaging.netty.buffer.high.watermark": ignored(
    16_777_216,
    count,
    { en: "a worker stops sending when this many bytes are queued", zh: "排队的字节数达到此值时，worker 停止发送" },
    { en: "storm-lab's workers stop at 2 MiB", zh: "storm-lab 的 worker 在 2 MiB 时停止" },
  ),
  "storm.messaging.netty.buffer.low.watermark": ignored(
    8_388_608,
    count,
    {
      en: "a worker resumes sending when only this many bytes are queued",
      zh: "排队的字节数降至此值时，worker 恢复发送",
    },
    { en: "storm-lab's workers resume at 1 MiB", zh: "storm-lab 的 worker 在 1 MiB 时恢复发送" },
  ),
  "storm.exhibitor.port": ignored(
    8080,
    port,
    { en: "Exhibitor port", zh: "Exhibitor 的端口" },
    { en: "storm-lab connects to ZooKeeper directly", zh: "storm-lab 直接连接 ZooKeeper" },
  ),
  "transactional.zookeeper.root": supported("/transactional", text, {
    en: "root znode for the state of Trident batches",
    zh: "Trident 保存批次状态的根 znode",
  }),
  "transactional.zookeeper.servers": supported(null, nullable(texts), {
    en: "ZooKeeper servers for Trident; null: storm.zookeeper.servers",
    zh: "Trident 用的 ZooKeeper 服务器；null：storm.zookeeper.servers",
  }),
  "transactional.zookeeper.port": supported(null, nullable(port), {
    en: "client port of Trident's ZooKeeper servers; null: storm.zookeeper.port",
    zh: "这些服务器的客户端端口；null：storm.zookeeper.port",
  }),
  "dev.zookeeper.path": ignored(
    "/tmp/dev-storm-zookeeper",
    text,
    { en: "data folder of storm dev-zookeeper", zh: "storm dev-zookeeper 的数据文件夹" },
    {
      en: "specify the folder with `storm-lab zookeeper ensemble --dir`",
      zh: "请用 storm-lab zookeeper ensemble --dir 指定文件夹",
    },
  ),
  "num.stat.buckets": supported(20, atLeastOne, {
    en: "number of buckets in each time window of the statistics",
    zh: "每个统计时间窗口的分桶数",
  }),
  "java.library.path": ignored(
    "/usr/local/lib:/opt/local/lib:/usr/lib:/usr/lib64",
    text,
    { en: "folders with native libraries", zh: "存放原生库的文件夹" },
    noJvm,
  ),
  "storm.codedistributor.class": ignored(
    "org.apache.storm.codedistributor.LocalFileSystemCodeDistributor",
    text,
    { en: "class that copies code between nimbuses", zh: "在 nimbus 之间复制代码的类" },
    noJvm,
  ),
  "storm.daemon.metrics.reporter.plugins": ignored(
    ["org.apache.storm.daemon.metrics.reporters.JmxPreparableReporter"],
    { wants: { en: "a list", zh: "列表" }, isValid: Array.isArray },
    { en: "classes that report the metrics of daemons", zh: "报告守护进程指标的类" },
    noJvm,
  ),
  "storm.meta.serialization.delegate": unsupported(
    "org.apache.storm.serialization.GzipThriftSerializationDelegate",
    text,
    { en: "class that serializes znodes and blobs", zh: "序列化 znode 和 blob 的类" },
    { en: "storm-lab's daemons write only this format", zh: "storm-lab 的守护进程只写这种格式" },
  ),
  "storm.disable.symlinks": ignored(
    false,
    boolean,
    { en: "true: workers get no symbolic links to blobs", zh: "true：不给 worker 创建指向 blob 的符号链接" },
    {
      en: "Java topology workers always get links, and other workers do not need them",
      zh: "Java topology 的 worker 总是有链接，其他 worker 不需要",
    },
  ),
};
