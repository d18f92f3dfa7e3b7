/** The messages that are displayed with results. */
import type { Catalogue, TextValues } from "../../platform/i18n/index.ts";

export const texts = {
  inAll: { en: "{name}: {total} total, {count} distinct", zh: "{name}：共 {total}，{count} 种" },
  inAllCut: { en: "{name}: {total} total, up to {count} distinct", zh: "{name}：共 {total}，最多 {count} 种" },
  allRows: { en: "{name}:", zh: "{name}：" },
  someRows: { en: "{name}: first {shown} of {count}", zh: "{name}：{count} 项中的前 {shown} 项" },
  someSortedRows: { en: "{name}: {shown} of {count} rows, {order}", zh: "{name}：{count} 行中的 {shown} 行，{order}" },
  sortedRows: { en: "{shown} of {count} rows, {order}:", zh: "{count} 行中的 {shown} 行，{order}：" },
  someSeries: { en: "top {shown} of {count} series", zh: "{count} 条曲线中最高的 {shown} 条" },
  storedInPart: {
    en: "{source} has more tables or keys than are shown.",
    zh: "{source} 里还有更多的表或 key 没有显示。",
  },
  storedScanning: {
    en: "{source} is still being scanned. Large tables appear once they have been read in full.\nRun `{command}` to wait for the scan.",
    zh: "仍在扫描 {source}，大表在全部读取后才会显示。\n运行 `{command}` 可等待扫描结果。",
  },
  storedRescanning: {
    en: "{source} is being scanned again. Its large tables are from the scan that started at {time}.",
    zh: "正在重新扫描 {source}。其中的大表来自 {time} 开始的那次扫描。",
  },
  storedUnread: {
    en: "{source} cannot be read, so its results are missing or out of date: {problem}\nRun `{command}` to see what is running.",
    zh: "无法读取 {source}，其结果缺失或已过时：{problem}\n运行 `{command}` 查看正在运行的进程。",
  },
  nothingStored: {
    en: "No results yet: nothing is stored in {sources}, and no task has printed anything.\nRun `{command}` to see the log.",
    zh: "暂无结果：{sources} 中没有数据，也没有 task 输出过内容。\n运行 `{command}` 查看日志。",
  },
  printedBy: { en: "{task} printed:", zh: "{task} 的输出：" },
  printedOutside: { en: "printed outside tasks:", zh: "task 之外的输出：" },
  cut: {
    en: "Each task sends only the largest or first entries of {names}. If several tasks share a key, its value may be too low.",
    zh: "{names} 数据量较大，每个 task 只发送最大或最靠前的条目。如果多个 task 含有同一个 key，其数值可能偏小。",
  },
  listAll: {
    en: "Run `{command}` to list every entry.",
    zh: "运行 `{command}` 查看所有条目。",
  },
  error: {
    en: 'Component "{component}" reported an error ({age}): {error}\nRun `{command}` to see the full error.',
    zh: "组件“{component}”报告了错误（{age}）：{error}\n运行 `{command}` 查看完整内容。",
  },
  workerError: {
    en: "A worker had an error ({age}): {error}\nRun `{command}` to see the full error.",
    zh: "有 worker 出错（{age}）：{error}\n运行 `{command}` 查看完整内容。",
  },
  withinMinute: { en: "less than a minute ago", zh: "不到 1 分钟前" },
  silent: {
    en: "No worker responds at {workers}. Any values from there are the last that were saved.\nRun `{command}` to see the log.",
    zh: "{workers} 上的 worker 无响应，来自它的值（如果有）是其最后保存的。\n运行 `{command}` 查看其日志。",
  },
  unreachable: {
    en: "Results from {workers} are missing because the supervisor there is not responding.\nRun `{command}` to see what is running.",
    zh: "缺少 {workers} 的结果：对应的 supervisor 无响应。\n运行 `{command}` 查看正在运行的进程。",
  },
  apacheElsewhere: {
    en: `Results from {workers} cannot be shown, because Apache Storm does not forward results and the worker files are \
on another machine.
Run \`{command}\` to see what the tasks print.`,
    zh: "无法显示 {workers} 的结果：Apache Storm 不转发结果，且 worker 的文件位于另一台机器上。\n运行 `{command}` 查看各 task 的输出。",
  },
  someStarting: {
    en: "Results from {workers} are missing because the worker there is still starting.",
    zh: "缺少 {workers} 的结果：对应的 worker 正在启动。",
  },
  notOpened: {
    en: "There are no results from {workers}, because a worker starts its tasks only while the topology is active.",
    zh: "没有 {workers} 的结果：只有 topology 处于激活状态时，worker 才会启动其 task。",
  },
  noWorkers: {
    en: "No results: the topology has no workers. {scheduling}\nRun `{command}` to see the free slots.",
    zh: "暂无结果：该 topology 没有 worker。{scheduling}\n运行 `{command}` 查看空闲的 slot。",
  },
  inactive: {
    en: "No results: the topology is not active.\nRun `{command}` to start its spouts.",
    zh: "暂无结果：该 topology 未激活。\n运行 `{command}` 启动其 spout。",
  },
  starting: {
    en: "No results yet: the workers are starting.\nRun `{command}` to see the results as they arrive.",
    zh: "暂无结果：worker 正在启动。\n运行 `{command}` 可实时查看结果。",
  },
  nothing: {
    en: `No results yet: no task has published a value or printed anything.
Call context.publish("counts", this.counts) in prepare, or console.log in execute.`,
    zh: '暂无结果：没有 task 发布过值或输出过内容。\n请在 prepare 中调用 context.publish("counts", this.counts)，或在 execute 中调用 console.log。',
  },
  nothingOnApache: {
    en: `No results yet: no task has published a value or printed anything. An Apache Storm worker takes a few seconds \
to start.
Run \`{command}\` to see its progress.`,
    zh: "暂无结果：没有 task 发布过值或输出过内容。Apache Storm 的 worker 启动需要几秒钟。\n运行 `{command}` 查看进度。",
  },
  nothingInJava: {
    en: `No results yet: no task has printed anything. A Java worker takes a few seconds to start.
Print from \`execute()\`, because \`cleanup()\` only runs when the topology stops.
Run \`{command}\` to see the program's log and the output of setDebug(true).`,
    zh: `暂无结果：没有 task 输出过内容。Java worker 启动需要几秒钟。
请在 \`execute()\` 中打印，因为 \`cleanup()\` 只在 topology 停止时运行。
运行 \`{command}\` 查看程序日志和 setDebug(true) 的输出。`,
  },
} as const satisfies Catalogue;

type NoteKey = keyof typeof texts;
type KeyWithCommand = {
  [Key in NoteKey]: "command" extends keyof TextValues<(typeof texts)[Key]> ? Key : never;
}[NoteKey];
type NoteCommands = Record<KeyWithCommand, string> & Partial<Record<NoteKey, string>>;

/** Returns the `{command}` of each note that has one. `name` is the quoted name of the topology. */
export function listNoteCommands(name: string): NoteCommands {
  return {
    listAll: `storm-lab results ${name} --all`,
    error: `storm-lab get-errors ${name} --verbose`,
    workerError: `storm-lab get-errors ${name} --verbose`,
    silent: `storm-lab logs ${name}`,
    storedScanning: `storm-lab results ${name} --watch`,
    storedUnread: "storm-lab status",
    nothingStored: `storm-lab logs ${name}`,
    unreachable: "storm-lab status",
    apacheElsewhere: `storm-lab logs ${name}`,
    noWorkers: "storm-lab status",
    inactive: `storm-lab activate ${name}`,
    starting: `storm-lab results ${name} --watch`,
    nothingOnApache: `storm-lab logs ${name}`,
    nothingInJava: `storm-lab logs ${name}`,
  };
}
