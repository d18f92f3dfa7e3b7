/** Skips tests that cannot run on this system. Each function returns the reason, or false, for the `skip` option. */
import { spawnSync } from "node:child_process";

export const isWindows = process.platform === "win32";
/** False when STORM_LAB_PLATFORM makes Linux use the macOS code paths. */
const isLinux = process.platform === "linux" && process.env.STORM_LAB_PLATFORM !== "darwin";

/** Skips on Windows. `need` names the missing feature, such as "symbolic links". */
export function posixOnly(need: string): string | false {
  return isWindows && `it needs ${need}, which Windows lacks`;
}

/** Skips unless `program`, which must support `--version`, is installed. */
export function onlyWithProgram(program: string): string | false {
  return spawnSync(program, ["--version"]).error !== undefined && `it needs ${program}, which is not on the PATH`;
}

/** Skips outside Linux. `need` names the required feature, such as "/proc". */
export function linuxOnly(need: string): string | false {
  return !isLinux && `it needs ${need}, which only Linux has`;
}
