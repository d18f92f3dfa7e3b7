/**
 * Reduces a lab event to what a class may get, and checks events that come from others: known fields, short texts, no characters that
 * control a terminal. Folders, the cluster's name and earlier observations stay with the student. This code is pure.
 */
import { isRecord, visibleText } from "../../src/base/index.ts";
import type { LabEvent } from "../engine/index.ts";

const seenLength = 400;
const wordLength = 64;

/** Returns null when the value is no lab event. `home`: the student's home folder, which is sent as `~`. */
export function sharedEvent(value: unknown, home = ""): LabEvent | null {
  if (!isRecord(value) || value.v !== 1) return null;
  const { event, hint, met, seen, seenZh } = value;
  const atMs = wholeOf(value.atMs);
  const lab = wordOf(value.lab);
  if (atMs === null || lab === null) return null;
  const head = { v: 1, atMs, lab } as const;
  if (event === "started") return { ...head, event, folder: "", cluster: null, content: wordOf(value.content) ?? "" };
  if (event === "lab-reset" || event === "finished") return { ...head, event };
  const step = wordOf(value.step);
  if (step === null) return null;
  switch (event) {
    case "step-begun":
    case "step-done":
    case "solution-shown":
    case "step-reset":
    case "unlocked":
      return { ...head, event, step };
    case "predicted":
      return { ...head, event, step, answer: wordOf(value.answer) ?? "" };
    case "hinted":
      return { ...head, event, step, hint: wholeOf(hint) ?? 0 };
    case "checked": {
      const [reality, broken] = [wordOf(value.reality), wordOf(value.broken)];
      const told = { ...(reality === null ? {} : { reality }), ...(broken === null ? {} : { broken }) };
      const share = (text: string) => shortText(home === "" ? text : text.replaceAll(home, "~"), seenLength);
      const texts = {
        seen: typeof seen === "string" ? share(seen) : "",
        ...(typeof seenZh === "string" ? { seenZh: share(seenZh) } : {}),
      };
      return { ...head, event, step, met: met === true, ...texts, ...told };
    }
    default:
      return null;
  }
}

/** Returns one line of at most `length` characters that cannot control a terminal. */
export function shortText(text: string, length: number): string {
  const shown = visibleText(text.slice(0, length));
  return shown.length <= length ? shown : shown.slice(0, length);
}

export function wordOf(value: unknown): string | null {
  return typeof value === "string" && value.length <= wordLength ? shortText(value, wordLength) : null;
}

export function wholeOf(value: unknown): number | null {
  return Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : null;
}
