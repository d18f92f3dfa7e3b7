/** Identifies the platform and the user's home folder. */

import { homedir } from "node:os";
import { join, resolve, toSlashes } from "../../platform/base/paths.ts";

/** Like `process.platform`. Tests set `STORM_LAB_PLATFORM=darwin` on Linux to run without /proc and 127.0.0.2. */
export const platform: NodeJS.Platform = process.env.STORM_LAB_PLATFORM === "darwin" ? "darwin" : process.platform;

/** The system for which programs and addons must be built, such as `linux-x64`. */
export const thisSystem = `${process.platform}-${process.arch}`;

export function getHomeFolder(): string {
  return toSlashes(homedir());
}

/** Returns storm-lab's data folder: STORM_LAB_HOME, or `.storm-lab` in the user's folder. */
export function getLabHome(): string {
  const { STORM_LAB_HOME: home = "" } = process.env;
  return home === "" ? join(getHomeFolder(), ".storm-lab") : resolve(home);
}
