/** Localizes data from nimbus and REST API responses. Storm's own fields stay in English, as its clients expect. */
import { fillText, type Text } from "./catalogue.ts";

/**
 * storm-lab's nimbus sends this beside Storm's English scheduling status. The text says how the topology was placed.
 */
export interface SchedulingDetail extends Text {
  /** The cluster has too few slots for the topology. */
  readonly lacksSlots: boolean;
  /** A user's scheduler has given the topology fewer slots than it wants. */
  readonly isWithheld: boolean;
  /** Why a user's scheduler has failed. It is absent while the scheduler works. */
  readonly failure?: string | undefined;
}

export const fullyScheduled: Text = { en: "Fully Scheduled", zh: "已全部调度" };

/**
 * Returns a topology's whole scheduling status. Apache's nimbus sends no `detail`, so its other statuses are not
 * translated.
 */
export function describeScheduling(status: string | null | undefined, detail: SchedulingDetail | undefined): Text {
  if (detail === undefined)
    return status === fullyScheduled.en ? fullyScheduled : { en: status ?? "", zh: status ?? "" };
  const { en, zh } = detail;
  if (detail.failure === undefined) return { en, zh };
  const failure = fillText(schedulerFailureText, { reason: detail.failure });
  return { en: `${en}. ${failure.en}`, zh: `${zh}。${failure.zh}` };
}

export const schedulerFailureText = {
  en: "The scheduler failed; falling back to DefaultScheduler: {reason}",
  zh: "调度器出错，已改用 DefaultScheduler：{reason}",
} as const;

/**
 * Formats an uptime like Storm's UI, such as `1d 2h 0m 4s`. Leading zero units are omitted, so 0 gives an empty text.
 */
export function describeUptime(seconds: number): Text {
  const en: string[] = [];
  const zh: string[] = [];
  let rest = Math.trunc(seconds);
  for (const unit of units) {
    if (rest <= 0) break;
    const count = rest % unit.size;
    en.unshift(`${count}${unit.en}`);
    if (count > 0) zh.unshift(`${count} ${unit.zh}`);
    rest = Math.floor(rest / unit.size);
  }
  return { en: en.join(" "), zh: zh.join(" ") };
}

/** An error counts as a current problem for this long. */
export const freshErrorSecs = 600;

/** Says how long ago something was, in its largest unit: `31m ago`. */
export function describeAge(seconds: number): Text {
  const { en, zh } = describeUptime(Math.max(1, seconds));
  return { en: `${en.split(" ")[0]} ago`, zh: `${zh.split(" ", 2).join(" ")}前` };
}

/** Describes a statistics window, which Storm identifies by its length in seconds, or as `:all-time`. */
export function describeWindow(window: string): Text {
  return window === ":all-time"
    ? { en: "Since the workers started", zh: "worker 启动以来" }
    : describeUptime(Number(window));
}

const units = [
  { size: 60, en: "s", zh: "秒" },
  { size: 60, en: "m", zh: "分钟" },
  { size: 24, en: "h", zh: "小时" },
  { size: Number.MAX_SAFE_INTEGER, en: "d", zh: "天" },
] as const;

/** Says how a stored table is sorted, or returns null if it is ranked or in no particular order. */
export function describeRowOrder(table: {
  readonly sortedBy?: readonly string[];
  readonly isNewestFirst?: boolean;
}): Text | null {
  const { sortedBy, isNewestFirst } = table;
  if (sortedBy === undefined) return isNewestFirst ? { en: "newest first", zh: "最新的在前" } : null;
  if (sortedBy.length === 0) return { en: "by time, descending", zh: "按时间降序" };
  return { en: `by ${sortedBy.join(", ")}, descending`, zh: `按 ${sortedBy.join("、")} 降序` };
}
