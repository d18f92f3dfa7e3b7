/** Lets another program take the place of this process: its terminal, its signals and its exit code. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { isWindows, must } from "../../platform/base/index.ts";
import { forwardSignals } from "./windows/signals.ts";

/**
 * Does not return on POSIX. Windows cannot replace a process, so the program is a child there,
 * and this resolves with its exit code.
 */
export async function replaceProcess(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<number> {
  if (!isWindows) return must(process.execve, "a system that replaces programs")(program, [program, ...args], env);
  const child = spawn(program, args, { env, stdio: "inherit" });
  await once(child, "spawn");
  forwardSignals(must(child.pid, "the child's id"));
  const [code] = (await once(child, "exit")) as [number | null];
  return code ?? 1;
}
