/**
 * Implements the daemons' `--apache` option by replacing this process with Apache's daemon. The process id does not
 * change, so pid files, `ps`, `down`, the start and stop scripts and systemd keep working.
 */

import { join, resolve } from "../../../platform/base/paths.ts";
import { replaceProcess } from "../../../runtime/index.ts";
import type { CommandContext, OptionSpec } from "../../command.ts";
import type { ConfInput } from "../shared/storm-conf.ts";
import type { PidFileInput } from "./pid-file.ts";

export const apacheOption = {
  flags: "--apache <folder>",
  summary: {
    en: "run Apache's Java server from this folder instead",
    zh: "改为运行该文件夹中的 Apache Java 服务器",
  },
} as const satisfies OptionSpec;

/** Replaces this process with Apache's daemon, and never returns. Throws SL-APACHE-JAVA and SL-DAEMON-RUNS. */
export async function execApacheDaemon(
  context: CommandContext,
  input: ConfInput & PidFileInput,
  daemon: "zookeeper" | "nimbus" | "supervisor",
  folder: string,
): Promise<never> {
  const { writePidFile } = await import("../../../../provision/index.ts");
  const { parseJavaOptions } = await import("../../../java/toolchain.ts");
  const { buildApacheDaemonCommand } = await import("../../../storm/java/daemon/index.ts");
  const runtime = context.openRuntime({ name: daemon, keepsFilesPrivate: true });
  const { options } = input;
  const home = resolve(folder);
  const config = resolve(options.config ?? join(process.env.STORM_CONF_DIR ?? "conf", "storm.yaml"));
  const { program, args, env } = await buildApacheDaemonCommand(
    runtime,
    daemon === "zookeeper"
      ? {
          daemon,
          home,
          config,
          jvmOptions: parseJavaOptions(process.env.SERVER_JVMFLAGS),
        }
      : {
          daemon,
          home,
          config,
          overrides: options.conf ?? [],
        },
  );
  if (options.pidFile !== undefined) await writePidFile(runtime, resolve(options.pidFile));
  // `replaceProcess` returns only on Windows.
  process.exit(await replaceProcess(program, args, env));
}
