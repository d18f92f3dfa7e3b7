/** Runs one step of `.ci/run` or `npm run test:all`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** A command whose last line of output is `N passed, N failed`. */
export type Command = readonly [program: string, ...args: string[]];

export interface StepOptions {
  readonly cwd: string;
  readonly write: (text: string) => void;
}

export interface StepResult {
  readonly passed: number;
  /** At least 1 if the command has failed, or if nothing has passed. */
  readonly failed: number;
  /** The first lines of each failure. */
  readonly failures: readonly string[];
}

/** How many lines of a failure are returned. */
const failureLines = 8;

/** Runs `command`, and prints its output as it arrives. */
export async function runStep(command: Command, { cwd, write }: StepOptions): Promise<StepResult> {
  const title = command.join(" ");
  write(`\n== ${title}\n`);
  const startMs = performance.now();
  const [program, ...args] = command;
  const child = spawn(program, args, { cwd, stdio: ["ignore", "pipe", "inherit"] });
  const lines: string[] = [];
  createInterface({ input: child.stdout }).on("line", (line) => {
    write(`${line}\n`);
    lines.push(line);
  });
  const [code, signal] = (await once(child, "close")) as [number | null, string | null];
  write(`== ${title} took ${((performance.now() - startMs) / 60_000).toFixed(1)} min\n`);

  const failures = lines.flatMap((line, index) =>
    line.startsWith("✗ FAILED") ? [lines.slice(index, index + failureLines).join("\n")] : [],
  );
  const lastLine = lines.at(-1) ?? "no output";
  const [passed = 0, failed = 0] = /^(\d+) passed, (\d+) failed$/.exec(lastLine)?.slice(1).map(Number) ?? [];
  if (code === 0 && passed > 0) return { passed, failed, failures };
  failures.push(`✗ FAILED   ${title} ended with ${code ?? signal}: ${lastLine}`);
  return { passed, failed: Math.max(failed, 1), failures };
}
