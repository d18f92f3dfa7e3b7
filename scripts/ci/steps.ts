/** Runs the steps of `.ci/run` and `npm run ci:full`, and keeps their results in a file. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { appendResults, readResults } from "../test/results.ts";

export interface Step {
  readonly title: string;
  readonly command: readonly [program: string, ...args: string[]];
  /**
   * True means that the command is the test runner, which takes `--results FILE`.
   * False means that its last line is `N passed, N failed`.
   */
  readonly runsTestFiles: boolean;
}

export interface StepOptions {
  readonly cwd: string;
  /** The results file (see scripts/test/results.ts). Anything recorded in it is not run again. */
  readonly resultsFile: string;
  readonly write: (text: string) => void;
}

/** How many lines of a failure are returned. */
const failureLines = 8;

/**
 * Prints the step's output, and returns the beginning of each failure in it.
 * A step that fails always leaves a failed result.
 */
export async function runStep(step: Step, { cwd, resultsFile, write }: StepOptions): Promise<string[]> {
  const before = readResults(resultsFile);
  if (before.some(({ name }) => name === step.title)) return [];
  write(`\n== ${step.title}\n`);
  const startMs = performance.now();
  const [program, ...args] = [...step.command, ...(step.runsTestFiles ? ["--results", resultsFile] : [])];
  const child = spawn(program, args, { cwd, stdio: ["ignore", "pipe", "inherit"] });
  const lines: string[] = [];
  createInterface({ input: child.stdout }).on("line", (line) => {
    write(`${line}\n`);
    lines.push(line);
  });
  const [code, signal] = (await once(child, "close")) as [number | null, string | null];
  write(`== ${step.title} took ${((performance.now() - startMs) / 60_000).toFixed(1)} min\n`);

  const failures = lines.flatMap((line, index) =>
    line.startsWith("✗ FAILED") ? [lines.slice(index, index + failureLines).join("\n")] : [],
  );
  const counts = step.runsTestFiles ? null : /^(\d+) passed, (\d+) failed$/.exec(lines.at(-1) ?? "");
  const hasFailedFiles = readResults(resultsFile).some(({ failed }, index) => index >= before.length && failed > 0);
  const isBroken = !hasFailedFiles && (code !== 0 || (!step.runsTestFiles && Number(counts?.[1] ?? 0) === 0));
  if (isBroken) failures.push(`✗ FAILED   ${step.title} ended with ${code ?? signal}: ${lines.at(-1) ?? "no output"}`);
  const failed = Math.max(Number(counts?.[2] ?? 0), isBroken ? 1 : 0);
  if (!hasFailedFiles) appendResults(resultsFile, [{ name: step.title, passed: Number(counts?.[1] ?? 0), failed }]);
  return failures;
}
