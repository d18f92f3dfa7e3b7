/** Handles `--pid-file` of the daemons. `up`, `ps` and the start and stop scripts find processes by these files. */

import { resolve } from "../../../platform/base/paths.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { OptionSpec } from "../../command.ts";
import type { OptionsInput } from "../../define-command.ts";

export const pidFileOption = {
  flags: "--pid-file <file>",
  summary: {
    en: "write the process id and its start time into this file",
    zh: "把进程号和进程的启动时间写入这个文件",
  },
} as const satisfies OptionSpec;

/** Runs a daemon with its pid file. The file is deleted when the daemon ends in an orderly way. */
export async function withPidFile<T>(runtime: Runtime, { options }: PidFileInput, run: () => Promise<T>): Promise<T> {
  if (options.pidFile === undefined) return run();
  const { writePidFile, removePidFile } = await import("../../../../provision/machine/managed-process.ts");
  const file = resolve(options.pidFile);
  await writePidFile(runtime, file);
  try {
    return await run();
  } finally {
    await removePidFile(runtime, file);
  }
}

export type PidFileInput = OptionsInput<typeof pidFileOption>;
