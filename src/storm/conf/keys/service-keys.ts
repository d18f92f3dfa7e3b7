/** The keys `ui.*`, `logviewer.*`, `drpc.*` and `pacemaker.*`. Source: Storm's defaults.yaml and DaemonConfig, 2.8. */
import {
  atLeastOne,
  boolean,
  ignored,
  type Keys,
  nullable,
  port,
  portOrOff,
  positive,
  secret,
  supported,
  text,
  texts,
  unsupported,
} from "../key.ts";

const noThreads = {
  en: "waiting calls need no thread; storm-lab.drpc.function.waiting.max limits them",
  zh: "等待中的调用不需要线程；storm-lab.drpc.function.waiting.max 限制它们的数量",
};
const noJvm = { en: "storm-lab's daemons are not Java processes", zh: "storm-lab 的守护进程不是 Java 进程" };
const noPacemaker = {
  en: "storm-lab does not use Pacemaker; heartbeats go to ZooKeeper and nimbus",
  zh: "storm-lab 不使用 Pacemaker；心跳发送给 ZooKeeper 和 nimbus",
};

export const serviceKeys: Keys = {
  "ui.host": supported("127.0.0.1", text, {
    en: "address that the UI listens on; Storm's default is 0.0.0.0 (all addresses)",
    zh: "UI 监听的地址；Storm 的默认值是 0.0.0.0，即所有地址",
  }),
  "ui.port": supported(8080, port, { en: "UI port", zh: "UI 的端口" }),
  "ui.actions.enabled": supported(true, boolean, {
    en: "true: users can kill and rebalance topologies in the UI",
    zh: "true：用户可以在 UI 里终止 topology 和做 rebalance",
  }),
  "ui.pagination": ignored(
    20,
    atLeastOne,
    { en: "number of rows per page in the UI", zh: "UI 每页的行数" },
    { en: "the UI shows all rows", zh: "UI 显示所有行" },
  ),
  "ui.central.logging.url": supported(undefined, text, {
    en: "URL of a central logging page, returned by the REST API",
    zh: "汇总所有日志的页面的地址；REST API 会返回它",
  }),
  "ui.project.bugtracker.url": supported(undefined, text, {
    en: "URL for bug reports, returned by the REST API",
    zh: "报告 bug 的地址；REST API 会返回它",
  }),
  "ui.childopts": ignored("-Xmx768m", text, { en: "JVM options", zh: "JVM 选项" }, noJvm),
  "storm-lab.logviewer.cluster.dir": supported(null, nullable(text), {
    en: "storm-lab only: cluster folder from which the log viewer serves the logs of all nodes; null: this node's logs only",
    zh: "仅 storm-lab：一个集群的文件夹；日志查看器会提供它所有节点的日志。null：本节点的日志",
  }),
  "storm-lab.ui.token": secret(
    supported(null, nullable(text), {
      en: "storm-lab only: password for the actions of anyone but the owner, if other machines can reach the UI",
      zh: "仅 storm-lab：其他机器能访问 UI 时，所有者以外的人执行操作所需的密码",
    }),
  ),
  "logviewer.port": supported(8000, portOrOff, {
    en: "log viewer port; -1: logs are served on ui.port only",
    zh: "日志查看器的端口；-1：只在 ui.port 上提供日志",
  }),
  "logviewer.cleanup.interval.secs": supported(undefined, positive, {
    en: "how often old worker logs are deleted; if unset, never, as in Storm",
    zh: "清理 worker 旧日志的间隔；未设置时与 Storm 相同，从不清理",
  }),
  "logviewer.cleanup.age.mins": supported(10_080, positive, {
    en: "how long a dead worker's logs are kept after the last write; nimbus keeps the history of stopped topologies for the same time",
    zh: "已退出的 worker 的日志自最后一次写入起的保留时间；nimbus 保留已结束 topology 记录的时间与此相同",
  }),
  "logviewer.max.sum.worker.logs.size.mb": supported(4096, positive, {
    en: "maximum total size of all worker logs on a node, in MB; the oldest files are deleted first",
    zh: "单个节点上所有 worker 日志的总大小上限，单位 MB；优先删除最旧的文件",
  }),
  "logviewer.max.per.worker.logs.size.mb": supported(2048, positive, {
    en: "maximum size of one worker's logs, in MB; at most half of logviewer.max.sum.worker.logs.size.mb",
    zh: "单个 worker 的日志大小上限，单位 MB；不超过 logviewer.max.sum.worker.logs.size.mb 的一半",
  }),
  "logviewer.childopts": ignored("-Xmx128m", text, { en: "JVM options", zh: "JVM 选项" }, noJvm),
  "drpc.servers": supported(null, nullable(texts), {
    en: "hosts where DRPC servers run",
    zh: "运行 DRPC 服务器的主机",
  }),
  "drpc.port": supported(3772, port, { en: "port on which clients call functions", zh: "客户端调用函数的端口" }),
  "drpc.invocations.port": supported(3773, port, {
    en: "port on which topologies fetch calls",
    zh: "topology 获取调用的端口",
  }),
  "drpc.http.port": supported(3774, portOrOff, {
    en: "port for calls over HTTP; -1: none",
    zh: "通过 HTTP 调用的端口；-1：不提供",
  }),
  "drpc.https.port": unsupported(
    -1,
    portOrOff,
    { en: "port for calls over HTTPS", zh: "通过 HTTPS 调用的端口" },
    { en: "storm-lab does not support HTTPS; Apache Storm does", zh: "storm-lab 不支持 HTTPS；Apache Storm 支持" },
  ),
  "drpc.worker.threads": ignored(
    64,
    atLeastOne,
    { en: "number of threads that handle calls", zh: "处理调用的线程数" },
    noThreads,
  ),
  "drpc.queue.size": ignored(
    128,
    atLeastOne,
    { en: "maximum number of calls waiting for a thread", zh: "等待线程的调用数上限" },
    noThreads,
  ),
  "drpc.request.timeout.secs": supported(600, positive, {
    en: "timeout for a call; fractions of a second are allowed",
    zh: "单次调用的超时时间；可以是小数",
  }),
  "drpc.max_buffer_size": supported(1_048_576, positive, {
    en: "maximum size of a call's arguments or result, in bytes",
    zh: "单次调用的参数或结果的大小上限，单位字节",
  }),
  "drpc.childopts": ignored("-Xmx768m", text, { en: "JVM options", zh: "JVM 选项" }, noJvm),
  "storm-lab.drpc.function.waiting.max": supported(20_000, atLeastOne, {
    en: "storm-lab only: maximum number of waiting calls per function; further calls are rejected",
    zh: "仅 storm-lab：每个函数等待中的调用数上限；超出的调用会被拒绝",
  }),
  "pacemaker.port": ignored(6699, port, { en: "Pacemaker port", zh: "Pacemaker 的端口" }, noPacemaker),
  "pacemaker.servers": ignored(
    [],
    { wants: { en: "a list", zh: "列表" }, isValid: Array.isArray },
    { en: "Pacemaker hosts", zh: "Pacemaker 的主机" },
    noPacemaker,
  ),
};
