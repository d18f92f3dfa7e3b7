/** Recognizes a watermark that a wrong time has pushed into the future. This code is pure. */
import { defineError, findMax, type ReportableError, type StormLabError } from "../../platform/base/index.ts";
import type { PartitionTime, Watermark, WatermarkRule } from "../../storm/stateful/index.ts";
import { formatPartitionName } from "./input-partitions.ts";
import { findClosedMs, findFinalWatermarkMs, type TimeRule } from "./options.ts";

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
    en: `The watermark is far ahead of incoming tuples, so they are treated as late. Either a timestamp was wrong, or an \
idle partition delivered old tuples.`,
    zh: "水位线远远超前于新到达的 tuple，因此这些 tuple 都被视为迟到。可能是某个时间戳有误，或空闲分区发来了旧的 tuple。",
  },
  hint: {
    en: "Filter out invalid timestamps. Set the window's rewindTo option to a date, and submit with --replace.",
    zh: "请过滤掉错误的时间戳，为窗口的 rewindTo 选项指定一个日期，再用 --replace 提交。",
  },
  describe: (partition: string, watermark: string, tuples: string, rewindTo: string) => ({
    what: {
      en:
        `${partition ? `partition ${partition}` : "a tuple"} advanced the watermark to ${watermark}, but tuples from ` +
        `${tuples} are still arriving`,
      zh: `${partition && `分区 ${partition} 的`}某个时间戳将水位线推进到了 ${watermark}，但仍有时间为 ${tuples} 的 tuple 到达`,
    },
    // A cluster does not store the hint of a reported error, so the date goes into `why`.
    why: {
      en:
        `if the watermark is wrong, use the option rewindTo: "${rewindTo}" to move it back; see \`storm-lab explain ` +
        "SL-TRIDENT-WATERMARK`",
      zh: `如果水位线有误，可用选项 rewindTo: "${rewindTo}" 将其回退；详见 \`storm-lab explain SL-TRIDENT-WATERMARK\``,
    },
  }),
});
