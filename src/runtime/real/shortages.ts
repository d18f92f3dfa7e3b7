/** Logs that this process has run out of disk or of open files: once an hour, however many calls fail. */
import { formatErrorLine } from "../../platform/base/index.ts";
import type { Log } from "../runtime.ts";
import { toShortageError } from "../shortage.ts";
import { realClock } from "./time.ts";

const againMs = 3_600_000;

let log: Log | null = null;
const lastLoggedMs = new Map<string, number>();

export function setShortageLog(to: Log): void {
  log = to;
}

/** Logs the error if it indicates a resource shortage, and returns it. Called for every system error. */
export function reportShortage<E extends Error>(error: E): E {
  const shortage = log === null ? null : toShortageError(error);
  if (shortage === null) return error;
  const nowMs = realClock.monotonicMs();
  const lastMs = lastLoggedMs.get(shortage.code);
  if (lastMs !== undefined && nowMs - lastMs < againMs) return error;
  lastLoggedMs.set(shortage.code, nowMs);
  log?.error(formatErrorLine(shortage));
  return error;
}
