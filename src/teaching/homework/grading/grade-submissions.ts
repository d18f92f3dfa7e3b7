/** Grades all submissions in a folder. A broken submission affects only its own row. */

import { escapeControls, exitCodes, isStormLabError, must, settleAll } from "../../../platform/base/index.ts";
import { join } from "../../../platform/base/paths.ts";
import type { Language, Text } from "../../../platform/i18n/index.ts";
import { type FileSystem, FsError, type Runtime, toShortageError } from "../../../runtime/index.ts";
import { definitionError, type Lab, readLabTexts } from "../../lab-engine/index.ts";
import { describeErrorAndCause } from "../check-output.ts";
import { type FileTree, hashFiles, readFolder } from "../file-tree.ts";
import { type Homework, readHomework, readInputs, readSolution } from "../homework-file.ts";
import { type Judgement, judgeTopology, toUndecidedJudgement } from "../judge.ts";
import type { Limits } from "../limited-run.ts";
import {
  type CheckOptions,
  createInputChecker,
  type Launcher,
  omitFaults,
  runSolution,
  type SolutionRun,
  solutionError,
} from "../run-check.ts";
import { findSolutionWarning } from "../solution-warning.ts";
import { findTopologyArgs } from "../topology-args.ts";
import { rankAttempts } from "./attempts.ts";
import { gradeFolderError } from "./errors.ts";
import { type Attempt, estimateRemainingMs, type Grade, getName, type ReceivedVersion } from "./grade.ts";
import { GradeFolder } from "./grade-folder.ts";
import { type HandIn, listCandidates, type Row, selectVersions } from "./hand-ins.ts";
import { groupIdentical, hashChanges } from "./identical-changes.ts";
import { applyRoster, type RosterEntry } from "./roster.ts";
import { createPlainLauncher, describeIsolation, openSandbox } from "./sandbox.ts";
import type { Submission } from "./submission-names.ts";
import { listSubmissions, readSubmission } from "./submissions.ts";

export interface GradeOptions {
  readonly lab: Lab;
  /** The absolute path of the folder with the submissions. */
  readonly submissions: string;
  /** The absolute path of the roster's file, which is not a submission. Null means that there is none. */
  readonly roster: string | null;
  /** The students of the roster or the class. Each gets a row. */
  readonly students?: readonly RosterEntry[];
  /** The work that a class has received, with paths relative to `submissions`. Default: all entries of that folder. */
  readonly handIns?: readonly HandIn[];
  /** The absolute path of the folder for the grades. */
  readonly output: string;
  /** storm-lab's home and version. A new version invalidates the saved judgements. */
  readonly labHome: string;
  readonly version: string;
  /** The limits for checking one input. The defaults depend on the submission's language. */
  readonly limits: Partial<Limits>;
  /** How many submissions run at the same time. */
  readonly jobs: number;
  readonly sandbox: boolean;
  readonly language: Language;
  /** Ends the grading. The tables are still written. */
  readonly signal: AbortSignal;
}

export interface GradeCallbacks {
  /** Called when grading starts. `known` is the number of submissions that an earlier run has already graded. */
  onStart(counts: { readonly all: number; readonly known: number; readonly inputs: number }): void;
  /** Downloads Apache Storm in advance, because the sandbox has no network. Called if the lab accepts Java. */
  installStorm(): Promise<void>;
  onSolution(input: string): void;
  /** Reports a weakness of the lab that may give a correct program a wrong mark. */
  onWarning(warning: Text): void;
  onGrade(homework: Homework, grade: Grade, progress: GradeProgress): void;
}

export interface GradeProgress {
  readonly done: number;
  readonly all: number;
  /** An estimate, based on the submissions that this run has graded so far. */
  readonly remainingMs: number;
}

export interface GradeResult {
  readonly homework: Homework;
  readonly grades: readonly Grade[];
  /** The path to which a grades.csv with the teacher's edits was moved, or null. */
  readonly keptTable: string | null;
}

/**
 * Grades the submissions, and writes the tables and pages. Throws SL-LAB-DEFINITION, SL-GRADE-FOLDER,
 * SL-GRADE-SANDBOX and SL-GRADE-SOLUTION.
 */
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
  const { hasJava, changes } = await surveySubmissions(fs, homework, options.submissions, submissions);
  const takesJava = hasJava || isJava(homework, solution);
  if (takesJava) await callbacks.installStorm();
  const sandbox = { labHome, takesJava, secretFolders: [homework.folder, options.submissions, output] };
  const plain = createPlainLauncher(runtime, sandbox);
  const { trusted, untrusted } = options.sandbox
    ? await openSandbox(runtime, sandbox, signal)
    : { trusted: plain, untrusted: plain };
  const folder = await GradeFolder.open(fs, output, lab.id);
  // Points and texts are not part of the cache key, so changing them needs no new runs.
  const { topology, mainClass, result, key, seeds, checks } = homework;
  const definition = [topology, mainClass, result, key, seeds, checks.map(({ name }) => name)];
  const task = [options.version, definition, hashFiles(inputs), hashFiles(solution)];
  const checkOptions = { launcher: untrusted, limits, language, signal };
  const context = {
    runtime,
    homework,
    inputs,
    spareInputs: await readSpareInputs(fs, homework, inputs),
    folder,
    submissions: options.submissions,
    checkOptions,
    task: JSON.stringify(task),
  };
  const graded = new Map<Row, Grade>();
  for (const submission of submissions) {
    const known = await gradeRow(context, submission, null);
    if (known !== null) graded.set(submission, known);
  }
  callbacks.onStart({ all: submissions.length, known: graded.size, inputs: inputs.size });
  const waiting = submissions.filter((submission) => !graded.has(submission));
  const gradeAll = (queue: readonly Row[], solved: SolutionRun, jobs: number) =>
    gradeQueue(context, { queue, solved, jobs }, (submission, grade, remainingMs) => {
      graded.set(submission, grade);
      callbacks.onGrade(homework, grade, { done: graded.size, all: submissions.length, remainingMs });
    });
  try {
    if (waiting.length > 0) {
      const solved = await solveHidden(context, solution, trusted, callbacks);
      if (hasJava && !isJava(homework, solution)) await fillJavaCache(context, trusted);
      await gradeAll(waiting, solved, options.jobs);
      // Parallel jobs compete for the processor, so unfinished submissions get a second try, one at a time.
      const unfinished = waiting.filter((each) => graded.get(each)?.judgement?.failure?.kind === "unfinished");
      await gradeAll(unfinished, solved, 1);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
  const getChanges = (row: Row) => changes.get(graded.get(row)?.attempts?.[0]?.version ?? row) ?? null;
  const identical = groupIdentical(new Map(submissions.map((row) => [row, getChanges(row)])));
  const grades = rows.map((row) => ({
    ...(graded.get(row) ?? { ...row, judgement: null }),
    sameAs: (identical.find((group) => group.includes(row)) ?? []).filter((each) => each !== row).map(getName),
    isMissing: row.parts.length === 0,
  }));
  const { title } = (await readLabTexts(runtime, lab))[language];
  const keptTable = await folder.write({ homework, title, language }, grades, describeIsolation(options.sandbox));
  return { homework, grades, keptTable };
}

interface GradeContext {
  readonly runtime: Runtime;
  readonly homework: Homework;
  readonly inputs: FileTree;
  /** The visible inputs that differ from all hidden ones. */
  readonly spareInputs: FileTree;
  readonly folder: GradeFolder;
  readonly submissions: string;
  readonly checkOptions: CheckOptions;
  /** The part of the cache key that describes the lab. */
  readonly task: string;
}

/**
 * Runs the solution like a submission, and requires full marks. That way, no student is blamed for a problem with the
 * lab or this machine.
 */
async function solveHidden(
  { runtime, homework, inputs, checkOptions }: GradeContext,
  solution: FileTree,
  launcher: Launcher,
  { onSolution, onWarning }: GradeCallbacks,
): Promise<SolutionRun> {
  const solved = await runSolution(homework, [...inputs.keys()], (task) => (input) => {
    onSolution(input);
    return createInputChecker(runtime, task, solution, inputs, { ...checkOptions, launcher })(input);
  });
  const warning = findSolutionWarning(homework, solved);
  if (warning !== null) onWarning(warning);
  const getReport = async (input: string) => must(solved.reports.get(input), "the solution's report");
  const { checks } = await judgeTopology(solved, getReport);
  const failed = checks.find(({ verdict }) => verdict !== "holds");
  if (failed !== undefined) throw solutionError(homework, failed.input ?? "", failed.sentence);
  return solved;
}

/**
 * Runs the lab's Java starter once, to build the class data archives that speed up the JVM's start. Running a
 * TypeScript solution does not build them.
 */
async function fillJavaCache(
  { runtime, homework, inputs, checkOptions }: GradeContext,
  launcher: Launcher,
): Promise<void> {
  const starter = await readFolder(runtime.fs, join(homework.folder, "java/starter"));
  const [input = ""] = inputs.keys();
  await createInputChecker(runtime, omitFaults(homework), starter, inputs, { ...checkOptions, launcher })(input);
}

async function readSpareInputs(fs: FileSystem, homework: Homework, hidden: FileTree): Promise<FileTree> {
  const visible = [...(await readInputs(fs, homework, "inputs"))];
  const spare = visible.filter(([, bytes]) => [...hidden.values()].every((each) => Buffer.compare(each, bytes) !== 0));
  // Prefix the names, because a hidden input may have the same file name.
  return new Map(spare.map(([name, bytes]) => [`inputs/${name}`, bytes]));
}

/** Grades the submissions of `queue`, `jobs` at a time. */
async function gradeQueue(
  context: GradeContext,
  { queue, solved, jobs }: { queue: readonly Row[]; solved: SolutionRun; jobs: number },
  onJudged: (row: Row, grade: Grade, remainingMs: number) => void,
): Promise<void> {
  const { clock } = context.runtime;
  const waiting = [...queue];
  const durationsMs: number[] = [];
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const startMs = clock.monotonicMs();
      const grade = must(await gradeRow(context, next, solved), "a grade");
      durationsMs.push(clock.monotonicMs() - startMs);
      onJudged(next, grade, estimateRemainingMs(durationsMs, queue.length, jobs));
    }
  };
  await settleAll(Array.from({ length: jobs }, work));
}

/** Grades a row's versions until one has full marks. Returns null if `gradeOne` does. */
async function gradeRow(context: GradeContext, row: Row, solved: SolutionRun | null): Promise<Grade | null> {
  const tried: Attempt[] = [];
  for (const { version, ...submission } of listCandidates(row)) {
    const attempt = await gradeOne(context, submission, solved);
    if (attempt === null) return null;
    tried.push({ ...attempt, ...(version && { version, digest: version.digest }) });
    if (attempt.judgement.checks.every(({ share }) => share === 1)) break;
  }
  const attempts = rankAttempts(context.homework, tried);
  return { ...row, attempts, judgement: must(attempts[0], "a graded version").judgement };
}

/** Grades one version. If `solved` is null, it runs nothing, and returns the saved judgement or null. */
async function gradeOne(
  { runtime, homework, inputs, spareInputs, folder, submissions, checkOptions, task }: GradeContext,
  submission: Submission,
  solved: SolutionRun | null,
): Promise<Attempt | null> {
  let files: FileTree;
  try {
    files = await readSubmission(runtime.fs, homework, submissions, submission);
  } catch (error) {
    return solved === null ? null : { judgement: toUnreadable(homework, error), digest: null };
  }
  const digest = hashFiles(files);
  const key = JSON.stringify([task, submission.student, digest]);
  // Changing the limits regrades only the submissions that exceeded one.
  const limitedKey = JSON.stringify([key, checkOptions.limits]);
  const saved = (await folder.load(key)) ?? (await folder.load(limitedKey));
  if (saved !== null) return { judgement: saved, digest };
  if (solved === null) return null;
  const checkInput = createInputChecker(runtime, solved.homework, files, inputs, checkOptions);
  const allInputs = new Map([...inputs, ...spareInputs]);
  const probe = {
    spareInput: [...spareInputs.keys()][0] ?? null,
    checkInput: createInputChecker(runtime, omitFaults(solved.homework), files, allInputs, checkOptions),
  };
  const judgement = await judgeTopology(solved, checkInput, probe).catch((error) => toUnreadable(homework, error));
  const kind = judgement.failure?.kind;
  // These failures are not saved, since the teacher can fix their cause and try again.
  if (kind !== "files" && kind !== "unfinished")
    await folder.save(kind === "time" || kind === "memory" ? limitedKey : key, judgement);
  return { judgement, digest };
}

/** Turns an unreadable file or an invalid file name into a judgement. Rethrows other errors, such as a full disk. */
function toUnreadable(homework: Homework, error: unknown): Judgement {
  const fail = (sentence: Text) => toUndecidedJudgement(homework, { kind: "files", sentence, output: [] });
  if (isStormLabError(error, "SL-LAB-FILES")) return fail(describeErrorAndCause(error));
  if (!(error instanceof FsError) || toShortageError(error) !== null) throw error;
  const message = escapeControls(error.message);
  return fail({ en: `Could not copy a file: ${message}`, zh: `无法复制文件：${message}` });
}

async function requireHomework({ fs }: Runtime, { folder, id }: Lab): Promise<Homework> {
  const homework = folder === undefined ? null : await readHomework(fs, folder);
  if (homework !== null) return homework;
  throw definitionError(folder ?? id, {
    en: "only a lab with a lab.yaml can be graded",
    zh: "只有带 lab.yaml 的实验才能评分",
  });
}

async function listRows(runtime: Runtime, options: GradeOptions, homework: Homework): Promise<Row[]> {
  const { students, handIns } = options;
  if (handIns !== undefined) {
    const starter = await readStarters(runtime.fs, homework);
    return Promise.all(handIns.map((each) => selectVersions(runtime.fs, options.submissions, starter, each)));
  }
  const submissions = await requireSubmissions(runtime, options, homework);
  return students === undefined ? submissions : applyRoster(students, submissions);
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
    what: { en: `no submissions found in ${submissions}`, zh: `${submissions} 中未找到作业` },
    why: isFolder
      ? { en: "the folder is empty", zh: "该文件夹为空" }
      : { en: "the path is not a folder", zh: "该路径不是文件夹" },
    hint: {
      en: "specify a folder that contains one folder, zip or jar per student; if all submissions are in a single zip, unpack it first",
      zh: "请指定一个文件夹，其中每名学生对应一个文件夹、zip 或 jar；如果所有作业打包在一个 zip 中，请先解压",
    },
    exitCode: exitCodes.usage,
  });
}

/**
 * Returns the fingerprint of the changes in each submission or version, and whether any of them is in Java.
 * A class that answers only in TypeScript needs neither Java nor Storm's jars.
 */
async function surveySubmissions(fs: FileSystem, homework: Homework, folder: string, rows: readonly Row[]) {
  const starter = await readStarters(fs, homework);
  const changes = new Map<Submission | ReceivedVersion, string | null>();
  let hasJava = false;
  for (const submission of rows.flatMap(listCandidates)) {
    // Best effort: the submission's own row says why it cannot be read.
    const files = await readSubmission(fs, homework, folder, submission).catch(() => null);
    if (files === null) continue;
    hasJava ||= isJava(homework, files);
    changes.set(submission.version ?? submission, hashChanges(submission.given ?? starter, files));
  }
  return { hasJava, changes };
}

/** Returns the starter files of all languages. */
function readStarters(fs: FileSystem, homework: Homework): Promise<FileTree> {
  return readFolder(fs, homework.folder, (path) => /^(java$|(java\/)?starter(\/|$))/.test(path));
}

function isJava(homework: Homework, files: FileTree): boolean {
  const [program] = findTopologyArgs(homework, files) ?? [];
  return program !== undefined && program !== homework.topology;
}
