/** The messages that are displayed with results. */
import type { Catalogue, TextValues } from "../../platform/i18n/index.ts";

export const texts = {
  inAll: { en: "{name}: {total} in all, {count} different", zh: "{name}：共 {total}，{count} 种" },
  inAllCut: { en: "{name}: {total} in all, up to {count} different", zh: "{name}：共 {total}，最多 {count} 种" },
  allRows: { en: "{name}:", zh: "{name}：" },
  someRows: { en: "{name}: the first {shown} of {count}", zh: "{name}：{count} 项中的前 {shown} 项" },
  someNewestRows: { en: "{name}: the newest {shown} of {count} rows", zh: "{name}：{count} 行中最新的 {shown} 行" },
  newestRows: { en: "the newest {shown} of {count} rows:", zh: "{count} 行中最新的 {shown} 行：" },
  someSeries: { en: "the highest {shown} of {count} curves", zh: "{count} 条曲线中最高的 {shown} 条" },
  storedInPart: {
    en: "{source} has more tables or keys than are shown.",
    zh: "{source} 里还有更多的表或 key 没有显示。",
  },
  storedScanning: {
    en: "{source} is still being scanned. A large table appears when all of it has been read.\n{command}   waits for it",
    zh: "还在扫描 {source}。大表要全部读完才会显示。\n{command}   等待扫描结果",
  },
  storedRescanning: {
    en: "{source} is being scanned again. Its large tables are from the scan that began at {time}.",
    zh: "正在重新扫描 {source}。其中的大表来自 {time} 开始的那次扫描。",
  },
  storedUnread: {
    en: "{source} cannot be read, so its results are missing or old: {problem}\n{command}   shows what runs",
    zh: "无法读取 {source}，所以它的结果缺失或已过时：{problem}\n{command}   显示哪些进程在运行",
  },
  nothingStored: {
    en: "No results yet: nothing is stored in {sources}, and no task has printed a line.\n{command}   shows the log",
    zh: "还没有结果：{sources} 里还没有数据，也没有 task 打印过内容。\n{command}   显示日志",
  },
  printedBy: { en: "{task} printed:", zh: "{task} 打印的内容：" },
  printedOutside: { en: "printed outside of the tasks:", zh: "在 task 之外打印的内容：" },
  cut: {
    en: "{names} is large, so each task sends only its largest or first entries. If several tasks have a key, its number may be too small.",
    zh: "{names} 很大，所以每个 task 只发送最大的或最前面的条目。如果多个 task 有同一个 key，它的数字可能偏小。",
  },
  listAll: {
    en: "{command}   lists every entry",
    zh: "{command}   列出所有条目",
  },
  error: {
    en: "{component} has reported an error ({age}): {error}\n{command}   shows all of it",
    zh: "{component} 报告了错误（{age}）：{error}\n{command}   显示完整内容",
  },
  justNow: { en: "just now", zh: "刚刚" },
  silent: {
    en: "No answer from the worker at {workers}. These are its last saved values.\n{command}   shows its log",
    zh: "{workers} 上的 worker 没有应答。显示的是它最后保存的值。\n{command}   显示它的日志",
  },
  unreachable: {
    en: "The results of {workers} are missing: no answer from the supervisor there.\n{command}   shows what runs",
    zh: "缺少 {workers} 的结果：那里的 supervisor 没有应答。\n{command}   显示哪些进程在运行",
  },
  apacheElsewhere: {
    en: `The results of {workers} cannot be shown. Apache Storm does not pass results on, and the files of its workers are on another \
machine.
{command}   shows what the tasks print`,
    zh: `无法显示 {workers} 的结果。Apache Storm 不转发结果，而它的 worker 的文件在另一台机器上。
{command}   显示各个 task 打印的内容`,
  },
  someStarting: {
    en: "The results of {workers} are missing: the worker there is starting.",
    zh: "缺少 {workers} 的结果：那里的 worker 正在启动。",
  },
  noWorkers: {
    en: "No results yet: the topology has no worker. {scheduling}\n{command}   shows the free slots",
    zh: "还没有结果：这个 topology 没有 worker。{scheduling}\n{command}   显示空闲的 slot",
  },
  inactive: {
    en: "No results yet: the topology is not active.\n{command}   starts its spouts",
    zh: "还没有结果：这个 topology 没有激活。\n{command}   启动它的 spout",
  },
  starting: {
    en: "No results yet: the workers are starting.\n{command}   shows the results when they arrive",
    zh: "还没有结果：worker 正在启动。\n{command}   在有结果时立即显示",
  },
  nothing: {
    en: `No results yet: no task has published a value or printed a line.
Call context.publish("counts", this.counts) in prepare, or console.log in execute.`,
    zh: '还没有结果：没有 task 发布过值，也没有打印过内容。\n在 prepare 里调用 context.publish("counts", this.counts)，或在 execute 里调用 console.log。',
  },
  nothingOnApache: {
    en: `No results yet: no task has published a value or printed a line. A worker of Apache Storm needs some seconds to start.
{command}   shows its progress`,
    zh: "还没有结果：没有 task 发布过值，也没有打印过内容。Apache Storm 的 worker 启动需要几秒钟。\n{command}   显示它的进度",
  },
  nothingInJava: {
    en: `No results yet: no task has printed a line. A Java worker needs some seconds to start.
Print in execute: cleanup runs only when the topology ends.
{command}   shows what the program logs, and the lines of setDebug(true)`,
    zh: `还没有结果：没有 task 打印过内容。Java worker 启动需要几秒钟。
请在 execute 里打印：cleanup 只在 topology 结束时才运行。
{command}   显示程序写的日志，以及 setDebug(true) 的输出`,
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
