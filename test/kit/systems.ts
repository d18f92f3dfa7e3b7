/** Skips tests that another system cannot run, and says why. Each function returns a value for the option `skip`. */
import { spawnSync } from "node:child_process";

export const isWindows = process.platform === "win32";
/** With STORM_LAB_PLATFORM, Linux takes the ways of macOS. */
const isLinux = process.platform === "linux" && process.env.STORM_LAB_PLATFORM !== "darwin";

/** `need`: what Windows lacks, such as "symbolic links". */
export function posixOnly(need: string): string | false {
  return isWindows && `it needs ${need}, which Windows lacks`;
}

/** `program`: one that most systems have, and that knows `--version`. */
export function onlyWithProgram(program: string): string | false {
  return spawnSync(program, ["--version"]).error !== undefined && `it needs ${program}, which is not on the PATH`;
}

/** `need`: what only Linux has, such as "/proc". */
export function linuxOnly(need: string): string | false {
  return !isLinux && `it needs ${need}, which only Linux has`;
}
