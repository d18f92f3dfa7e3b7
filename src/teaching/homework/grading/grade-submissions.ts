/** Grades all submissions of a folder. Whatever one of them does, it costs only its own row. */
import { escapeControls, exitCodes, isStormLabError, settleAll } from "../../../platform/base/index.ts";
import type { Language, Text } from "../../../platform/i18n/index.ts";
import { type FileSystem, FsError, type Runtime, toShortageError } from "../../../runtime/index.ts";
import type { ResultValue } from "../../../storm/results/values.ts";
import { type Lab, readLabTexts } from "../../lab-engine/index.ts";
import { describeErrorAndCause } from "../check-output.ts";
import { type FileTree, hashFiles } from "../file-tree.ts";
import { definitionError, type Homework, readHomework, readInputs, readSolution } from "../homework-file.ts";
import { type Judgement, judgeTopology, toUnreadableJudgement } from "../judge.ts";
import type { Limits } from "../limited-run.ts";
import { type CheckOptions, createInputChecker, runSolution, solutionError } from "../run-check.ts";
import { findTopologyArgs } from "../topology-args.ts";
import { gradeFolderError } from "./errors.ts";
import type { Grade } from "./grade.ts";
import { GradeFolder } from "./grade-folder.ts";
import { applyRoster, type ListedSubmission, parseRoster, rosterError } from "./roster.ts";
import { createPlainLauncher, describeIsolation, openSandbox } from "./sandbox.ts";
import type { Submission } from "./submission-names.ts";
import { listSubmissions, readSubmission } from "./submissions.ts";

export interface GradeOptions {
  readonly lab: Lab;
  /** The absolute path of the folder with the submissions. */
  readonly submissions: string;
  /** The absolute path of the class list. Null means that there is none. */
  readonly roster: string | null;
  /** The absolute path of the folder for the grades. */
  readonly output: string;
  /** storm-lab's home and version. Another version grades everything again. */
  readonly labHome: string;
  readonly version: string;
  /** The limits of one check. Default: those for the submission's language. */
  readonly limits: Partial<Limits>;
  /** How many submissions run at the same time. */
  readonly jobs: number;
  readonly sandbox: boolean;
  readonly language: Language;
  /** Ends the grading. The tables are still written. */
  readonly signal: AbortSignal;
}

export interface GradeCallbacks {
  /** `known` submissions have their grade from an earlier run. */
  onStart(counts: { readonly all: number; readonly known: number; readonly inputs: number }): void;
  /** Gets Apache Storm, which a sandbox cannot download. Called if the lab takes Java. */
  installStorm(): Promise<void>;
  onSolution(input: string): void;
  onGrade(homework: Homework, grade: Grade, progress: { readonly done: number; readonly all: number }): void;
}

export interface GradeResult {
  readonly homework: Homework;
  readonly grades: readonly Grade[];
  /** The new name of a table that the teacher had changed. */
  readonly keptTable: string | null;
}

/** Throws SL-LAB-DEFINITION, SL-GRADE-FOLDER, SL-GRADE-ROSTER, SL-GRADE-SANDBOX and SL-GRADE-SOLUTION. */
export async function gradeSubmissions(
  runtime: Runtime,
  options: GradeOptions,
  callbacks: GradeCallbacks,
): Promise<GradeResult> {
  const { fs } = runtime;
  const { lab, output, labHome, limits, language, signal } = options;
  const homework = await requireHomework(runtime, lab);
  const inputs = await readInputs(fs, homework, "hidden");
  const solution = await readSolution(fs, homework);
  const rows = await listRows(runtime, options, homework);
  const submissions = rows.filter(({ parts }) => parts.length > 0);
  const takesJava = isJava(homework, solution) || (await hasJavaAnswer(fs, homework, options.submissions, submissions));
  if (takesJava) await callbacks.installStorm();
  const sandbox = { labHome, takesJava, secretFolders: [homework.folder, options.submissions, output] };
  const plain = createPlainLauncher(runtime, sandbox);
  const { trusted, untrusted } = options.sandbox
    ? await openSandbox(runtime, sandbox, signal)
    : { trusted: plain, untrusted: plain };
  const folder = await GradeFolder.open(fs, output, lab.id);
  // Points and texts are not part of it, so a teacher can change them and get new tables at once.
  const { topology, mainClass, result, seeds, checks } = homework;
  const task = [
    options.version,
    topology,
    mainClass,
    result,
    seeds,
    checks.map(({ name }) => name),
    hashFiles(inputs),
    hashFiles(solution),
  ];
  const checkOptions = { launcher: untrusted, limits, language, signal };
  const context = {
    runtime,
    homework,
    inputs,
    folder,
    submissions: options.submissions,
    checkOptions,
    task: JSON.stringify(task),
  };
  const judgements = new Map<Submission, Judgement>();
  for (const submission of submissions) {
    const known = await gradeOne(context, submission, null);
    if (known !== null) judgements.set(submission, known);
  }
  callbacks.onStart({ all: submissions.length, known: judgements.size, inputs: inputs.size });
  const waiting = submissions.filter((submission) => !judgements.has(submission));
  const gradeWaiting = async (expected: ReadonlyMap<string, ResultValue>): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const judgement = (await gradeOne(context, next, expected)) as Judgement;
      judgements.set(next, judgement);
      callbacks.onGrade(
        homework,
        { student: next.student, judgement },
        { done: judgements.size, all: submissions.length },
      );
    }
  };
  try {
    const expected =
      waiting.length === 0
        ? new Map()
        : await solveHidden(
            { ...context, checkOptions: { ...checkOptions, launcher: trusted } },
            solution,
            callbacks.onSolution,
          );
    await settleAll(Array.from({ length: options.jobs }, () => gradeWaiting(expected)));
    // The jobs may have taken the processor from each other, so these get a second try, one at a time.
    waiting.push(...submissions.filter((each) => judgements.get(each)?.failure?.kind === "unfinished"));
    await gradeWaiting(expected);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
  const grades = rows.map((row) => ({
    ...row,
    isMissing: row.parts.length === 0,
    judgement: judgements.get(row) ?? null,
  }));
  const { title } = (await readLabTexts(runtime, "", lab))[language];
  const keptTable = await folder.write({ homework, title, language }, grades, describeIsolation(options.sandbox));
  return { homework, grades, keptTable };
}

interface GradeContext {
  readonly runtime: Runtime;
  readonly homework: Homework;
  readonly inputs: FileTree;
  readonly folder: GradeFolder;
  readonly submissions: string;
  readonly checkOptions: CheckOptions;
  /** All that decides a judgement, besides the submission and the limits. */
  readonly task: string;
}

/**
 * The solution runs just like a submission, and must get all points.
 * So a fault of the lab or of this machine blames no student.
 */
async function solveHidden(
  { runtime, homework, inputs, checkOptions }: GradeContext,
  solution: FileTree,
  onSolution: (input: string) => void,
): Promise<ReadonlyMap<string, ResultValue>> {
  const checkSolution = createInputChecker(runtime, homework, solution, inputs, checkOptions);
  const { expected, checkInput } = await runSolution(homework, inputs.keys(), (input) => {
    onSolution(input);
    return checkSolution(input);
  });
  const failed = (await judgeTopology(homework, expected, checkInput)).checks.find(
    ({ verdict }) => verdict !== "holds",
  );
  if (failed !== undefined) throw solutionError(homework, failed.input ?? "", failed.sentence);
  return expected;
}

/** Without `expected` it only looks for a saved judgement, and returns null if there is none. */
async function gradeOne(
  { runtime, homework, inputs, folder, submissions, checkOptions, task }: GradeContext,
  submission: Submission,
  expected: ReadonlyMap<string, ResultValue> | null,
): Promise<Judgement | null> {
  let files: FileTree;
  try {
    files = await readSubmission(runtime.fs, homework, submissions, submission);
  } catch (error) {
    return expected === null ? null : toUnreadable(homework, error);
  }
  const key = JSON.stringify([task, submission.student, hashFiles(files)]);
  // Other limits give a new chance only to those who have met a limit.
  const limitedKey = JSON.stringify([key, checkOptions.limits]);
  if (expected === null) return (await folder.load(key)) ?? folder.load(limitedKey);
  const checkInput = createInputChecker(runtime, homework, files, inputs, checkOptions);
  const judgement = await judgeTopology(homework, expected, checkInput).catch((error) => toUnreadable(homework, error));
  const kind = judgement.failure?.kind;
  // The teacher may install what is missing, or close other programs, and try again.
  if (kind !== "files" && kind !== "unfinished")
    await folder.save(kind === "time" || kind === "memory" ? limitedKey : key, judgement);
  return judgement;
}

/**
 * A submission may have a file that cannot be read, or a name that cannot be written.
 * A full disk is not its fault, and is thrown.
 */
function toUnreadable(homework: Homework, error: unknown): Judgement {
  const fail = (sentence: Text) => toUnreadableJudgement(homework, sentence);
  if (isStormLabError(error, "SL-LAB-FILES")) return fail(describeErrorAndCause(error));
  if (!(error instanceof FsError) || toShortageError(error) !== null) throw error;
  const message = escapeControls(error.message);
  return fail({ en: `A file cannot be copied: ${message}`, zh: `无法复制文件：${message}` });
}

async function requireHomework({ fs }: Runtime, { folder, id }: Lab): Promise<Homework> {
  const homework = folder === undefined ? null : await readHomework(fs, folder);
  if (homework !== null) return homework;
  throw definitionError(folder ?? id, {
    en: "only a lab with a lab.yaml can be graded",
    zh: "只有带 lab.yaml 的实验才能评分",
  });
}

async function listRows(runtime: Runtime, options: GradeOptions, homework: Homework): Promise<ListedSubmission[]> {
  const { roster } = options;
  const submissions = await requireSubmissions(runtime, options, homework);
  if (roster === null) return submissions;
  if ((await runtime.fs.stat(roster))?.kind !== "file")
    throw rosterError(roster, { en: "there is no such file", zh: "没有这个文件" });
  return applyRoster(parseRoster(roster, await runtime.fs.readFile(roster)), submissions);
}

async function requireSubmissions(
  { fs }: Runtime,
  { submissions, output, roster }: GradeOptions,
  homework: Homework,
): Promise<Submission[]> {
  const isFolder = (await fs.stat(submissions))?.kind === "directory";
  const found = isFolder ? await listSubmissions(fs, submissions, [output, homework.folder, roster ?? ""]) : [];
  if (found.length > 0) return found;
  throw gradeFolderError({
    what: { en: `there are no submissions in ${submissions}`, zh: `${submissions} 里没有作业` },
    why: isFolder
      ? { en: "the folder is empty", zh: "这个文件夹是空的" }
      : { en: "it is not a folder", zh: "它不是文件夹" },
    hint: {
      en: "name a folder that has one folder, zip or jar for each student; unpack a zip of all submissions first",
      zh: "指定一个文件夹，每名学生在里面有一个文件夹、zip 或 jar；所有作业打成的一个 zip 要先解压",
    },
    exitCode: exitCodes.usage,
  });
}

/** A lab may take both languages. A class that answers in TypeScript then needs neither Java nor Storm's jars. */
async function hasJavaAnswer(
  fs: FileSystem,
  homework: Homework,
  folder: string,
  submissions: readonly Submission[],
): Promise<boolean> {
  if (homework.mainClass === null) return false;
  for (const submission of submissions) {
    // Best effort: the submission's own row says why it cannot be read.
    const files = await readSubmission(fs, homework, folder, submission).catch(() => null);
    if (files !== null && isJava(homework, files)) return true;
  }
  return false;
}

function isJava(homework: Homework, files: FileTree): boolean {
  const [program] = findTopologyArgs(homework, files) ?? [];
  return program !== undefined && program !== homework.topology;
}
