/** Handles `--pid-file` of the daemons. `up`, `ps` and the start and stop scripts find processes by these files. */

import { resolve } from "../../../platform/base/paths.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { OptionSpec } from "../../command.ts";
import type { OptionsInput } from "../../define-command.ts";

export const pidFileOption = {
  flags: "--pid-file <file>",
  summary: {
    en: "write the process ID and start time to this file",
    zh: "把进程号和进程的启动时间写入这个文件",
  },
} as const satisfies OptionSpec;

/**
 * Runs a daemon with its pid file, which is deleted when the daemon ends in an orderly way. Meanwhile, the daemon stops
 * its cluster if that is idle, so `run` calls `onUse` for each request of a client.
 */
export async function withPidFile<T>(
  runtime: Runtime,
  { options }: PidFileInput,
  run: (onUse: () => void) => Promise<T>,
): Promise<T> {
  if (options.pidFile === undefined) return run(() => {});
  const { writePidFile, removePidFile } = await import("../../../../provision/machine/managed-process.ts");
  const { watchIdleCluster } = await import("../../../../provision/idle/track-use.ts");
  const file = resolve(options.pidFile);
  await writePidFile(runtime, file);
  try {
    await using watch = await watchIdleCluster(runtime, file);
    return await run(watch.onUse);
  } finally {
    await removePidFile(runtime, file);
  }
}

export type PidFileInput = OptionsInput<typeof pidFileOption>;
