/** Runs `storm-lab check` on a copy of a student's files, and gets the right results from the lab's solution. */
import { defineError, exitCodes, quoteTypedArg, suggest } from "../../platform/base/index.ts";
import { join, toSlashes } from "../../platform/base/paths.ts";
import type { Language, Text } from "../../platform/i18n/index.ts";
import { createTemporaryFolder, type Runtime, type SpawnOptions } from "../../runtime/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import { type Failure, isUnfinished, type JudgedReport, parseCheckOutput } from "./check-output.ts";
import { describeMissingResult, findLabResult } from "./compare-results.ts";
import { type FileTree, writeFolder } from "./file-tree.ts";
import type { Homework } from "./homework-file.ts";
import type { CheckInput } from "./judge.ts";
import { type Limits, runLimited } from "./limited-run.ts";
import { findTopologyArgs } from "./topology-args.ts";

/** Returns the command that runs storm-lab with `args` in `folder/submission`. The input is in `folder/input`. */
export type Launcher = (
  folder: string,
  args: readonly string[],
  limits: Limits,
) => Promise<Omit<SpawnOptions, "output">>;

export interface CheckOptions {
  /** Default: the limits for the topology's language. */
  readonly limits?: Partial<Limits>;
  /** Starts the check. By default the code is trusted, and runs without a sandbox. */
  readonly launcher?: Launcher;
  /** The language of errors. Default: that of the environment. */
  readonly language?: Language;
  readonly signal?: AbortSignal;
}

/** A check should end within 30 s for TypeScript, and 3 minutes for Java. A busy machine needs several times that. */
const defaultLimits = {
  typescript: { timeoutSecs: 120, memoryMb: 2048 },
  java: { timeoutSecs: 600, memoryMb: 4096 },
} as const satisfies Record<string, Limits>;

/** Grading uses twice as many seeds as a plain `check`. */
const defaultSeeds = { typescript: 24, java: 4 } as const;
/** By default, `check` stops a spout after this many tuples. */
const usualTuples = 500;
/** A spout may emit more than one tuple for a line. */
const tuplesPerLine = 2;

const launchDirectly: Launcher = async (folder, args) => ({
  program: "storm-lab",
  args,
  cwd: join(folder, "submission"),
});

/** Returns a function that checks one input. Each call gets a fresh copy of `files`, and sees only that input. */
export function createInputChecker(
  runtime: Runtime,
  homework: Homework,
  files: FileTree,
  inputs: FileTree,
  { launcher = launchDirectly, language, signal, ...options }: CheckOptions = {},
): CheckInput {
  return async (input): Promise<JudgedReport | Failure> => {
    const program = findTopologyArgs(homework, files);
    if (program === null) return { kind: "files", sentence: describeMissingProgram(homework), output: [] };
    const kind = program[0] === homework.topology ? "typescript" : "java";
    const limits = { ...defaultLimits[kind], ...options.limits };
    await using folder = await createTemporaryFolder(runtime, "storm-lab-homework-");
    await writeFolder(runtime.fs, files, join(folder.path, "submission"));
    await writeFolder(runtime.fs, new Map([...inputs].filter(([name]) => name === input)), join(folder.path, "input"));
    const args = [
      ...[
        "check",
        "--yes",
        ...listLabOptions(homework),
        ...listSeedOptions(homework, kind),
        "--output",
        "json",
        "--no-color",
      ],
      ...getTupleLimit(inputs.get(input)),
      ...(language === undefined ? [] : ["--lang", language]),
      ...[...program, `../input/${input}`],
    ];
    const run = await runLimited(runtime, await launcher(folder.path, args, limits), limits, signal);
    // Remove the temporary folder from the paths in error messages, since it means nothing to the reader.
    const copy = (await runtime.fs.realPath(folder.path)) ?? folder.path;
    const stderr = run.stderr.map((line) =>
      line.replaceAll(toSlashes(copy), "").replaceAll(/(?<![\w.])(file:\/*)?\/submission\//g, ""),
    );
    return parseCheckOutput({ ...run, stderr }, limits);
  };
}

/** Returns the `storm-lab check` options that select the lab's result, faults and guarantee. */
export function listLabOptions({ result, key, checks }: Homework): string[] {
  const strongest = checks.at(-1)?.name;
  return [
    ...["--result", result],
    ...(typeof key === "number" ? ["--key", String(key)] : []),
    ...(strongest === "replay" ? ["--no-kills"] : []),
    // Pass `--expect`, because `check` shrinks only the failing runs that violate the expected guarantee.
    ...(strongest === "exactly-once" ? ["--expect", strongest] : []),
  ];
}

/** Returns the same lab without its checks, for runs that only need the result. */
export function omitFaults(homework: Homework): Homework {
  return { ...homework, checks: [] };
}

function listSeedOptions({ checks, seeds }: Homework, kind: keyof typeof defaultSeeds): string[] {
  const strongest = checks.at(-1)?.name ?? "result";
  // Seed 0 has no faults.
  if (strongest === "result") return ["--seed", "0"];
  // `replay` needs no random faults: they mainly add kills, and the targeted faults already cover every stream.
  return ["--seeds", String(seeds ?? (strongest === "replay" ? 0 : defaultSeeds[kind]))];
}

/** Returns the option that lets the spout read the whole input. */
function getTupleLimit(input: Uint8Array = new Uint8Array()): string[] {
  const tuples = Math.min(100_000, tuplesPerLine * input.filter((byte) => byte === 0x0a).length);
  return ["--tuples", String(Math.max(tuples, usualTuples))];
}

export interface SolutionRun {
  /** The lab. If lab.yaml sets no `key`, this has the key inferred from the solution's output. */
  readonly homework: Homework;
  readonly expected: ReadonlyMap<string, ResultValue>;
  readonly reports: ReadonlyMap<string, JudgedReport>;
}

/**
 * Runs the solution on each input. If lab.yaml has no key and the solution emits running totals, their final values are
 * the expected result. Throws SL-GRADE-SOLUTION and SL-CHECK-UNFINISHED.
 */
export async function runSolution(
  homework: Homework,
  inputs: readonly string[],
  createChecker: (homework: Homework) => CheckInput,
): Promise<SolutionRun> {
  const expected = new Map<string, ResultValue>();
  const reports = new Map<string, JudgedReport>();
  for (const input of inputs) {
    const report = await createChecker(homework)(input);
    if (isUnfinished(report))
      throw (await import("../topology-check/index.ts")).unfinishedError({
        en: `the lab's reference solution took too long on ${input}`,
        zh: `实验的参考答案在 ${input} 上运行时间过长`,
      });
    if ("kind" in report) throw solutionError(homework, input, report.sentence);
    const key = report.compared[0]?.key;
    if (homework.key === null && key !== undefined) return runSolution({ ...homework, key }, inputs, createChecker);
    const result = findLabResult(report.outcome, homework);
    if (result === undefined)
      throw solutionError(homework, input, describeMissingResult(report.outcome, homework.result));
    expected.set(input, result);
    reports.set(input, report);
  }
  return { homework, expected, reports };
}

export const solutionError = defineError({
  code: "SL-GRADE-SOLUTION",
  meaning: {
    en: "The lab's reference solution failed, so storm-lab cannot determine the expected result.",
    zh: "实验的参考答案未通过，因此无法确定预期结果。",
  },
  hint: {
    en: "Run `storm-lab lab verify DIR` to see what is wrong.",
    zh: "运行 `storm-lab lab verify DIR` 查看问题所在。",
  },
  exitCode: exitCodes.labNotMet,
  describe: ({ folder }: Homework, input: string, why: Text) => ({
    what: { en: `the lab's reference solution failed on ${input}`, zh: `实验的参考答案在 ${input} 上未通过` },
    why,
    hint: suggest(
      {
        en: "fix the solution, the input or lab.yaml, then run `{0}`",
        zh: "请修复参考答案、输入或 lab.yaml，然后运行 `{0}`",
      },
      `storm-lab lab verify ${quoteTypedArg(folder)}`,
    ),
  }),
});

function describeMissingProgram({ topology, mainClass }: Homework): Text {
  const list = (sources: string, jar: string) => [
    ...(topology === null ? [] : [topology]),
    ...(mainClass === null ? [] : [sources, jar]),
  ];
  return {
    en: `No topology was found. The lab accepts ${list("Java sources", "one jar").join(" or ")}.`,
    zh: `没有找到 topology。这个实验接受：${list("Java 源文件", "一个 jar").join("，或 ")}。`,
  };
}
