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
  resultTotal: { en: "{total} in all, {count} different", zh: "共 {total}，{count} 种" },
  resultTotalCut: { en: "{total} in all, up to {count} different", zh: "共 {total}，最多 {count} 种" },
  resultNewestRows: { en: "the newest {shown} of {count} rows", zh: "{count} 行中最新的 {shown} 行" },
  resultSeries: { en: "the highest {shown} of {count} curves", zh: "{count} 条曲线中最高的 {shown} 条" },
  resultRows: { en: "the first {shown} of {count}", zh: "{count} 项中的前 {shown} 项" },
  printedBy: { en: "{task} printed", zh: "{task} 打印的内容" },
  printedOutside: { en: "Printed outside of the tasks", zh: "在 task 之外打印的内容" },
  curves: { en: "The last hour", zh: "最近一小时" },
  noCurves: { en: "The curves begin when the workers report numbers.", zh: "worker 报告数字之后，曲线就会出现。" },
  cluster: { en: "Cluster", zh: "集群" },
  topologies: { en: "Topologies", zh: "topology" },
  events: { en: "Events", zh: "事件" },
  configuration: { en: "Configuration", zh: "配置" },
  topology: { en: "Topology", zh: "topology" },
  component: { en: "Component", zh: "组件" },
  nodes: { en: "Nodes", zh: "节点" },
  node: { en: "Node", zh: "节点" },
  nimbus: { en: "nimbus", zh: "nimbus" },
  leads: { en: "leads", zh: "leader" },
  ready: { en: "ready to take over", zh: "待命" },
  standalone: { en: "standalone", zh: "单机" },
  offline: { en: "offline", zh: "离线" },
  supervisors: { en: "Supervisors", zh: "supervisor" },
  slots: { en: "Slots", zh: "slot" },
  slotsUsed: { en: "{used} of {total} slots used", zh: "已用 slot {used} / {total}" },
  slotFree: { en: "free slot", zh: "空闲 slot" },
  slotUsed: { en: "port {port}: {name}, its worker beats", zh: "端口 {port}：{name}，worker 有心跳" },
  slotDead: { en: "port {port}: {name}, its worker does not beat", zh: "端口 {port}：{name}，worker 没有心跳" },
  blacklisted: { en: "blacklisted", zh: "已列入黑名单" },
  zookeeper: { en: "ZooKeeper", zh: "ZooKeeper" },
  executors: { en: "Executors", zh: "executor" },
  tasks: { en: "Tasks", zh: "task" },
  workers: { en: "Workers", zh: "worker" },
  worker: { en: "Worker", zh: "worker" },
  name: { en: "Name", zh: "名称" },
  id: { en: "Id", zh: "ID" },
  status: { en: "Status", zh: "状态" },
  uptime: { en: "Up for", zh: "运行时间" },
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
  nodeLatency: { en: "latency {ms} ms", zh: "延迟 {ms} ms" },
  legend: { en: "Legend", zh: "图例" },
  legendArrow: { en: "tuples a second, and the grouping", zh: "每秒的 tuple 数，以及 grouping" },
  legendCapacity: { en: "Capacity is the share of time in which a bolt is busy:", zh: "负载是 bolt 忙碌的时间占比：" },
  legendGood: { en: "below 0.5", zh: "低于 0.5" },
  legendWarn: { en: "from 0.5", zh: "0.5 起" },
  legendBad: { en: "from 0.8", zh: "0.8 起" },
  legendError: { en: "has reported an error", zh: "报告过错误" },
  edgeLabel: {
    en: "{from} to {to}, {grouping}: {rate} tuples a second",
    zh: "{from} 到 {to}，{grouping}：每秒 {rate} 个 tuple",
  },
  perSecond: { en: "{rate}/s", zh: "{rate}/秒" },
  overview: { en: "Overview", zh: "概览" },
  components: { en: "Components", zh: "组件" },
  charts: { en: "Charts", zh: "曲线" },
  stormId: { en: "Id in Storm:", zh: "在 Storm 里的 ID：" },
  systemStreamsToo: { en: "System and coordination streams too", zh: "包括系统 stream 和协调 stream" },
  unobserved: { en: "not known from here", zh: "从这里无法得知" },
  systemToo: { en: "System components too", zh: "包括系统组件" },
  inputs: { en: "Input streams", zh: "输入 stream" },
  outputs: { en: "Output streams", zh: "输出 stream" },
  stream: { en: "Stream", zh: "stream" },
  latencies: { en: "Latency of each executor", zh: "各 executor 的延迟" },
  errors: { en: "Errors", zh: "错误" },
  secondsAgo: { en: "{secs} s ago", zh: "{secs} 秒前" },
  threads: { en: "Threads", zh: "线程" },
  thread: { en: "Thread", zh: "线程" },
  threadNumber: { en: "{number} of {count}", zh: "第 {number} 个，共 {count} 个" },
  busy: { en: "Busy", zh: "忙碌" },
  heldBack: {
    en: "The bolt {component} is held back by one core. This restarts its workers with more:",
    zh: "bolt {component} 受限于一个核。这条命令会重启它的 worker，并用上更多的核：",
  },
  needsTasks: {
    en: "The bolt {component} is held back by one core. Give it more executors in setBolt, and submit again.",
    zh: "bolt {component} 受限于一个核。在 setBolt 里给它更多的 executor，然后重新提交。",
  },
  problems: { en: "Problems", zh: "问题" },
  moreProblems: { en: "{count} more", zh: "还有 {count} 个" },
  nextStep: { en: "Next step:", zh: "下一步：" },
  noDiagnosis: {
    en: "? The cluster could not be checked: {error}",
    zh: "? 无法检查集群：{error}",
  },
  noErrors: { en: "None was reported.", zh: "没有报告过错误。" },
  host: { en: "Host", zh: "主机" },
  activate: { en: "Activate", zh: "激活" },
  deactivate: { en: "Deactivate", zh: "停用" },
  rebalance: { en: "Rebalance", zh: "重新平衡" },
  kill: { en: "Kill", zh: "终止" },
  waitSeconds: { en: "Wait, in seconds", zh: "等待秒数" },
  numWorkers: { en: "Workers", zh: "worker 数" },
  confirm: { en: "Do it", zh: "执行" },
  cancel: { en: "Leave it", zh: "取消" },
  killQuestion: {
    en: "Kill {name}? The spouts stop at once, and the workers end after the wait.",
    zh: "终止 {name}？spout 会立即停止，等待时间过后 worker 结束。",
  },
  rebalanceQuestion: {
    en: "Rebalance {name}: over how many workers, after which wait?",
    zh: "重新分配 {name}：使用多少 worker，等待多久？",
  },
  done: { en: "Done: {what}", zh: "完成：{what}" },
  refused: { en: "Refused: {why}", zh: "被拒绝：{why}" },
  light: { en: "Light", zh: "浅色" },
  dark: { en: "Dark", zh: "深色" },
  projector: { en: "Projector", zh: "投影" },
  language: { en: "中文", zh: "English" },
  skip: { en: "To the content", zh: "跳到内容" },
  search: { en: "Search", zh: "搜索" },
  searchIn: { en: "Search: {what}", zh: "搜索{what}" },
  shownOf: { en: "{shown} of {total}", zh: "{shown} / {total}" },
  nodesAndTopologies: { en: "nodes, or topologies on them", zh: "节点或其上的 topology" },
  none: { en: "none", zh: "无" },
  noTopologies: {
    en: "No topology runs. storm-lab submit FILE.ts brings one.",
    zh: "没有正在运行的 topology。用 storm-lab submit FILE.ts 提交一个。",
  },
  asking: { en: "Asking the cluster …", zh: "正在查询集群……" },
  cannotAsk: { en: "The cluster does not answer", zh: "集群没有应答" },
  connected: { en: "live", zh: "实时" },
  disconnected: { en: "not connected, trying again", zh: "未连接，正在重试" },
  key: { en: "Key", zh: "键" },
  value: { en: "Value", zh: "值" },
  elections: { en: "Who led", zh: "leader 的变更" },
  sincePageOpened: { en: "since this page was opened", zh: "自打开本页起" },
  happened: { en: "What happened", zh: "事件记录" },
  nothingHappened: { en: "Nothing has happened since the UI was started.", zh: "自 UI 启动以来没有任何事件。" },
  all: { en: "All", zh: "全部" },
  drpc: { en: "DRPC", zh: "DRPC" },
  drpcNote: {
    en: "A topology answers the function that it was submitted for: exclamation, reach, or one of your own.",
    zh: "函数由你提交的 topology 来回答，比如 exclamation、reach。",
  },
  function: { en: "Function", zh: "函数" },
  arguments: { en: "Arguments", zh: "参数" },
  call: { en: "Call", zh: "调用" },
  waitsForAnswer: { en: "{count} without an answer yet", zh: "{count} 个调用还没有结果" },
  children: { en: "Children", zh: "子节点" },
  data: { en: "Data", zh: "数据" },
  stat: { en: "Stat", zh: "元数据（Stat）" },
  ephemeral: { en: "ephemeral: it goes with its session", zh: "临时节点：随会话结束而消失" },
  version: { en: "version", zh: "版本" },
  watches: { en: "Watches that fired", zh: "触发的 watch" },
  noWatchFired: {
    en: "None yet; they are set on this node's data and children.",
    zh: "还没有。已在该节点的数据和子节点上设置 watch。",
  },
  noZnode: {
    en: "There is no such node. When it is created, it is shown.",
    zh: "没有这个节点。它被创建后会显示在这里。",
  },
  followTuple: { en: "Follow a tuple", zh: "跟踪一个 tuple" },
  followNote: {
    en: "Turns Storm's debugging on. Pick a tuple of a spout, and see what every worker makes of it. Two a second are followed.",
    zh: "会打开 Storm 的调试。选一个 spout 发出的 tuple，看每个 worker 如何处理它。每秒最多跟踪两个。",
  },
  followStart: { en: "Start", zh: "开始" },
  followStop: { en: "Stop", zh: "停止" },
  followWaits: { en: "Waiting for a tuple with a message id …", zh: "正在等待带消息 id 的 tuple……" },
  followPick: { en: "Tuples that are followed, newest first", zh: "被跟踪的 tuple，最新的在前" },
  underWay: { en: "under way", zh: "处理中" },
  task: { en: "task {task}", zh: "task {task}" },
  messageId: { en: "message id", zh: "消息 id" },
  tupleTree: { en: "The tuple's tree", zh: "它的 tuple 树" },
  tuple: { en: "Tuple", zh: "tuple" },
  goesTo: { en: "To", zh: "发往" },
  joined: { en: "(anchored to {count})", zh: "（锚定到 {count} 个 tuple）" },
  logs: { en: "Logs", zh: "日志" },
  size: { en: "Bytes", zh: "字节" },
  changed: { en: "Changed", zh: "修改时间" },
  find: { en: "Find", zh: "查找" },
  follow: { en: "Follow its end", zh: "跟踪最新内容" },
  download: { en: "Download", zh: "下载" },
  found: { en: "{count} found", zh: "找到 {count} 处" },
  atByte: { en: "at byte {at}", zh: "字节 {at} 处" },
  logsUnreachable: {
    en: "The logs of {hosts} are missing: no supervisor of storm-lab answers there. storm-lab logs needs none.",
    zh: "缺少 {hosts} 的日志：那里没有 storm-lab 的 supervisor 应答。storm-lab logs 不需要它。",
  },
  partOfLog: { en: "Bytes {start} to {end} of {size}", zh: "第 {start} 到 {end} 字节，共 {size} 字节" },
} as const satisfies Catalogue;

/** The kinds of events in the filter. English shows the names of the REST API. */
const chineseEvents: Readonly<Record<string, string>> = {
  "nimbus-joined": "nimbus 加入",
  "nimbus-lost": "nimbus 离线",
  "leader-elected": "选出 leader",
  "leader-lost": "失去 leader",
  "supervisor-joined": "supervisor 加入",
  "supervisor-lost": "supervisor 离线",
  "topology-submitted": "提交 topology",
  "topology-status": "topology 状态变化",
  "topology-removed": "移除 topology",
  "topology-scheduled": "调度 topology",
  "worker-started": "worker 启动",
  "worker-ended": "worker 结束",
  "tuple-sampled": "跟踪 tuple",
  error: "错误",
} satisfies Record<keyof typeof clusterEventTexts, string>;

/** How a znode's data is shown. The names of formats, such as `thrift`, are the same in both languages. */
const chineseEncodings: Readonly<Record<string, string>> = {
  none: "没有数据",
  "too long to show": "太长，无法显示",
};

export type MessageKey = TextKey<typeof texts>;
export type Translate = Translator<typeof texts> & {
  /**
   * Such as `node2` or `node2:6700`, as `storm-lab ps` prints it. If no node has this host, the host itself is shown.
   */
  readonly formatAddress: (host: string, port?: number | null) => string;
};

export function createPageTranslator(language: Language, nodes: readonly UiNode[] = []): Translate {
  const names = new Map(nodes.map(({ host, name }) => [host, name]));
  const formatAddress = (host: string, port: number | null = null) =>
    `${names.get(host) ?? host}${port === null ? "" : `:${port}`}`;
  return Object.assign(createTranslator(texts, language), { formatAddress });
}

export function translateEventName(event: string, language: Language): string {
  return language === "zh" ? (chineseEvents[event] ?? event) : event;
}

export function translateEncoding(encoding: string, language: Language): string {
  return language === "zh" ? (chineseEncodings[encoding] ?? encoding) : encoding;
}
