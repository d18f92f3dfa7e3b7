/**
 * Translates the English texts in the answers of nimbus and of the REST API. The answers themselves stay English, as Storm's clients expect
 * them. This code is pure.
 */
import type { Language } from "./language.ts";

/** The parts of a topology's scheduling status, in the order in which they are replaced. Source: src/storm/scheduler. */
const schedulingParts: readonly (readonly [english: RegExp, chinese: string])[] = [
  [/^Running - /, ""],
  [/Fully Scheduled by (\w+)/, "已由 $1 全部调度"],
  [/Fully Scheduled on (\S+) \(([\w.-]+)\)/, "已全部调度到 $1（$2）"],
  [/Fully Scheduled/, "已全部调度"],
  [/Cannot schedule by (\w+)/, "$1 无法调度"],
  [/, (\d+) of (\d+) executors scheduled\)/, "，已调度 $1/$2 个 executor)"],
  [/ \((\d+) states traversed, backtracked (\d+) times([^)]*)\)/, "（搜索了 $1 个状态，回溯 $2 次$3）"],
  [/^Not enough slots for (\d+) of (\d+) executors: /, "slot 不够，$1/$2 个 executor 没有分配："],
  [
    /^Not enough slots for (\d+) workers, so all executors run in (\d+): /,
    "slot 不够运行 $1 个 worker，所有 executor 都在 $2 个 worker 里：",
  ],
  [/([\w.-]+\.host) is (\S+), and it has no free slot/, "$1 是 $2，而它没有空闲的 slot"],
  [/([\w.-]+\.host) is (\S+), and no supervisor runs there/, "$1 是 $2，而那里没有 supervisor 在运行"],
  [/no supervisor offers a slot/, "没有 supervisor 提供 slot"],
  [/(\d+) in all, (\d+) free/, "共 $1 个 slot，空闲 $2 个"],
  [/, (\d+) of dead workers, free in the next round/, "，$1 个属于已退出的 worker，下一轮释放"],
  [/, (\d+) on hosts closed to it/, "，$1 个在它不能使用的主机上"],
  [/^The scheduler gave it (\d+) of (\d+) slots/, "它需要 $2 个 slot，调度器给了 $1 个"],
  [/^Waits until isolated topologies have their machines: /, "正在等待这些隔离的 topology 得到机器："],
  [
    /^Not enough machines: (\d+) of (\d+) for this isolated topology; the next must have (\d+) slots/,
    "机器不够：这个隔离的 topology 需要 $2 台，现有 $1 台；下一台必须有 $3 个 slot",
  ],
  [
    /^Not enough resources to schedule after evicting lower priority topologies\. /,
    "驱逐了优先级更低的 topology，资源仍然不够。",
  ],
  [
    /^Failed to make enough resources for (\S+) by evicting lower priority topologies within (\d+) attempts\. /,
    "已尝试 $2 次驱逐优先级更低的 topology，$1 的资源仍然不够。",
  ],
  [/Additional Memory Required: (\S+) MB \(Available: (\S+) MB\)\./, "还需要 $1 MB 内存（可用 $2 MB）。"],
  [/Additional CPU Required: (\S+)% CPU \(Available: (\S+) % CPU\)\./, "还需要 $1% CPU（可用 $2%）。"],
  [/Additional (\S+) Required: (\S+) \(Available: (\S+)\)\./g, "还需要 $2 个 $1（可用 $3 个）。"],
  [
    /^Unsuccessful in scheduling - there is no topology strategy (\S+) here; leave (\S+) out/,
    "调度失败：这里没有策略 $1，请去掉 $2",
  ],
  [/^No available nodes to schedule tasks on!/, "没有可以运行 task 的节点"],
  [/^Cannot find a Spout!/, "找不到 spout"],
  [
    /^Unassigned executor count \((\d+)\) is greater than searchable state count (\d+)/,
    "未分配的 executor 有 $1 个，超过了可搜索的状态数 $2",
  ],
  [/\. The scheduler failed, so DefaultScheduler decides: /, "。调度器出错，改由 DefaultScheduler 决定："],
];

const chineseUnits: Readonly<Record<string, string>> = { d: "天", h: "小时", m: "分钟", s: "秒" };

/** Translates a topology's scheduling status, such as `Fully Scheduled`. What it does not know, such as a user's own error, stays. */
export function translateScheduling(status: string, language: Language): string {
  if (language === "en") return status;
  return schedulingParts.reduce((text, [english, chinese]) => text.replace(english, chinese), status);
}

/** Translates an uptime or a window of Storm's UI: `1d 2h 3m 4s`, `All time`, or `Not applicable` for a nimbus that is offline. */
export function translateDuration(text: string, language: Language): string {
  if (language === "en") return text;
  if (text === "All time") return "全部时间";
  if (text === "Not applicable") return "";
  return text
    .replaceAll(/ 0[hms]\b/g, "")
    .replaceAll(/(\d+)([dhms])\b/g, (_, count, unit) => `${count} ${chineseUnits[unit]}`);
}
