/** Makes Java cheaper for tests on hosts that start only a few JVMs, each for a short time. */
import type { HostsOptions } from "./ssh-hosts.ts";

/** Turns off the optimizing compiler. With such an option, storm-lab also dumps no class archive. */
const quickCompiler = "-XX:TieredStopAtLevel=1";

/** Sets the option for this process's children. Returns `options`, extended to set it in the hosts' logins, too. */
export function useQuickJava(options: HostsOptions = {}): HostsOptions {
  process.env.JAVA_TOOL_OPTIONS ??= quickCompiler;
  const setUp = `echo SetEnv JAVA_TOOL_OPTIONS=${quickCompiler} >>/run/sshd_config\n${options.setUp ?? ""}`;
  return { ...options, setUp };
}
