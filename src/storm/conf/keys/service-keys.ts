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
  en: "storm-lab has no Pacemaker; heartbeats go to ZooKeeper and nimbus",
  zh: "storm-lab 没有 Pacemaker；心跳发给 ZooKeeper 和 nimbus",
};

export const serviceKeys: Keys = {
  "ui.host": supported("127.0.0.1", text, {
    en: "address where the UI listens; Storm's default is 0.0.0.0, all addresses",
    zh: "UI 监听的地址；Storm 的默认值是 0.0.0.0，即所有地址",
  }),
  "ui.port": supported(8080, port, { en: "port of the UI", zh: "UI 的端口" }),
  "ui.actions.enabled": supported(true, boolean, {
    en: "true: users can kill and rebalance topologies in the UI",
    zh: "true：用户可以在 UI 里终止 topology 和做 rebalance",
  }),
  "ui.pagination": ignored(
    20,
    atLeastOne,
    { en: "rows on a page of the UI", zh: "UI 每页的行数" },
    { en: "the UI shows all rows", zh: "UI 显示所有行" },
  ),
  "ui.central.logging.url": supported(undefined, text, {
    en: "address of a page with all logs; the REST API returns it",
    zh: "汇总所有日志的页面的地址；REST API 会返回它",
  }),
  "ui.project.bugtracker.url": supported(undefined, text, {
    en: "address for bug reports; the REST API returns it",
    zh: "报告 bug 的地址；REST API 会返回它",
  }),
  "ui.childopts": ignored("-Xmx768m", text, { en: "options of the Java process", zh: "Java 进程的选项" }, noJvm),
  "storm-lab.logviewer.cluster.dir": supported(null, nullable(text), {
    en: "storm-lab only: folder of a cluster; the log viewer then serves the logs of all its nodes. null: logs of this node",
    zh: "仅 storm-lab：一个集群的文件夹；日志查看器会提供它所有节点的日志。null：本节点的日志",
  }),
  "storm-lab.ui.token": secret(
    supported(null, nullable(text), {
      en: "storm-lab only: password for actions, needed when other machines can reach the UI",
      zh: "仅 storm-lab：执行操作的密码，其他机器能访问 UI 时必须设置",
    }),
  ),
  "logviewer.port": supported(8000, portOrOff, {
    en: "port of the log viewer; -1: logs are served on ui.port only",
    zh: "日志查看器的端口；-1：只在 ui.port 上提供日志",
  }),
  "logviewer.cleanup.interval.secs": supported(undefined, positive, {
    en: "how often old logs of workers are deleted; not set: never, as in Storm",
    zh: "多久删除一次 worker 的旧日志；不设置：和 Storm 一样从不删除",
  }),
  "logviewer.cleanup.age.mins": supported(10_080, positive, {
    en:
      "logs of a dead worker are deleted when nothing was written to them for this long; " +
      "nimbus forgets ended topologies after the same time",
    zh: "崩溃的 worker 的日志这么久没有写入就被删除；nimbus 也在同样的时间后忘掉已结束的 topology",
  }),
  "logviewer.max.sum.worker.logs.size.mb": supported(4096, positive, {
    en: "maximum MB for the logs of all workers of a node; the oldest files are deleted first",
    zh: "一个节点上所有 worker 的日志最多占多少 MB；最旧的文件先删除",
  }),
  "logviewer.max.per.worker.logs.size.mb": supported(2048, positive, {
    en: "maximum MB for the logs of one worker; at most half of logviewer.max.sum.worker.logs.size.mb",
    zh: "一个 worker 的日志最多占多少 MB；不超过 logviewer.max.sum.worker.logs.size.mb 的一半",
  }),
  "logviewer.childopts": ignored("-Xmx128m", text, { en: "options of the Java process", zh: "Java 进程的选项" }, noJvm),
  "drpc.servers": supported(null, nullable(texts), {
    en: "hosts where DRPC servers run",
    zh: "运行 DRPC 服务器的主机",
  }),
  "drpc.port": supported(3772, port, { en: "port where clients call functions", zh: "客户端调用函数的端口" }),
  "drpc.invocations.port": supported(3773, port, {
    en: "port where topologies fetch the calls",
    zh: "topology 取调用的端口",
  }),
  "drpc.http.port": supported(3774, portOrOff, {
    en: "port for calls over HTTP; -1: none",
    zh: "通过 HTTP 调用的端口；-1：不提供",
  }),
  "drpc.https.port": unsupported(
    -1,
    portOrOff,
    { en: "port for calls over HTTPS", zh: "通过 HTTPS 调用的端口" },
    { en: "storm-lab does not support HTTPS; Apache Storm does", zh: "storm-lab 没有 HTTPS；Apache Storm 有" },
  ),
  "drpc.worker.threads": ignored(
    64,
    atLeastOne,
    { en: "number of threads that handle calls", zh: "回答调用的线程数" },
    noThreads,
  ),
  "drpc.queue.size": ignored(
    128,
    atLeastOne,
    { en: "maximum number of calls waiting for a thread", zh: "可以等待线程的调用数" },
    noThreads,
  ),
  "drpc.request.timeout.secs": supported(600, positive, {
    en: "how long a call may take; fractions of a second work too",
    zh: "一次调用可以用多久；也可以是零点几秒",
  }),
  "drpc.max_buffer_size": supported(1_048_576, positive, {
    en: "maximum size of a call's arguments or result, in bytes",
    zh: "一次调用的参数或结果最多多少字节",
  }),
  "drpc.childopts": ignored("-Xmx768m", text, { en: "options of the Java process", zh: "Java 进程的选项" }, noJvm),
  "storm-lab.drpc.function.waiting.max": supported(20_000, atLeastOne, {
    en: "storm-lab only: how many calls of one function may wait; the server refuses more",
    zh: "仅 storm-lab：一个函数最多可以有多少个调用在等待；再多服务器就拒绝",
  }),
  "pacemaker.port": ignored(6699, port, { en: "Pacemaker's port", zh: "Pacemaker 的端口" }, noPacemaker),
  "pacemaker.servers": ignored(
    [],
    { wants: { en: "a list", zh: "列表" }, isValid: Array.isArray },
    { en: "Pacemaker's hosts", zh: "Pacemaker 的主机" },
    noPacemaker,
  ),
};
