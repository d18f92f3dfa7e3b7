/** The form of an error that a command prints with `--output json`, and how another process reads it. */
import { isRecord } from "./exact-json.ts";

export interface ErrorJson {
  /** A plain string, because a newer version of storm-lab may send unknown codes. */
  readonly code: string;
  readonly message: string;
  readonly why: string;
  readonly hints: readonly { readonly text: string; readonly commands: readonly string[] }[];
  /** Values that tell apart the cases of one code. Omitted if there are none. */
  readonly details?: Readonly<Record<string, string>>;
  readonly retriable: boolean;
  readonly trace: readonly string[];
}

/**
 * Returns the error at the end of a command's standard error. A very long line may come in pieces.
 * Returns null if there is none.
 */
export function findErrorJson(lines: readonly string[]): ErrorJson | null {
  const start = lines.findLastIndex((line) => line.startsWith('{"error":'));
  let text = "";
  for (const piece of start < 0 ? [] : lines.slice(start)) {
    text += piece;
    if (!text.endsWith("}}")) continue;
    try {
      const { error } = JSON.parse(text) as { readonly error: unknown };
      return isErrorJson(error) ? error : null;
    } catch {
      // The JSON may continue in the next chunk.
    }
  }
  return null;
}

/** Validates the shape, because user code in the command may have printed arbitrary JSON. */
function isErrorJson(value: unknown): value is ErrorJson {
  if (!isRecord(value)) return false;
  const { code, message, why, hints, trace } = value;
  const isHint = (hint: unknown) => isRecord(hint) && isStringList([hint.text]) && isStringList(hint.commands);
  return isStringList([code, message, why]) && isStringList(trace) && Array.isArray(hints) && hints.every(isHint);
}

function isStringList(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === "string");
}
