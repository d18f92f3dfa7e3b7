/** Recognizes a watermark that a wrong time has pushed into the future. This code is pure. */
import { defineError, findMax, type ReportableError, type StormLabError } from "../../platform/base/index.ts";
import { findClosedMs, findFinalWatermarkMs, type TimeRule, type WatermarkRule } from "./options.ts";
import { formatPartitionName, type PartitionTime, type Watermark } from "./watermark.ts";

/**
 * The first watermark has no predecessor, so it is treated as a jump of one year. If a tuple is older than that, its
 * own timestamp (such as 0) is assumed to be wrong instead of the watermark.
 */
const firstJumpMs = 366 * 86_400_000;

/** Returns SL-TRIDENT-WATERMARK if a whole batch falls in the interval that the watermark skipped, or null. */
export function diagnoseJump(
  { atMs, jump }: Watermark,
  times: readonly PartitionTime[],
  { rule, watermarkRule }: { readonly rule: TimeRule; readonly watermarkRule: WatermarkRule },
): (StormLabError & ReportableError) | null {
  if (atMs === null || jump === undefined) return null;
  const beforeMs = Math.min(jump.toMs - watermarkRule.jumpMs, findClosedMs(rule, atMs));
  const tuplesMs = findMax(times.map(([, , , latestMs]) => latestMs));
  if (times.length === 0 || tuplesMs >= beforeMs || tuplesMs < (jump.fromMs ?? jump.toMs - firstJumpMs)) return null;
  // Rewind only to the end of these tuples' windows, because those may already have been emitted.
  const rewindToMs = findClosedMs(rule, findFinalWatermarkMs(rule, tuplesMs));
  const partition = formatPartitionName(jump.partition);
  return watermarkAheadError(partition, formatDate(atMs), formatDate(tuplesMs), formatDate(rewindToMs));
}

/**
 * Formats a local time as `storm-lab results` does, with its UTC offset because the reader may be in another time zone.
 */
function formatDate(atMs: number): string {
  const offsetMs = -Math.round(new Date(atMs).getTimezoneOffset()) * 60_000;
  const offset = `${offsetMs < 0 ? "-" : "+"}${new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)}`;
  return new Date(atMs + offsetMs).toISOString().replace(/(\.000)?Z$/, offset);
}

const watermarkAheadError = defineError({
  code: "SL-TRIDENT-WATERMARK",
  canHeal: false,
  meaning: {
    en: "The watermark is far ahead of the new tuples, so they are late. A time was wrong, or an idle partition has old tuples.",
    zh: "水位线跳到了远远超前于当前 tuple 的位置，所以这些 tuple 都迟到了。可能是某个时间错了，也可能是空闲的分区又带来了旧的 tuple。",
  },
  hint: {
    en: "Filter out wrong times. Give the window the option rewindTo with a date, and submit it with --replace.",
    zh: "请过滤掉错误的时间。给窗口加上选项 rewindTo 和一个日期，再用 --replace 提交。",
  },
  describe: (partition: string, watermark: string, tuples: string, rewindTo: string) => ({
    what: {
      en: `${partition ? `partition ${partition}` : "a tuple"} has moved the watermark to ${watermark}, but tuples of ${tuples} still come`,
      zh: `${partition && `分区 ${partition} 的`}一个时间把水位线推到了 ${watermark}，但 ${tuples} 的 tuple 还在到来`,
    },
    // A cluster does not store the hint of a reported error, so the date goes into `why`.
    why: {
      en: `if the watermark is wrong, the option rewindTo: "${rewindTo}" sets it back; see storm-lab explain SL-TRIDENT-WATERMARK`,
      zh: `如果错的是水位线，选项 rewindTo: "${rewindTo}" 可以让它退回；见 storm-lab explain SL-TRIDENT-WATERMARK`,
    },
  }),
});
