/** `storm.scheduler` may name a file with a user's own scheduler, instead of one of Storm's classes. */
import type { Conf } from "../topology/index.ts";

/** Returns the path as it is written. Returns null if the key names no file. */
export function findSchedulerFile(conf: Conf): string | null {
  const value = conf["storm.scheduler"];
  return typeof value === "string" && /\.m?[jt]s$/.test(value) ? value : null;
}

/** Returns true if the key names a file in this folder, or below it. */
export function hasSchedulerIn(conf: Conf, folder: string): boolean {
  return folder !== "" && findSchedulerFile(conf)?.startsWith(`${folder}/`) === true;
}
