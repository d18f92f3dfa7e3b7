/** Creates a lab from a `lab.yaml`. Each check becomes a step, and each remaining heading becomes a reading step. */
import { getExpectedPath } from "../../../provision/bundle/student-files.ts";
import { getErrorMessage, isBackupFolder, isStormLabError, quoteTypedArg } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import type { Language } from "../../platform/i18n/index.ts";
import { type FileSystem, type Runtime, readTextIfExists } from "../../runtime/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import {
  type Check,
  definitionError,
  type ExpectedFailure,
  type ExpectedReason,
  type FolderCheckContext,
  type FolderLab,
  isReportPath,
  type LabStep,
  type Mistake,
  type Mistakes,
  pageColumns,
  type RecordedRun,
  readMainText,
  withJava,
} from "../lab-engine/index.ts";
import { type Run, renderDiagram } from "../lab-engine/parts/index.ts";
import { describeErrorAndCause, isUnfinished } from "./check-output.ts";
import { exerciseFile, generateExerciseInput } from "./exercise-input.ts";
import { type FileTree, hashFiles, readFolder } from "./file-tree.ts";
import {
  type CheckName,
  type Homework,
  readHomework,
  readInputs,
  readMistakes,
  readSolution,
} from "./homework-file.ts";
import {
  type CheckInput,
  type CheckResult,
  checkTitles,
  describeCheck,
  type Judgement,
  judgeTopology,
} from "./judge.ts";
import { toRecordedRun } from "./recorded-run.ts";
import { createInputChecker, listLabOptions, runSolution, type SolutionRun } from "./run-check.ts";
import { findSolutionWarning } from "./solution-warning.ts";
import { findTopologyArgs } from "./topology-args.ts";

/** storm-lab or Maven generates these folders, so they are not part of the student's work. */
const generatedFolders = /^(solution|target|inputs|expected|out)$/;
/** The reason of every failure that does not blame the lab itself. The starter must fail with it. */
const studentsFault = "program-rejected";
/** A generous limit for slow laptops. `check` detects an endless loop by itself. */
const ownCode = { limits: { timeoutSecs: 900 } };
/** Maximum rows of a diagram in the terminal. Only the end of a longer one is shown. */
const rowsMax = 40;

/** Creates the lab of a folder's `lab.yaml`, or returns null if there is none. Throws SL-LAB-DEFINITION. */
export async function loadYamlLab({ fs }: Runtime, folder: string): Promise<FolderLab | null> {
  const homework = await readHomework(fs, folder);
  if (homework === null) return null;
  const { id, minutes, reading, checks } = homework;
  const headings = (await readMainText(fs, folder)).steps.keys();
  const has = async (name: string) => (await fs.stat(join(folder, name))) !== null;
  const files = (await has("expected")) ? ["inputs", "expected"] : ["inputs"];
  const judges: Judges = {
    visible: createJudge(homework, "inputs"),
    hidden: (await has("hidden")) ? createJudge(homework, "hidden") : null,
    generated: (await has(exerciseFile)) ? createJudge(selectResultCheck(homework), "generated") : null,
  };
  const thorough = judges.hidden === null ? {} : { thorough: createCheck(homework, checks.length - 1, judges.hidden) };
  const steps = [...new Set([...headings, ...checks.map(({ name }) => name)])].map(
    (step): LabStep<FolderCheckContext> => {
      const index = checks.findIndex(({ name }) => name === step);
      if (index < 0) return { id: step, kind: "read" };
      const test = { starter: ["starter"], fails: studentsFault, once: true, solution: ["solution"] } as const;
      const check = createStepCheck(homework, index, judges);
      if (index < checks.length - 1) return { id: step, kind: "do", check, test };
      return { id: step, kind: judges.generated === null ? "do" : "exercise", check, test: { ...test, ...thorough } };
    },
  );
  const lab: FolderLab = {
    ...{ id, minutes, needs: null, steps, files },
    ...(reading && { reading }),
    mistakes: await loadMistakes(fs, homework, folder, judges),
    in: homework.topology === null ? "java" : "typescript",
    // Setting `edits`, even to an empty list, makes the solution inherit the starter's files.
    ...((await has("solution")) ? { edits: [] } : {}),
  };
  if (homework.topology === null || homework.mainClass === null || !(await has("java/starter"))) return lab;
  return withJava(lab, { files, mistakes: await loadMistakes(fs, homework, join(folder, "java"), judges) });
}

/** Each mistake must be refused on the students' inputs, unless it is marked `hidden`, and on the hidden inputs. */
async function loadMistakes(fs: FileSystem, homework: Homework, folder: string, judges: Judges): Promise<Mistakes> {
  const entries = Object.entries(await readMistakes(fs, folder)).map(([step, list]) => {
    const index = homework.checks.findIndex(({ name }) => name === step);
    const suspect = (judge: Judge) => (context: FolderCheckContext) => judge(context, index);
    const mistakes = list.flatMap(({ name, fails, hidden, ...edit }): Mistake[] => {
      const common = { name, actions: ["solution", edit], fails: toFailure(fails), holdMs: 0 } as const;
      const visible = {
        ...common,
        check: createStepCheck(homework, index, { ...judges, visible: suspect(judges.visible) }),
      };
      if (judges.hidden === null) return [visible];
      const check = createCheck(homework, index, suspect(judges.hidden));
      const graded = { ...common, name: `${name}, on the hidden inputs`, check };
      // `fails` may quote a value of the students' inputs.
      return hidden ? [graded] : [visible, { ...graded, fails: studentsFault }];
    });
    return [step, mistakes];
  });
  return Object.fromEntries(entries);
}

/**
 * Returns the expected result for each input, from `expected/` or else by running the solution. Throws
 * SL-LAB-DEFINITION and SL-GRADE-SOLUTION.
 */
export async function loadExpected(
  runtime: Runtime,
  homework: Homework,
  inputs: FileTree,
  {
    createChecker = (task: Homework, files: FileTree) => createInputChecker(runtime, task, files, inputs, ownCode),
    isHidden = false,
  } = {},
): Promise<SolutionRun> {
  const written = new Map<string, ResultValue>();
  for (const input of isHidden ? [] : inputs.keys()) {
    const path = join(homework.folder, getExpectedPath(input));
    const text = await readTextIfExists(runtime.fs, path);
    try {
      if (text !== null) written.set(input, JSON.parse(text));
    } catch (error) {
      throw definitionError(path, { en: getErrorMessage(error), zh: `JSON 有误：${getErrorMessage(error)}` });
    }
  }
  const missing = [...inputs.keys()].filter((input) => !written.has(input));
  if (missing.length === 0) return { homework, expected: written, reports: new Map() };
  const solution = await readSolution(runtime.fs, homework);
  const solved = await runSolution(homework, missing, (task) => createChecker(task, solution));
  return { ...solved, expected: new Map([...written, ...solved.expected]) };
}

/** `suspected` is the index of a check that is expected to fail. Judging then ends as soon as it does. */
type Judge = (
  context: FolderCheckContext,
  suspected?: number,
) => Promise<{
  readonly judgement: Judgement;
  readonly runs: readonly RecordedRun[];
  readonly files: FileTree;
  readonly solved: SolutionRun;
}>;

/** A judge is null if the lab has no such inputs. */
interface Judges {
  readonly visible: Judge;
  readonly hidden: Judge | null;
  readonly generated: Judge | null;
}

/** A lab polls its check every two seconds, so reports are cached by files and input, and shared between the steps. */
function createJudge(homework: Homework, kind: "inputs" | "hidden" | "generated"): Judge {
  const reports = new Map<string, Awaited<ReturnType<CheckInput>>>();
  return async (context, suspected) => {
    const { runtime, folder } = context;
    const { inputs, expected } =
      kind === "generated"
        ? await generateExerciseInput(context, homework)
        : { inputs: await readInputs(runtime.fs, homework, kind), expected: null };
    const createChecker = (task: Homework, files: FileTree): CheckInput => {
      const hash = `${task.key} ${task.seeds} ${task.checks.length} ${hashFiles(files)}`;
      const checkInput = createInputChecker(runtime, task, files, inputs, ownCode);
      return async (input) => {
        const report = reports.get(`${hash} ${input}`) ?? (await checkInput(input));
        if (!isUnfinished(report)) reports.set(`${hash} ${input}`, report);
        return report;
      };
    };
    const files = await readFolder(
      runtime.fs,
      folder,
      (path) => !generatedFolders.test(path) && !isBackupFolder(path) && !isReportPath(path),
    );
    const solved: SolutionRun =
      expected === null
        ? await loadExpected(runtime, homework, inputs, { createChecker, isHidden: kind === "hidden" })
        : { homework, expected, reports: new Map() };
    if (suspected !== undefined) {
      // These runs are a subset of the full check's, so what fails here also fails there.
      const quick = { ...solved.homework, seeds: 0, checks: homework.checks.slice(0, suspected + 1) };
      for (const entry of solved.expected) {
        const judgement = await judgeTopology({ ...solved, expected: new Map([entry]) }, createChecker(quick, files));
        if (selectResult(judgement, suspected).verdict === "fails") return { judgement, runs: [], files, solved };
      }
    }
    const checkInput = createChecker(solved.homework, files);
    const runs: RecordedRun[] = [];
    const judgement = await judgeTopology(solved, async (input) => {
      const report = await checkInput(input);
      if (!("kind" in report)) runs.push(toRecordedRun(input, solved.homework, report));
      return report;
    });
    return { judgement, runs, files, solved };
  };
}

/** Returns the same lab with only the check `result`, which injects no faults. */
function selectResultCheck(homework: Homework): Homework {
  return { ...homework, checks: [{ name: "result", points: 0 }] };
}

/** Once an exercise holds on the students' inputs, it must also give the right result on a generated one. */
function createStepCheck(homework: Homework, index: number, { visible, generated }: Judges): Check<FolderCheckContext> {
  const checkVisible = createCheck(homework, index, visible);
  if (generated === null || index < homework.checks.length - 1) return checkVisible;
  const checkGenerated = createCheck(selectResultCheck(homework), 0, generated, "");
  return async (context) => {
    const first = await checkVisible(context);
    if (!first.met) return first;
    const second = await checkGenerated(context);
    if (!second.met) return second;
    const seen = {
      en: `${first.seen.en} The result is also correct on a generated input.`,
      zh: `${first.seen.zh}在生成的输入上，结果也正确。`,
    };
    return { ...first, seen };
  };
}

/** `prefix` turns an input's name into its path in the student's folder. */
function createCheck(homework: Homework, index: number, judge: Judge, prefix = "inputs/"): Check<FolderCheckContext> {
  return async (context) => {
    const judged = await judge(context).catch((error: unknown) => {
      if (isStormLabError(error)) return error;
      throw error;
    });
    const expected = checkTitles[homework.checks[index]?.name ?? "result"];
    if (isStormLabError(judged))
      return {
        met: false,
        isUnfinished: judged.retriable,
        expected,
        seen: { ...describeErrorAndCause(judged), reason: judged.code },
        where: judged.hint,
      };
    const { judgement, runs, files, solved } = judged;
    const result = selectResult(judgement, index);
    const { name, verdict, input, run } = result;
    const program = findTopologyArgs(homework, files);
    const options = listLabOptions({ ...solved.homework, checks: homework.checks.slice(0, index + 1) });
    const where =
      program === null || input === null
        ? context.folder
        : `storm-lab check ${[...options, ...program, `${prefix}${input}`].map(quoteTypedArg).join(" ")}`;
    if (judgement.failure?.kind === "unfinished")
      return { met: false, isUnfinished: true, expected, seen: judgement.failure.sentence, where };
    const diagram = run === null ? {} : { diagram: { en: draw(run, name, "en"), zh: draw(run, name, "zh") } };
    const isUndecided = verdict === "unknown" && judgement.failure === null;
    const warning = findSolutionWarning(homework, solved);
    return {
      met: verdict === "holds",
      isUndecided,
      expected,
      seen: {
        ...describeCheck(result),
        ...(verdict !== "holds" && { reason: [studentsFault, result.cause ?? undefined] }),
      },
      where,
      runs,
      program: files,
      ...diagram,
      ...(warning === null ? {} : { warning }),
    };
  };
}

/** A step also requires the earlier steps' checks, so that nobody finishes the lab with a wrong result. */
function selectResult({ checks }: Judgement, index: number): CheckResult {
  return checks.slice(0, index + 1).find(({ cause }) => cause === "wrong-result") ?? (checks[index] as CheckResult);
}

function draw(run: Run, check: CheckName, language: Language): string {
  const [names = [], ...rows] = renderDiagram(run, checkTitles[check][language], language, pageColumns);
  return [...names, ...(rows.length > rowsMax ? ["    ..."] : []), ...rows.slice(-rowsMax).flat()].join("\n");
}

/** A string in `mistakes.yaml` is either a cause, such as `no-replay`, or a part of the English message. */
function toFailure(fails: string | ExpectedReason): ExpectedFailure {
  return typeof fails === "string" ? [fails, toPattern(fails)] : fails;
}

function toPattern(text: string): RegExp {
  return new RegExp(
    text.replaceAll(/[^\w ]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`),
  );
}
