/** `storm.scheduler` may name a file with a user's own scheduler, instead of one of Storm's classes. */
import type { Conf } from "../topology/index.ts";

/** Returns the unresolved path in `storm.scheduler`, or null if the value is not a file. */
export function findSchedulerFile(conf: Conf): string | null {
  const value = conf["storm.scheduler"];
  return typeof value === "string" && /\.m?[jt]s$/.test(value) ? value : null;
}

/** Returns true if `storm.scheduler` is a file anywhere under `folder`. */
export function hasSchedulerIn(conf: Conf, folder: string): boolean {
  return folder !== "" && findSchedulerFile(conf)?.startsWith(`${folder}/`) === true;
}
