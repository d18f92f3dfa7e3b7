/** Runs a diagnostic shell script on a host or on this machine, with a timeout. */
import { isStormLabError } from "../../src/platform/base/index.ts";
import { type Runtime, stretchTimeout } from "../../src/runtime/index.ts";
import { runTool } from "../../src/software/index.ts";
import type { Host } from "./host.ts";

/** A function that connects to a host, or `local` for this machine. */
export type ScriptTarget = (() => Promise<Host>) | "local";

/** The slowest script waits 6 s for other hosts, and perhaps for a name server. */
const timeoutMs = 20_000;

/** Returns the output, or null if the script could not run to its end. Rejects with SL-HOST-INTERRUPTED. */
export async function runScript(
  runtime: Runtime,
  target: ScriptTarget,
  script: string,
  args: readonly string[],
): Promise<string | null> {
  const argv = ["-c", script, "sh", ...args];
  const lines: string[] = [];
  const onLine = (line: string) => void lines.push(line);
  const late = new AbortController();
  const { signal } = late;
  using cleanup = new DisposableStack();
  try {
    const host = target === "local" ? null : await target();
    const timer = runtime.timers.after(stretchTimeout(runtime.timers, timeoutMs), () => late.abort());
    cleanup.defer(() => timer.cancel());
    const run = await (host?.run(["sh", ...argv], { onLine, signal }) ??
      runTool(runtime, "sh", argv, onLine, {}, signal));
    return run?.code === 0 ? lines.join("\n") : null;
  } catch (error) {
    if (signal.aborted || (isStormLabError(error) && error.code !== "SL-HOST-INTERRUPTED")) return null;
    throw error;
  }
}
