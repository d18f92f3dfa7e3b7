/** `storm.scheduler` may name a file with a user's own scheduler, instead of one of Storm's classes. */
import type { Conf } from "../topology/index.ts";

/** The status of a topology ends with these words and the reason, while the file fails. */
export const schedulerFailed = "The scheduler failed, so DefaultScheduler decides: ";

/** Returns the path as it is written. Null: the key names no file. */
export function findSchedulerFile(conf: Conf): string | null {
  const value = conf["storm.scheduler"];
  return typeof value === "string" && /\.m?[jt]s$/.test(value) ? value : null;
}

/** True: the key names a file in this folder, or below it. */
export function hasSchedulerIn(conf: Conf, folder: string): boolean {
  return folder !== "" && findSchedulerFile(conf)?.startsWith(`${folder}/`) === true;
}

/** Returns the reason in the status of a topology. Null: the scheduler works. */
export function parseSchedulerFailure(status: string): string | null {
  const at = status.indexOf(schedulerFailed);
  return at < 0 ? null : status.slice(at + schedulerFailed.length);
}
