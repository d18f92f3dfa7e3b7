/** Skips tests that another system cannot run, and says why. Each function returns a value for the option `skip`. */
import { spawnSync } from "node:child_process";
import { isWindows } from "../../src/platform/base/shell.ts";
import { platform } from "../../src/runtime/real/platform.ts";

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
  return platform !== "linux" && `it needs ${need}, which only Linux has`;
}
