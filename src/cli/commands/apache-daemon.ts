/**
 * Handles `--apache` of the daemons: this process becomes Apache's own program. It keeps its process id. So pid files, `ps`, `down`, the
 * one-key scripts and systemd work as before.
 */
import { join, resolve } from "node:path";
import type { CommandContext, CommandInput, OptionSpec } from "../command.ts";

export const apacheOption: OptionSpec = {
  flags: "--apache <folder>",
  summary: {
    en: "run Apache's own server instead, from this folder, in Java",
    zh: "改为运行该文件夹里 Apache 自己的服务器（Java）",
  },
};

/** Throws SL-APACHE-JAVA and SL-DAEMON-RUNS. Otherwise this program is replaced, and the call never returns. */
export async function execApacheDaemon(
  context: CommandContext,
  input: CommandInput,
  daemon: "zookeeper" | "nimbus" | "supervisor",
): Promise<never> {
  const { writePidFile } = await import("../../../provision/index.ts");
  const { buildApacheDaemonCommand, parseJavaOptions } = await import("../../storm/java/daemon/index.ts");
  const runtime = context.openRuntime({ name: daemon, keepsFilesPrivate: true });
  const { options } = input;
  const home = resolve(String(options.apache));
  const { program, args, env } = await buildApacheDaemonCommand(
    runtime,
    daemon === "zookeeper"
      ? {
          daemon,
          home,
          config: resolve(String(options.config)),
          jvmOptions: parseJavaOptions(process.env.SERVER_JVMFLAGS),
        }
      : {
          daemon,
          home,
          config: resolve(String(options.config ?? join(process.env.STORM_CONF_DIR ?? "conf", "storm.yaml"))),
          overrides: (options.conf ?? []) as readonly string[],
        },
  );
  if (typeof options.pidFile === "string") await writePidFile(runtime, resolve(options.pidFile));
  // Node replaces its own process here, and the call does not return.
  process.execve?.(program, [program, ...args], env);
  throw new Error("this Node cannot become another program");
}
