/** Logs that this process has run out of disk or of open files: once an hour, however many calls fail. */
import { errorLine } from "../../errors.ts";
import { shortageOf } from "../../shortage.ts";
import type { Log } from "../runtime.ts";
import { realClock } from "./time.ts";

const againMs = 3_600_000;

let log: Log | null = null;
const toldMs = new Map<string, number>();

export function tellShortages(to: Log): void {
  log = to;
}

/** Every system error passes through here. */
export function noteError<E extends Error>(error: E): E {
  const shortage = log === null ? null : shortageOf(error);
  if (shortage === null) return error;
  const nowMs = realClock.monotonicMs();
  const lastMs = toldMs.get(shortage.code);
  if (lastMs !== undefined && nowMs - lastMs < againMs) return error;
  toldMs.set(shortage.code, nowMs);
  log?.error(errorLine(shortage));
  return error;
}
