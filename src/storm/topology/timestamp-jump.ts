/** Finds the timestamp that made a Java window's tuples late. Storm's windows don't guard against outliers. */
import { findMax } from "../../platform/base/index.ts";
import type { TimestampJump } from "./loss-store.ts";

/** What Watermarks.java reports of a task, besides its watermark. */
export interface JavaWindowTime {
  /** The timestamp that has set the watermark. Null if there is no watermark yet. */
  readonly decidingMs?: number | null;
}

/** A tuple that is less late than this may simply be out of order. */
const jumpMsMin = 60_000;

/** `lateMs` is the timestamp of the last late tuple. */
export function findTimestampJump(tasks: readonly JavaWindowTime[], lateMs: number): TimestampJump | undefined {
  const aheadMs = findMax(tasks.flatMap(({ decidingMs }) => decidingMs ?? []));
  return aheadMs - lateMs > jumpMsMin ? { aheadMs, lateMs } : undefined;
}
