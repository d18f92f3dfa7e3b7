/** Runs a student's program that is not a topology, such as a client, for a check. */

import { stripVTControlCharacters } from "node:util";
import { verbatim } from "../../platform/base/index.ts";
import { stretchTimeout, waitFor, withTimeout } from "../../runtime/index.ts";
import { runLinesMax, splitRunOutput } from "../../software/lab-folders.ts";
import { labRunVariable } from "../../software/local-runs.ts";
import { findCompileError } from "./compile-error.ts";
import { findErrorCode } from "./error-text.ts";
import type { Observation } from "./expected-failure.ts";
import type { CheckContext, FolderCheckContext } from "./lab.ts";
import { refuse, type StepVerdict } from "./verdict.ts";

interface ProgramRun {
  /** The first compile error. The program has run only if this is null. */
  readonly compileError: Observation | null;
  readonly lines: readonly string[];
  /** False means that the program was stopped after a minute, which is no verdict. */
  readonly isFinished: boolean;
}

/** A program that a check has started. Disposing stops it, as with Ctrl-C. */
export interface StudentProgram extends AsyncDisposable {
  /** The last 1000 lines that the program has printed. */
  readonly lines: readonly string[];
  /** Resolves when the program has exited. */
  readonly ended: Promise<unknown>;
  hasEnded(): boolean;
  /** Returns the verdict on a program that has exited too early, with its error if it has printed one. */
  reportExit(): StepVerdict;
  /** Waits until `isDone` returns true. Returns false if the time is up first, or if the program exits. */
  waitUntil(isDone: () => boolean | Promise<boolean>, limitMs: number): Promise<boolean>;
  /** Returns false if the program still runs after this time. */
  waitForExit(limitMs: number): Promise<boolean>;
}

const pollMs = 5;
const runMs = 60_000;
/** The time that `run` gets to stop the program after Ctrl-C. */
const stopMs = 30_000;

/** Runs `storm-lab run` with `args` in the student's folder, for the lab's cluster. */
export async function runStudentProgram(context: CheckContext, args: readonly string[]): Promise<ProgramRun> {
  const lines: string[] = [];
  const compileError = await findCompileError(context, args);
  if (compileError !== null) return { compileError, lines, isFinished: true };
  const onLine = (line: string) => {
    if (lines.length < runLinesMax) lines.push(line);
  };
  await using program = await startStudentProgram(context, args, onLine, { STORM_LAB_CLUSTER: context.cluster.name });
  return { compileError, lines, isFinished: await program.waitForExit(runMs) };
}

/** Returns the error in the output of a student's program, or null. A Java error comes in both languages. */
export function findProgramError(lines: readonly string[]): Observation | null {
  const printed = lines.find((line) => /^(?!\s).*(SL-|Exception|Error:)/.test(line));
  const error = splitRunOutput(lines).problem ?? (printed === undefined ? null : verbatim(printed));
  return error && { reason: findErrorCode(error.en), en: error.en, zh: error.zh };
}

/** Starts `storm-lab run` with `args` in the student's folder, for a check that acts while the program runs. */
export async function startStudentProgram(
  context: FolderCheckContext,
  args: readonly string[],
  onLine: (line: string) => void = () => {},
  env: Readonly<Record<string, string>> = {},
): Promise<StudentProgram> {
  const { processes, timers } = context.runtime;
  context.onPhase?.({ en: "running your program", zh: "正在运行你的程序" });
  const child = await processes.spawn({
    program: "storm-lab",
    args: ["run", ...args],
    cwd: context.folder,
    env: { ...env, [labRunVariable]: "1" },
    output: "pipe",
  });
  const lines: string[] = [];
  child.onOutput((_stream, styled) => {
    const line = stripVTControlCharacters(styled);
    if (lines.push(line) > runLinesMax) lines.shift();
    onLine(line);
  });
  let hasEnded = false;
  const ended = child.exited.then(() => {
    hasEnded = true;
    return true;
  });
  const waitForExit = (limitMs: number) => withTimeout(timers, stretchTimeout(timers, limitMs), ended, () => false);
  return {
    lines,
    ended,
    hasEnded: () => hasEnded,
    reportExit: () => {
      const error = findProgramError(lines);
      return error === null
        ? refuse("exited-early", "the program exited prematurely", "程序提前退出了")
        : refuse(
            ["exited-with-error", error.reason],
            `the program exited with an error: ${error.en}`,
            `程序出错退出：${error.zh}`,
          );
    },
    waitUntil: async (isDone, timeoutMs) => {
      const wait = { what: "the student's program", intervalMs: pollMs, timeoutMs };
      await waitFor(context.runtime, wait, async () => hasEnded || (await isDone()));
      return isDone();
    },
    waitForExit,
    [Symbol.asyncDispose]: async () => {
      if (!hasEnded) child.signal("SIGINT");
      if (!(await waitForExit(stopMs))) child.signal("SIGKILL");
    },
  };
}
