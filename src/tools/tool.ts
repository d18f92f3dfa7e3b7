/** Runs a well-known tool of this machine to its end. */
import type { Runtime } from "../runtime/index.ts";

export interface ToolRun {
  /** Null means that a signal has ended it. */
  readonly code: number | null;
  /** The last lines of both outputs. */
  readonly output: string;
}

const linesKept = 20;

/**
 * Returns null when this machine has no such program. `onLine` gets each line of both outputs at once.
 * `env`: further variables. `signal` kills the tool.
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
