/** Says which system this is, and where its user lives. */

import { homedir } from "node:os";
import { join, resolve, toSlashes } from "../../platform/base/paths.ts";

/**
 * The name is Node's. Tests set `STORM_LAB_PLATFORM=darwin` on Linux, and storm-lab then does without
 * /proc and 127.0.0.2.
 */
export const platform: NodeJS.Platform = process.env.STORM_LAB_PLATFORM === "darwin" ? "darwin" : process.platform;

/** The system for which programs and addons must be built, such as `linux-x64`. */
export const thisSystem = `${process.platform}-${process.arch}`;

/** Returns the user's home folder. */
export function getHomeFolder(): string {
  return toSlashes(homedir());
}

/** Returns the folder of all that storm-lab keeps: STORM_LAB_HOME, or `.storm-lab` in the user's folder. */
export function getLabHome(): string {
  const { STORM_LAB_HOME: home = "" } = process.env;
  return home === "" ? join(getHomeFolder(), ".storm-lab") : resolve(home);
}
