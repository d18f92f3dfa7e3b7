/**
 * Reduces a lab event to what a class may get, and checks events that come from others: known fields, short texts,
 * no characters that control a terminal. Folders, the cluster's name and earlier observations stay with the student.
 * This code is pure.
 */
import { escapeControls, isRecord } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type Severity, severities } from "../../storm/health/report.ts";
import type { LabEvent } from "../lab-engine/index.ts";

const seenLength = 400;
const tokenLengthMax = 64;

/** Returns null when the value is no lab event. `home`: the student's home folder, which is sent as `~`. */
export function toSharedEvent(value: unknown, home = ""): LabEvent | null {
  if (!isRecord(value) || value.v !== 1) return null;
  const { event, hint, met, seen, seenZh } = value;
  const atMs = parseCount(value.atMs);
  const lab = parseToken(value.lab);
  if (atMs === null || lab === null) return null;
  const head = { v: 1, atMs, lab } as const;
  if (event === "started")
    return { ...head, event, folder: "", cluster: null, content: parseToken(value.content) ?? "" };
  if (event === "lab-reset" || event === "finished") return { ...head, event };
  const step = parseToken(value.step);
  if (step === null) return null;
  switch (event) {
    case "step-begun":
    case "step-done":
    case "solution-shown":
    case "step-reset":
    case "unlocked":
      return { ...head, event, step };
    case "baseline-taken":
      return { ...head, event, step, baseline: null };
    case "predicted":
      return { ...head, event, step, answer: parseToken(value.answer) ?? "" };
    case "hinted":
      return { ...head, event, step, hint: parseCount(hint) ?? 0 };
    case "checked": {
      const reality = parseToken(value.reality);
      const broken = parseToken(value.broken);
      const optionalFields = { ...(reality === null ? {} : { reality }), ...(broken === null ? {} : { broken }) };
      const texts = {
        seen: typeof seen === "string" ? sanitize(seen, home) : "",
        ...(typeof seenZh === "string" ? { seenZh: sanitize(seenZh, home) } : {}),
      };
      return { ...head, event, step, met: met === true, ...texts, ...optionalFields };
    }
    default:
      return null;
  }
}

/** The worst problem of a student's cluster. */
export interface SharedProblem {
  readonly severity: Severity;
  readonly what: Text;
}

/** Returns null when the value is no problem. Its next step stays with the student, since it names the cluster. */
export function toSharedProblem(value: unknown, home = ""): SharedProblem | null {
  if (!isRecord(value) || !isRecord(value.what)) return null;
  const severity = severities.find((each) => each === value.severity);
  const { en, zh } = value.what;
  if (severity === undefined || typeof en !== "string" || typeof zh !== "string") return null;
  return { severity, what: { en: sanitize(en, home), zh: sanitize(zh, home) } };
}

function sanitize(text: string, home: string): string {
  return shortenText(home === "" ? text : text.replaceAll(home, "~"), seenLength);
}

/** Returns one line of at most `length` characters that cannot control a terminal. */
export function shortenText(text: string, length: number): string {
  const shown = escapeControls(text.slice(0, length));
  return shown.length <= length ? shown : shown.slice(0, length);
}

export function parseToken(value: unknown): string | null {
  return typeof value === "string" && value.length <= tokenLengthMax ? shortenText(value, tokenLengthMax) : null;
}

export function parseCount(value: unknown): number | null {
  return Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : null;
}
