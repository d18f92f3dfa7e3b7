/** Formats the messages about a topology's lost data. */
import { defineError, escapeControls } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Loss, LossKind, TimestampJump } from "./loss-store.ts";

/** Describes a loss that makes the results incomplete. The text is sanitized for terminal output. */
export function describeLoss({ kind, component, count, jump }: Loss): Text {
  const number = count.toLocaleString("en-US");
  const plural = count === 1 ? "" : "s";
  const id = escapeControls(component ?? "");
  const who = component === undefined ? { en: "a window", zh: "有窗口" } : { en: `"${id}"`, zh: `“${id}”` };
  if (kind === "deleted-records")
    return {
      en: `Kafka deleted ${number} record${plural} that ${who.en} had not read, so the results are incomplete`,
      zh: `Kafka 删除了${who.zh}还没读取的 ${number} 条记录，所以结果不完整`,
    };
  const cause = jump === undefined ? { en: "", zh: "" } : describeJump(jump);
  return {
    en: `${who.en} dropped ${number} late tuple${plural}, so its results are incomplete${cause.en}`,
    zh: `${who.zh}丢弃了 ${number} 个迟到的 tuple，所以它的结果不完整${cause.zh}`,
  };
}

function describeJump({ aheadMs, lateMs }: TimestampJump): Text {
  // A timestamp in nanoseconds is no valid date.
  const format = (atMs: number) => `${atMs} (${new Date(atMs).toJSON() ?? "?"})`;
  return {
    en: `: the timestamp ${format(aheadMs)} had moved the watermark before a tuple with ${format(lateMs)} arrived`,
    zh: `：时间戳 ${format(aheadMs)} 推动水位线之后，又到达了时间戳为 ${format(lateMs)} 的 tuple`,
  };
}

/** The error codes under which `storm-lab explain` describes the causes of each kind of loss. */
export const lossCodes = {
  "late-tuples": "SL-WINDOW-LATE",
  "deleted-records": "SL-KAFKA-OFFSET",
} as const satisfies Record<LossKind, string>;

export const lateTuplesError = defineError({
  code: "SL-WINDOW-LATE",
  canHeal: false,
  meaning: {
    en: `An event-time window dropped tuples because they arrived after the watermark had passed their timestamps. They \
were out of order within their file or partition, or it had been idle. In Java and on Apache Storm, a faster partition \
or task can also make a slower one's tuples late.`,
    zh: `事件时间窗口丢弃了一些 tuple，因为它们到达时，水位线已经越过了它们的时间。这些 tuple 在所属的文件或分区内是乱序的，或者该分区此前已空闲。\
在 Java 程序中和 Apache Storm 上，较快的分区或 task 也会让较慢的 tuple 迟到。`,
  },
  hint: {
    en:
      "Increase the window lag (allowedLateness in Trident), or consume the late tuple stream. " +
      "Filter out timestamps far in the future, because two in a row, or just one " +
      "in Java, can make all later tuples late. If that happens in Trident, use the rewindTo option to move the " +
      "watermark back; get-errors shows the date. A windowed bolt keeps its watermark when it is replaced, so " +
      "submit it with --fresh, or in Java give its Kafka spout a new group id.",
    zh:
      "给窗口设置更长的 lag（Trident 里是 allowedLateness），或者读取迟到 tuple 的 stream。" +
      "请过滤掉远在未来的时间：连续出现两个（在 Java 里只要一个），之后的 tuple 就可能全部迟到。" +
      "这时在 Trident 里可以用选项 rewindTo 让水位线退回；get-errors 会给出日期。" +
      "窗口 bolt 在替换后仍保留水位线，因此需要加上 --fresh 提交；Java 程序则要给 Kafka spout 换一个新的 group id。",
  },
  describe: (loss: Loss) => ({
    what: describeLoss(loss),
    why: {
      en: "they arrived after the watermark had passed their timestamps",
      zh: "这些 tuple 到达时，水位线已越过其时间戳",
    },
  }),
});
