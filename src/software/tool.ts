/** Runs an external tool and waits for it to exit. */
import type { Runtime } from "../runtime/index.ts";

export interface ToolRun {
  /** The exit code, or null if the tool was killed by a signal. */
  readonly code: number | null;
  /** The last lines of stdout and stderr. */
  readonly output: string;
}

const linesKept = 20;

/**
 * Runs a tool, or returns null if it is not installed. `onLine` receives each line of stdout and stderr as it arrives,
 * `env` adds environment variables, and `signal` kills the tool.
 */
export async function runTool(
  { processes }: Pick<Runtime, "processes">,
  program: string,
  args: readonly string[],
  onLine: (line: string) => void = () => {},
  env: Readonly<Record<string, string>> = {},
  signal?: AbortSignal,
): Promise<ToolRun | null> {
  const child = await processes.spawn({ program, args, env, output: "pipe" }).catch(() => null);
  if (child === null) return null;
  const lines: string[] = [];
  child.onOutput((_stream, line) => {
    onLine(line);
    lines.push(line);
    if (lines.length > linesKept) lines.shift();
  });
  const kill = () => child.signal("SIGKILL");
  if (signal?.aborted) kill();
  signal?.addEventListener("abort", kill);
  const { code } = await child.exited;
  signal?.removeEventListener("abort", kill);
  return { code, output: lines.join("\n") };
}
