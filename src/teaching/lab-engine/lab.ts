/** Defines what a lab is. An author writes one `lab.ts` and two Markdown files for it; see docs/writing-labs.md. */

import type { Text } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { Service } from "../../services/index.ts";
import type { DescribedProblem } from "../../storm/health/report.ts";
import type { ReportedComponent } from "../../storm/topology/index.ts";
import type { ExpectedFailure, Observation } from "./expected-failure.ts";
import type { LabCluster } from "./lab-cluster.ts";

/** A lab in the catalog. Users may type its `number`; code and saved progress use its `id`. */
export type Lab = LabDefinition & LabPlace & { readonly java?: Lab };

interface LabPlace {
  readonly number: number;
  /** The absolute path of the lab's own folder. */
  readonly folder: string;
}

/** The programming language of a lab's code. */
export type LabLanguage = "typescript" | "java";

export const labLanguageNames = { java: "Java", typescript: "TypeScript" } as const;

/**
 * What a `lab.ts` exports as `lab`. Every path in it is relative to the lab's folder, and must exist inside that
 * folder. storm-lab assigns the number.
 */
export type LabDefinition = ClusterLab | FolderLab;

/** A lab whose checks need a Storm cluster. */
export interface ClusterLab extends LabParts<CheckContext> {
  /** The prerequisites for the first step. */
  readonly needs: LabNeeds;
  /** The topologies that the lab submits, by name. A reset kills them. */
  readonly topologies: readonly string[];
}

/** A lab without a Storm cluster. The checks look at the student's folder, and at programs that the student runs. */
export interface FolderLab extends LabParts<FolderCheckContext> {
  readonly needs: null;
}

interface LabParts<Given extends FolderCheckContext> {
  /** The lab's name, such as `word-count`. A built-in lab has the folder of this name in `labs/`. */
  readonly id: string;
  /** The expected duration of a student's first attempt. */
  readonly minutes: number;
  /** What to read after the lab: a chapter of the book, such as `03-acking`, and a source file of storm-lab. */
  readonly reading?: { readonly chapter: string; readonly source: string };
  /** The folder with the files that the student starts from. Default: `starter`, if it exists. */
  readonly starter?: string;
  /** The folder with the finished files. Default: `solution`, if it exists. */
  readonly solution?: string;
  /** Edits that turn the starter into the solution. If omitted, the solution consists only of its own folder. */
  readonly edits?: readonly EditAction[];
  /** Additional files or folders for the student, who gets each under the last part of its path. */
  readonly files?: readonly string[];
  /**
   * The ports in the lab's texts and files. If one is in use or reserved by another student, all of them are shifted by
   * the same offset. On Linux, the checks of a lab with ports fail if they connect to another account's server.
   */
  readonly ports?: readonly number[];
  /**
   * The names of the student's own machines that the lab uses. STORM_LAB_EXECUTABLE specifies the executable to install
   * on them. `lab verify` skips such a lab unless it is named explicitly.
   */
  readonly machines?: readonly string[];
  /** Programs that must be on the PATH, such as `python3`. Without them the lab cannot be started or verified. */
  readonly programs?: readonly string[];
  /** The reason why the lab cannot be started or verified on Windows. */
  readonly posixOnly?: Text;
  /** Describes the lab's internet downloads. `lab verify` skips such a lab unless it is named explicitly. */
  readonly fetches?: string;
  /** The Java variant of the lab, created by `withJava`. */
  readonly java?: LabDefinition;
  /** The language of the student's programs. If it is absent, the student writes none. */
  readonly in?: LabLanguage;
  /** Edits that adapt the shared `files` to this lab's starter, or the starter to this system. */
  readonly starterEdits?: readonly EditAction[];
  readonly steps: readonly LabStep<Given>[];
  readonly mistakes: Mistakes;
  /** The programs that the key `u` submits. Omit the steps that teach `submit` itself. Default: none. */
  readonly submissions?: readonly Submission[];
}

/** A program that the student edits and submits. In its steps, each save is compiled. */
export interface Submission {
  /** The ids of these steps. */
  readonly steps: readonly string[];
  /** The name of the topology that the program submits. */
  readonly topology: string;
  /** The arguments of `storm-lab submit`, beginning with the program. */
  readonly args: readonly string[];
  /** True adds a number as the last argument, a new one each time. Default: false. */
  readonly needsRunNumber?: boolean;
}

/** Typical wrong answers for each step with a check, by step id, or the reason why the step has none. */
export type Mistakes = Readonly<Record<string, readonly Mistake[] | { readonly none: string }>>;

/**
 * A partly correct answer that the check must reject. `lab verify` applies it between the step's `starter` and
 * `solution`. Files that `actions` write are restored afterwards; cluster changes remain unless `undo` reverts them.
 */
export interface Mistake {
  /** What the student does, such as "does not anchor the words". */
  readonly name: string;
  readonly actions: readonly Action[];
  /** How the check must fail once its result has settled. */
  readonly fails: ExpectedFailure;
  /** The check that must refuse the mistake. Default: the step's own. */
  readonly check?: Check<FolderCheckContext>;
  /** How long the check must keep failing this way. Default: 1000. Use 0 to run a file-only check just once. */
  readonly holdMs?: number;
  /** Runs after the files are restored. */
  readonly undo?: readonly Action[];
  /** True means that the step begins again after `undo`, with a new baseline, as after `lab reset step`. */
  readonly resetsStep?: boolean;
}

export interface LabNeeds {
  /** False means that the student starts the cluster as part of the lab. */
  readonly cluster: boolean;
  readonly supervisors: number;
  readonly freeSlots: number;
  /** The services that the student adds during the lab, for the estimate of its memory. Default: none. */
  readonly services?: readonly Service[];
}

/**
 * `read`: nothing to do. `do`: a command or an edit. `predict`: say what will happen. `break`: cause a fault.
 * `observe`: look at the result. `exercise`: apply the idea to a new case, without a solution in the text or hints. A
 * student may skip an exercise, and a class counts exercises separately.
 */
type StepKind = "read" | "do" | "predict" | "break" | "observe" | "exercise";

/** One step of a lab. Its text is the section with the same id in the lab's `en.md` and `zh.md`. */
export interface LabStep<Given extends FolderCheckContext = CheckContext> {
  readonly id: string;
  readonly kind: StepKind;
  /** The possible answers of a predict step. The step's text explains them. */
  readonly choices?: readonly string[];
  /** Records the state at the start of the step, for the check to compare with the current state. */
  readonly baseline?: (context: Given) => Promise<unknown>;
  /** The step's check. Required for the kinds `do`, `break`, `observe` and `exercise`. */
  readonly check?: Check<Given>;
  /** False if the check only runs the student's program locally, and so needs no cluster. Default: true. */
  readonly needsCluster?: boolean;
  /** Short descriptions of the invariants for the student's code in this step, by name. */
  readonly invariants?: Readonly<Record<string, Text>>;
  /**
   * The faults that the student has been asked to cause, which the check does not report as problems. Each is a role,
   * such as `nimbus`, or the code of a problem, such as `SL-DOCTOR-WORKER-SILENT`. Default: none.
   */
  readonly faults?: readonly string[];
  /** The predict step whose answer this step shows. */
  readonly reveals?: string;
  /** The test of the check itself, which `storm-lab lab verify` runs. */
  readonly test?: StepTest;
}

/** The `faults` of a step in which workers are killed. */
export const workerFaults: readonly string[] = [
  "SL-DOCTOR-WORKER-SILENT",
  "SL-DOCTOR-WORKER-DIED",
  "SL-DOCTOR-TUPLES-FAILED",
  "SL-DOCTOR-BATCHES-FAILED",
  "SL-DOCTOR-DRPC-FUNCTION",
];

/** Checks a step by inspecting the actual files or cluster, never by trusting the student. */
export type Check<Given extends FolderCheckContext = CheckContext> = (context: Given) => Promise<StepResult>;

/** What every check can use. */
export interface FolderCheckContext {
  /** Files, sockets, processes and time. */
  readonly runtime: Runtime;
  /** The student's working folder. */
  readonly folder: string;
  /** The lab's own folder. Use it instead of `import.meta`, because built-in labs are bundled. */
  readonly labFolder: string;
  /** The baselines of this step and of earlier ones, by step. */
  readonly baselines: ReadonlyMap<string, unknown>;
  /** A slow check calls this with what it is doing. The student sees it beside a clock. */
  readonly onPhase?: (phase: Text) => void;
}

/** What a check of a `ClusterLab` can use. */
export interface CheckContext extends FolderCheckContext {
  readonly cluster: LabCluster;
}

/** The result of a check: whether the step is done, and what the student is told about it. */
export interface StepResult {
  /** True means that the step is done. */
  readonly met: boolean;
  /** The expected result, in English and Chinese. */
  readonly expected: Text;
  /** The observed result, with the `reason` why the step is not done. */
  readonly seen: Observation;
  /** A command, path or URL with which the student can reproduce the observation. */
  readonly where: string;
  /** The runs that the check has made itself, for the lab report. Default: the lab's topologies on the cluster. */
  readonly runs?: readonly RecordedRun[];
  /** The files that were checked, by path. The student may have saved others while the check ran. */
  readonly program?: ReadonlyMap<string, Uint8Array>;
  /** True if `met` is false only because the check was inconclusive. */
  readonly isUndecided?: boolean;
  /** True if the check timed out or got no response, which is no verdict. `met` is false, and the check is retried. */
  readonly isUnfinished?: boolean;
  /**
   * True if the counts that the check has read may still change. Unless the cluster shows a failure, the student is
   * then told to wait, and gets no verdict. Default: false.
   */
  readonly isProvisional?: boolean;
  /** What the student only has to wait for. It is shown beside a clock. */
  readonly waitsFor?: Text;
  /** True if the running topology was submitted before the student's last change. storm-lab sets it. */
  readonly isCodeOutdated?: boolean;
  /** The first error in code that has not been submitted. storm-lab sets it. */
  readonly compileError?: Text;
  /** The right answer of the predict step. */
  readonly actual?: string;
  /** The violated invariant, as a key of the step's `invariants`. */
  readonly violated?: string;
  /** The checker's diagram of the failing run. */
  readonly diagram?: Text;
  /** The cluster's problems, most severe first. storm-lab adds them if the step is not done. */
  readonly problems?: readonly DescribedProblem[];
  /** A weakness of the lab itself. Only `lab verify` shows it. */
  readonly warning?: Text;
}

/** Tests a step's check, which must fail before the step is done and pass afterwards. */
export interface StepTest {
  /** Brings the cluster to the state of a student who has not done the step. */
  readonly starter?: readonly Action[];
  /** How the check must fail after `starter`. Ports in its message include the lab's offset. */
  readonly fails: ExpectedFailure;
  /** Runs a file-only check just once. By default it is polled for up to two minutes until the expected result. */
  readonly once?: boolean;
  /** How long a slow check is polled, for the solution and for each mistake. Default: 120,000. */
  readonly timeoutMs?: number;
  /** The actions that solve the step. */
  readonly solution: readonly Action[];
  /** A more thorough check than the step's own, which the solution must pass, too. It runs once. */
  readonly thorough?: Check<FolderCheckContext>;
}

/**
 * A student's action: running a storm-lab command to completion, installing the lab's files, or one of the types below.
 */
export type Action =
  | readonly string[]
  | "starter"
  | "solution"
  | StartAction
  | StopAction
  | WriteAction
  | EditAction
  | InstallAction
  | ShellAction
  | KillAction
  | DeriveAction
  | ManualAction;

/** Starts a background command, which runs until a `StopAction` or the end of the verification. */
export interface StartAction {
  readonly start: readonly string[];
  /** The name that a `StopAction` refers to. */
  readonly name: string;
  /** The output line to wait for before the next action. If omitted, there is no wait, and the command may fail. */
  readonly ready?: RegExp;
}

/** Sends Ctrl-C to the command of a `StartAction`. */
export interface StopAction {
  readonly stop: string;
}

/** Writes this text into a file in the student's folder. */
export interface WriteAction {
  readonly write: string;
  readonly text: string;
}

/** Changes lines of a file in the student's folder, as the lab's text tells the student to. */
export interface EditAction {
  readonly edit: string;
  /** The old text, which must occur exactly once in the file. */
  readonly from: string;
  readonly to: string;
}

/** Copies the files of a folder into the student's folder. Unlike `solution/`, only its own step reveals them. */
export interface InstallAction {
  /** The folder, relative to the lab's own, such as `java/exercise`. */
  readonly install: string;
}

/** Runs a shell command (cmd on Windows) to completion in the student's folder. */
export interface ShellAction {
  readonly shell: string;
}

/** Kills a process on a node with the shell's own command, such as `kill -9`. */
export interface KillAction {
  /** Finds the process. Null means that there is no such process, and verification fails. */
  readonly kill: (cluster: LabCluster) => Promise<{ readonly node: string; readonly pid: number } | null>;
}

/** Runs actions that differ for each student, such as writing a process id. After a mistake, their files stay. */
export interface DeriveAction {
  /** Gets the same context as the step's check. */
  readonly derive: (context: CheckContext) => Promise<readonly Action[]>;
  /** What `lab solution` shows in their place. */
  readonly method: Text;
}

/** Asks for a manual action, such as pressing a switch. The check waits for it. */
export interface ManualAction {
  readonly manual: Text;
}

/** A run of the student's program, as the lab report shows it. */
export interface RecordedRun {
  /** The topology's name, the input file or the command. */
  readonly name: string;
  /** The topology's graph. Empty if it is not known. */
  readonly components: readonly ReportedComponent[];
  /** What the run has published or printed, as lines of text. */
  readonly output: Text;
}

/** Gives a lab and its Java variant their number and their folder. */
export function placeLab({ java, ...lab }: LabDefinition, place: LabPlace): Lab {
  return { ...lab, ...place, ...(java && { java: placeLab(java, place) }) };
}

/** Returns the lab itself, and its Java variant if it has one. */
export function listVariants(lab: Lab): Lab[] {
  return lab.java === undefined ? [lab] : [lab, lab.java];
}

/**
 * Draws the values of a generated input, as in a lab's `hidden/NAME.ts`. The same seed always gives the same values.
 */
export interface InputRandom {
  /** Returns a whole number from `min` to `max`, both included. A narrow range gives equal values. */
  drawInteger(min: number, max: number): number;
  /** Returns a copy in random order. */
  shuffle<T>(items: readonly T[]): T[];
  /** Returns an id that is new, but similar to those before it: `p1`, `p01`, `P1`, `p1Aa`, `p1BB`, `p2` and so on. */
  createId(prefix: string): string;
  /**
   * Returns a line for each kind of damage: a field is missing, empty or extra, or a whole number is not just digits.
   * Each is made from a new valid line. `separator` is a comma by default.
   */
  damage(createLine: () => string, separator?: string): string[];
  /** Returns the lines, followed by the first `count` of them again, in random order. */
  repeatLate(lines: readonly string[], count: number): string[];
}
