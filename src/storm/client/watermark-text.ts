/** Explains in one line why a window has not closed yet. Dates are in the local time zone. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";
import { type WatermarkStatus, windowEndsMax } from "../topology/watermark-status.ts";
import { formatClockTime } from "./charts.ts";

/** Formats a time like `2026-03-02 08:01:10`. A number that is not a date is printed as a number. */
export function formatDateTime(atMs: number): string {
  const date = new Date(atMs);
  if (Number.isNaN(date.getTime())) return String(atMs);
  const day = [date.getFullYear(), date.getMonth() + 1, date.getDate()].map((part) => String(part).padStart(2, "0"));
  return `${day.join("-")} ${formatClockTime(atMs)}`;
}

/** The result may contain control characters from user input. */
export function describeWatermark(name: string, status: WatermarkStatus): Text {
  const { atMs, heldBy, late = null } = status;
  const date = atMs === null ? "" : formatDateTime(atMs);
  const parts = [
    {
      en: `${date ? `watermark ${date}` : "no watermark yet"}${heldBy && `, held by ${heldBy}`}`,
      zh: `${date ? `水位线 ${date}` : "还没有水位线"}${heldBy && `，在等 ${heldBy}`}`,
    },
    ...describeOpenWindows(status, date),
    ...(late === null ? [] : [describeLateTuples(late)]),
  ];
  return {
    en: `${name}: ${parts.map(({ en }) => en).join("; ")}`,
    zh: `${name}：${parts.map(({ zh }) => zh).join("；")}`,
  };
}

function describeLateTuples(late: number): Text {
  const count = late.toLocaleString("en-US");
  return { en: `${count} late tuple${late === 1 ? "" : "s"} dropped`, zh: `已丢弃 ${count} 个迟到的 tuple` };
}

function describeOpenWindows({ endsMs, sessions }: WatermarkStatus, watermarkDate: string): Text[] {
  const count = sessions ?? endsMs?.length;
  if (count === undefined) return [];
  const number = `${count.toLocaleString("en-US")}${endsMs?.length === windowEndsMax ? "+" : ""}`;
  const open = { en: `${number} open window${count === 1 ? "" : "s"}`, zh: `${number} 个窗口未关闭` };
  if (endsMs?.[0] === undefined) return [open];
  const end = formatDateTime(endsMs[0]).replace(/^\S+ /, (day) => (watermarkDate.startsWith(day) ? "" : day));
  return [{ en: `${open.en}, next closes at ${end}`, zh: `${open.zh}，下一个在 ${end} 关闭` }];
}
