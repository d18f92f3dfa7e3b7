/** All texts of the page, in English and Chinese. */

import {
  type Catalogue,
  createTranslator,
  type Language,
  type TextKey,
  type Translator,
} from "../../platform/i18n/index.ts";
import type { UiNode } from "../../storm/client/index.ts";
import { chartTexts, clusterEventTexts } from "../../storm/client/ui-snapshot.ts";

const texts = {
  ...chartTexts,
  ...clusterEventTexts,
  results: { en: "Results", zh: "结果" },
  openBoard: { en: "Open the board", zh: "打开看板" },
  resultTotal: { en: "{total} total, {count} distinct", zh: "共 {total}，{count} 种" },
  resultTotalCut: { en: "{total} total, up to {count} distinct", zh: "共 {total}，最多 {count} 种" },
  resultSortedRows: { en: "{shown} of {count} rows, {order}", zh: "{count} 行中的 {shown} 行，{order}" },
  resultSeries: { en: "top {shown} of {count} series", zh: "{count} 条曲线中最高的 {shown} 条" },
  moreRows: { en: "Show up to {count} rows", zh: "最多显示 {count} 行" },
  resultRows: { en: "first {shown} of {count}", zh: "{count} 项中的前 {shown} 项" },
  printedBy: { en: "Output of {task}", zh: "{task} 的输出" },
  printedLast: {
    en: "last line: {time}, in the worker's time zone",
    zh: "最后一行：{time}（worker 的时区）",
  },
  printedOutside: { en: "Output outside tasks", zh: "task 之外的输出" },
  curves: { en: "Last hour", zh: "最近一小时" },
  noCurves: { en: "The charts appear once the workers report metrics.", zh: "worker 上报指标后将显示曲线。" },
  cluster: { en: "Cluster", zh: "集群" },
  topologies: { en: "Topologies", zh: "topology" },
  events: { en: "Events", zh: "事件" },
  configuration: { en: "Configuration", zh: "配置" },
  topology: { en: "Topology", zh: "topology" },
  component: { en: "Component", zh: "组件" },
  nodes: { en: "Nodes", zh: "节点" },
  node: { en: "Node", zh: "节点" },
  nimbus: { en: "nimbus", zh: "nimbus" },
  leads: { en: "leader", zh: "leader" },
  ready: { en: "standby", zh: "待命" },
  standalone: { en: "standalone", zh: "单机" },
  offline: { en: "offline", zh: "离线" },
  supervisors: { en: "Supervisors", zh: "supervisor" },
  slots: { en: "Slots", zh: "slot" },
  slotsUsed: { en: "{used} of {total} slots used", zh: "已用 slot {used} / {total}" },
  slotFree: { en: "free slot", zh: "空闲 slot" },
  slotUsed: { en: "port {port}: {name}, worker is sending heartbeats", zh: "端口 {port}：{name}，worker 有心跳" },
  slotUnknown: {
    en: "port {port}: {name}, the worker's state is unknown",
    zh: "端口 {port}：{name}，worker 状态未知",
  },
  slotDead: { en: "port {port}: {name}, worker is not sending heartbeats", zh: "端口 {port}：{name}，worker 没有心跳" },
  blacklisted: { en: "blacklisted", zh: "已列入黑名单" },
  blacklistedNote: {
    en: "It or its slots were recently missing, so nimbus uses it only if other slots are short.",
    zh: "该节点或其 slot 最近曾离线，nimbus 只在其他 slot 不够时才使用它。",
  },
  zookeeper: { en: "ZooKeeper", zh: "ZooKeeper" },
  executors: { en: "Executors", zh: "executor" },
  tasks: { en: "Tasks", zh: "task" },
  workers: { en: "Workers", zh: "worker" },
  worker: { en: "Worker", zh: "worker" },
  name: { en: "Name", zh: "名称" },
  id: { en: "Id", zh: "ID" },
  status: { en: "Status", zh: "状态" },
  upFor: { en: "up for {time}", zh: "已运行 {time}" },
  uptime: { en: "Uptime", zh: "运行时间" },
  scheduling: { en: "Scheduling", zh: "调度" },
  emitted: { en: "Emitted", zh: "已发出" },
  transferred: { en: "Transferred", zh: "已传输" },
  acked: { en: "Acked", zh: "已 ack" },
  failed: { en: "Failed", zh: "失败" },
  executed: { en: "Executed", zh: "已执行" },
  executeLatency: { en: "Execute ms", zh: "执行 ms" },
  processLatency: { en: "Process ms", zh: "处理 ms" },
  completeLatency: { en: "Complete ms", zh: "完成 ms" },
  window: { en: "Window", zh: "时间窗" },
  spouts: { en: "Spouts", zh: "spout" },
  bolts: { en: "Bolts", zh: "bolt" },
  graph: { en: "Graph", zh: "结构图" },
  graphLabel: {
    en: "Graph of {name}: {nodes|component}, {edges|stream}",
    zh: "{name} 的结构图：{nodes} 个组件，{edges} 个 stream",
  },
  nodeLabel: {
    en: "{type} {id}, {executors|executor}, {tasks|task}, capacity {capacity}",
    zh: "{type} {id}，{executors} 个 executor，{tasks} 个 task，负载 {capacity}",
  },
  nodeSize: { en: "{executors|executor}, {tasks|task}", zh: "{executors} executor，{tasks} task" },
  nodeCapacity: { en: "capacity {capacity}", zh: "负载 {capacity}" },
  nodeUnassigned: { en: "no worker", zh: "无 worker" },
  nodeLatency: { en: "latency {ms} ms", zh: "延迟 {ms} ms" },
  legend: { en: "Legend", zh: "图例" },
  legendArrow: {
    en: "tuples processed per second in about the last 10 s, and the grouping",
    zh: "最近约 10 秒内每秒处理的 tuple 数，以及 grouping",
  },
  legendCapacity: {
    en: "Capacity (share of time in finished calls, over up to 10 min):",
    zh: "负载（已结束的调用所占的时间比例，最多统计最近 10 分钟）：",
  },
  legendGood: { en: "below 0.5", zh: "低于 0.5" },
  legendWarn: { en: "0.5 or more", zh: "0.5 及以上" },
  legendBad: { en: "0.8 or more", zh: "0.8 及以上" },
  legendWarning: { en: "has a warning", zh: "存在警告" },
  legendError: { en: "has a problem", zh: "存在问题" },
  edgeLabel: {
    en: "{from} to {to}, {grouping}: {rate} tuples per second",
    zh: "{from} 到 {to}，{grouping}：每秒 {rate} 个 tuple",
  },
  perSecond: { en: "{rate}/s", zh: "{rate}/秒" },
  overview: { en: "Overview", zh: "概览" },
  components: { en: "Components", zh: "组件" },
  charts: { en: "Charts", zh: "曲线" },
  stormId: { en: "Storm ID:", zh: "Storm 中的 ID：" },
  systemStreamsToo: { en: "Show system and coordination streams", zh: "包括系统 stream 和协调 stream" },
  unobserved: { en: "unknown", zh: "未知" },
  systemToo: { en: "Show system components", zh: "包括系统组件" },
  totalsWithSystem: {
    en: "The totals of executors and tasks include those of system components, such as ackers.",
    zh: "executor 和 task 的总数包含 acker 等系统组件。",
  },
  inputs: { en: "Input streams", zh: "输入 stream" },
  outputs: { en: "Output streams", zh: "输出 stream" },
  stream: { en: "Stream", zh: "stream" },
  notMeasured: { en: "no measurement", zh: "暂无测量值" },
  sampled: {
    en: "These counts are estimates: a Java worker samples one tuple in {tuples}, and counts it {tuples} times.",
    zh: "以下计数为估算值：Java worker 每 {tuples} 个 tuple 采样一个，并按 {tuples} 个计数。",
  },
  figuresScope: {
    en: "Figures start again with each worker. They leave out unfinished calls, and complete latency covers only acked tuples.",
    zh: "worker 重启后会重新统计。数据不包括未结束的调用，完成延迟只统计已 ack 的 tuple。",
  },
  executorsSilent: {
    en: "Executors that are not reporting: {count} of {total}. Their figures are missing below.",
    zh: "{total} 个 executor 中有 {count} 个没有上报，以下数据不包含它们。",
  },
  latencies: { en: "Latency by executor", zh: "各 executor 的延迟" },
  errors: { en: "Errors", zh: "错误" },
  secondsAgo: { en: "{secs} s ago", zh: "{secs} 秒前" },
  threads: { en: "Threads", zh: "线程" },
  thread: { en: "Thread", zh: "线程" },
  threadNumber: { en: "{number} of {count}", zh: "第 {number} 个，共 {count} 个" },
  busy: { en: "Busy", zh: "忙碌" },
  bottleneckHint: {
    en: 'Bolt "{component}" is limited to one core. To restart its workers with more cores, run:',
    zh: "bolt“{component}”受限于单个 CPU 核。如需重启其 worker 以使用更多的核，请运行：",
  },
  needsTasks: {
    en: 'Bolt "{component}" is limited to one core. Give it more executors in setBolt and resubmit the topology.',
    zh: "bolt“{component}”受限于单个 CPU 核。请在 setBolt 中增加其 executor 数，然后重新提交。",
  },
  problems: { en: "Problems", zh: "问题" },
  moreProblems: { en: "{count} more", zh: "还有 {count} 个" },
  nextStep: { en: "Next step:", zh: "下一步：" },
  workersOverdue: {
    en: "The figures from {workers} are out of date: there has been no report since {time}",
    zh: "来自 {workers} 的数据已过时：{time} 之后没有上报",
  },
  staleSince: { en: "Out of date: last updated at {time}", zh: "已过时：最后更新于 {time}" },
  diagnosedAt: { en: "These problems were found at {time}", zh: "以上问题的诊断时间为 {time}" },
  noCalls: { en: "The calls that you make on this page will appear here.", zh: "你在本页发起的调用会显示在这里。" },
  asSubmitted: {
    en: "topology.workers is the number that was submitted. The overview has the current number of workers.",
    zh: "topology.workers 是提交时的值。当前的 worker 数见概览。",
  },
  unavailable: { en: "Not available", zh: "暂时无法获取" },
  topologyGone: {
    en: "This topology is not running. If you submit it again with `storm-lab submit`, this page will show it.",
    zh: "该 topology 没有在运行。用 `storm-lab submit` 重新提交后，本页面会自动显示它。",
  },
  logsRemain: { en: "Show the logs", zh: "查看日志" },
  showInLog: { en: "Show in the log", zh: "在日志中查看" },
  notResponding: { en: "not responding", zh: "无响应" },
  notServing: { en: "no quorum", zh: "未达到法定人数" },
  zooKeeperLeader: { en: "{server} is the new leader", zh: "{server} 当选 leader" },
  noZooKeeperLeader: { en: "no leader", zh: "没有 leader" },
  noErrors: { en: "No errors are stored.", zh: "没有已保存的错误。" },
  host: { en: "Host", zh: "主机" },
  activate: { en: "Activate", zh: "激活" },
  deactivate: { en: "Deactivate", zh: "停用" },
  rebalance: { en: "Rebalance", zh: "重新平衡" },
  kill: { en: "Kill", zh: "终止" },
  waitSeconds: { en: "Wait time (seconds)", zh: "等待秒数" },
  numWorkers: { en: "Workers", zh: "worker 数" },
  confirm: { en: "Confirm", zh: "执行" },
  cancel: { en: "Cancel", zh: "取消" },
  killQuestion: {
    en: "Kill {name}? The spouts stop immediately, and the workers stop after the wait time.",
    zh: "终止 {name}？spout 会立即停止，等待时间过后 worker 结束。",
  },
  rebalanceQuestion: {
    en: "Rebalance {name}? Restarted workers lose their unsaved data. Each needs a slot and an executor, so you may get fewer.",
    zh: "重新平衡 {name}？重启的 worker 会丢失未保存的数据。每个 worker 需要一个 slot 和一个 executor，因此实际数量可能更少。",
  },
  actionFailed: {
    en: "Your request at {time} failed with this error:",
    zh: "你在 {time} 发出的请求失败，当时的错误是：",
  },
  accepted: { en: "Accepted: {what}", zh: "已受理：{what}" },
  light: { en: "Light", zh: "浅色" },
  dark: { en: "Dark", zh: "深色" },
  projector: { en: "Projector", zh: "投影" },
  language: { en: "中文", zh: "English" },
  skip: { en: "Skip to content", zh: "跳到内容" },
  search: { en: "Search", zh: "搜索" },
  searchIn: { en: "Search: {what}", zh: "搜索{what}" },
  shownOf: { en: "{shown} of {total}", zh: "{shown} / {total}" },
  nodesAndTopologies: { en: "nodes, or topologies on them", zh: "节点或其上的 topology" },
  allButTuples: { en: "All but traced tuples", zh: "全部（不含跟踪的 tuple）" },
  none: { en: "none", zh: "无" },
  noTopologies: {
    en: "No topologies are running. Start one with `storm-lab submit FILE`.",
    zh: "没有正在运行的 topology。用 `storm-lab submit FILE` 提交一个。",
  },
  asking: { en: "Querying the cluster …", zh: "正在查询集群……" },
  connected: { en: "connected", zh: "已连接" },
  disconnected: { en: "disconnected, retrying", zh: "未连接，正在重试" },
  key: { en: "Key", zh: "键" },
  value: { en: "Value", zh: "值" },
  elections: { en: "Leader history", zh: "leader 变更记录" },
  termEarlier: { en: "earlier", zh: "更早" },
  termBy: { en: "by {time}", zh: "不晚于 {time}" },
  termAfter: { en: "after {time}", zh: "{time} 之后" },
  happened: { en: "Event log", zh: "事件记录" },
  eventTimes: {
    en: "Times show when a change was detected. Detecting a dead process can take several seconds.",
    zh: "所示时间是发现变化的时间；进程异常退出后，可能要过几秒才会被发现。",
  },
  nothingHappened: { en: "No events since the UI started.", zh: "自 UI 启动以来没有任何事件。" },
  eventGap: {
    en: "Events may be missing here, because the page had lost the UI daemon.",
    zh: "页面曾与 UI 守护进程断开，此处可能缺少事件。",
  },
  drpc: { en: "DRPC", zh: "DRPC" },
  drpcNote: {
    en: "Call a function provided by a running topology.",
    zh: "调用运行中的 topology 提供的函数。",
  },
  availableOn: { en: "Available on", zh: "可用的服务器" },
  functions: { en: "Functions", zh: "函数" },
  function: { en: "Function", zh: "函数" },
  arguments: { en: "Arguments", zh: "参数" },
  call: { en: "Call", zh: "调用" },
  waitsForAnswer: { en: "{count} waiting for a response", zh: "{count} 个调用正在等待响应" },
  servers: { en: "Servers", zh: "服务器" },
  children: { en: "Children", zh: "子节点" },
  data: { en: "Data", zh: "数据" },
  stat: { en: "Stat", zh: "元数据（Stat）" },
  ephemeral: { en: "ephemeral: deleted when its session ends", zh: "临时节点：随会话结束而消失" },
  version: { en: "version", zh: "版本" },
  watches: { en: "Triggered watches", zh: "触发的 watch" },
  noWatchFired: {
    en: "None yet. Watches are set on this node's data and children.",
    zh: "暂无。已在该节点的数据和子节点上设置 watch。",
  },
  noZnode: {
    en: "This node does not exist. It will appear here once it is created.",
    zh: "该节点不存在，创建后会显示在这里。",
  },
  followTuple: { en: "Follow a tuple", zh: "跟踪一个 tuple" },
  followNote: {
    en: "Turns on Storm's debug mode. Pick a spout tuple to see how each worker processes it. At most two per second are traced.",
    zh: "此操作会开启 Storm 的调试模式。选择一个 spout 发出的 tuple，查看各 worker 如何处理。每秒最多跟踪两个。",
  },
  followStart: { en: "Start", zh: "开始" },
  followStop: { en: "Stop", zh: "停止" },
  followWaits: { en: "Waiting for a tuple with a message id …", zh: "正在等待带消息 id 的 tuple……" },
  followPick: { en: "Traced tuples, newest first", zh: "被跟踪的 tuple，最新的在前" },
  unsettled: { en: "no ack or fail recorded", zh: "未记录到 ack 或 fail" },
  task: { en: "task {task}", zh: "task {task}" },
  messageId: { en: "message id", zh: "消息 id" },
  tupleTree: { en: "Tuple tree", zh: "tuple 树" },
  tuple: { en: "Tuple", zh: "tuple" },
  goesTo: { en: "To", zh: "发往" },
  joined: { en: "(anchored to {count})", zh: "（锚定到 {count} 个 tuple）" },
  logs: { en: "Logs", zh: "日志" },
  size: { en: "Bytes", zh: "字节" },
  changed: { en: "Modified", zh: "修改时间" },
  find: { en: "Find", zh: "查找" },
  logNames: { en: "names of logs", zh: "日志名称" },
  findInLogs: { en: "Search their contents", zh: "搜索日志内容" },
  searchingLogs: {
    en: 'Still searching for "{text}" … Logs found so far: {count} ({searched} of {total} searched)',
    zh: "正在搜索“{text}”……目前找到 {count} 个日志（已搜索 {searched} / {total}）",
  },
  foundInLogs: {
    en: 'Logs that contain "{text}": {count} ({searched} of {total} searched)',
    zh: "{count} 个日志包含“{text}”（已搜索 {searched} / {total}）",
  },
  follow: { en: "Follow", zh: "跟踪最新内容" },
  download: { en: "Download", zh: "下载" },
  found: { en: "{count} found", zh: "找到 {count} 处" },
  foundSoFar: { en: "{count} found so far", zh: "目前找到 {count} 处" },
  searchedAt: { en: "(searched at {time})", zh: "（搜索于 {time}）" },
  findMore: { en: "Search on", zh: "继续查找" },
  atByte: { en: "at byte {at}", zh: "字节 {at} 处" },
  logsUnreachable: {
    en: "Logs from {hosts} are unavailable because no storm-lab supervisor is responding there. Use storm-lab logs instead.",
    zh: "无法获取 {hosts} 的日志：其上的 storm-lab supervisor 无响应。请改用 storm-lab logs。",
  },
  partOfLog: { en: "Bytes {start} to {end} of {size}", zh: "第 {start} 到 {end} 字节，共 {size} 字节" },
} as const satisfies Catalogue;

/** The Chinese names of the event kinds. English uses the names from the REST API. */
const chineseEvents: Readonly<Record<string, string>> = {
  "nimbus-joined": "nimbus 加入",
  "nimbus-lost": "nimbus 离开",
  "leader-elected": "选出 leader",
  "leader-lost": "失去 leader",
  "supervisor-joined": "supervisor 加入",
  "supervisor-lost": "supervisor 离开",
  "topology-submitted": "提交 topology",
  "topology-status": "topology 状态变化",
  "topology-removed": "移除 topology",
  "topology-scheduled": "调度 topology",
  "worker-started": "worker 上线",
  "worker-ended": "worker 离线",
  "tuple-sampled": "跟踪 tuple",
  error: "错误",
} satisfies Record<Exclude<keyof typeof clusterEventTexts, "errorAtStart" | "workerError">, string>;

/** The Chinese names of znode data encodings. Format names such as `thrift` are not translated. */
const chineseEncodings: Readonly<Record<string, string>> = {
  none: "没有数据",
  "too long to show": "太长，无法显示",
};

export type MessageKey = TextKey<typeof texts>;
export type Translate = Translator<typeof texts> & {
  /** Formats an address as `storm-lab ps` does, such as `node2:6700`. Falls back to the host if it has no node name. */
  readonly formatAddress: (host: string, port?: number | null) => string;
  /** Does the same for a worker's `host:port`. */
  readonly formatWorker: (worker: string) => string;
};

export function createPageTranslator(language: Language, nodes: readonly UiNode[] = []): Translate {
  const names = new Map(nodes.map(({ host, name }) => [host, name]));
  const formatAddress = (host: string, port: number | null = null) =>
    `${names.get(host) ?? host}${port === null ? "" : `:${port}`}`;
  const formatWorker = (worker: string) => worker.replace(/^.*(?=:)/, (host) => formatAddress(host));
  return Object.assign(createTranslator(texts, language), { formatAddress, formatWorker });
}

export function translateEventName(event: string, language: Language): string {
  return language === "zh" ? (chineseEvents[event] ?? event) : event;
}

export function translateEncoding(encoding: string, language: Language): string {
  return language === "zh" ? (chineseEncodings[encoding] ?? encoding) : encoding;
}
