/** Defines what a lab is. An author writes one `lab.ts` and two Markdown files for it; docs/labs.md explains how. */

import type { Text } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { LabCluster } from "./lab-cluster.ts";

export type Lab = ClusterLab | FolderLab;

/** The programming language of a lab's code. */
export type LabLanguage = "typescript" | "java";

/** What the `lab.ts` of a teacher's folder exports as `lab`. storm-lab gives it a number. */
export type LabDefinition = Omit<ClusterLab, "number" | "folder"> | Omit<FolderLab, "number" | "folder">;

/** A lab whose checks need a Storm cluster. */
export interface ClusterLab extends LabParts<CheckContext> {
  /** What must exist before the first step. */
  readonly needs: LabNeeds;
  /** The topologies that the lab submits, by name. A reset kills them. */
  readonly topologies: readonly string[];
}

/** A lab without a Storm cluster. The checks look at the student's folder, and at programs that the student runs. */
export interface FolderLab extends LabParts<FolderCheckContext> {
  readonly needs: null;
}

interface LabParts<Given extends FolderCheckContext> {
  /** The lab's folder in `labs/` has its number and this id: `02-word-count`. */
  readonly id: string;
  readonly number: number;
  /**
   * The absolute path of a lab that was loaded from its folder.
   * The paths below then count from there, not from `labs/`.
   */
  readonly folder?: string;
  /** The time that a student needs for the first time. */
  readonly minutes: number;
  /**
   * The student's files at the beginning, and the finished ones, as folders in `labs/`.
   * Default: those of these names in the lab's own.
   */
  readonly starter?: string;
  readonly solution?: string;
  /**
   * What the solution changes in the starter's files. Without it, the solution has only the files of its own folder.
   */
  readonly edits?: readonly EditAction[];
  /** Further files for the student, in `labs/`. */
  readonly files?: readonly string[];
  /** The ports that the lab's texts and files name. When one is taken, all of them move wherever they are written. */
  readonly ports?: readonly number[];
  /**
   * The names of the student's own machines that the lab uses. STORM_LAB_EXECUTABLE then names the storm-lab executable
   * for them. `lab verify` proves such a lab only when it is named.
   */
  readonly machines?: readonly string[];
  /** Programs that must be on the PATH, such as `python3`. Without them the lab does not begin, and is not proven. */
  readonly programs?: readonly string[];
  /** Why the lab cannot be done on Windows. There it does not begin, and is not proven. */
  readonly posixOnly?: Text;
  /** What the lab downloads from the internet. `lab verify` proves such a lab only when it is named. */
  readonly fetches?: string;
  /** The same lab with programs in Java. `withJava` makes it. */
  readonly java?: Lab;
  /** The language of the student's programs. If it is absent, the student writes none. */
  readonly in?: LabLanguage;
  /** Changes that fit the shared `files` to this lab's starter, or the starter to this system. */
  readonly starterEdits?: readonly EditAction[];
  readonly steps: readonly LabStep<Given>[];
  readonly mistakes: Mistakes;
}

/**
 * For each step with a check, by its id: the half-right answers that students give, or the reason why
 * `lab verify` can try none.
 */
export type Mistakes = Readonly<Record<string, readonly Mistake[] | { readonly none: string }>>;

/**
 * A half-right answer. `lab verify` gives it after the step's `starter` and before its `solution`,
 * and the check must never succeed. The files that `actions` write are restored afterwards.
 * What they change on the cluster stays, unless `undo` takes it back.
 */
export interface Mistake {
  /** What the student does, such as "anchors no word". */
  readonly name: string;
  readonly actions: readonly Action[];
  /** Must match what the check reports in the end, in English. */
  readonly fails: RegExp;
  /** How long the check must go on reporting this. Default: 1000. With 0 it is asked once: it reads only files. */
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
}

/**
 * `read`: nothing to do. `do`: a command or an edit. `predict`: say what will happen. `break`: cause a fault.
 * `observe`: look at the result.
 */
type StepKind = "read" | "do" | "predict" | "break" | "observe";

export interface LabStep<Given extends FolderCheckContext = CheckContext> {
  readonly id: string;
  readonly kind: StepKind;
  /** The possible answers of a predict step. The step's text explains them. */
  readonly choices?: readonly string[];
  /** Called when the step begins. The check gets the result, to compare it with the present. */
  readonly baseline?: (context: Given) => Promise<unknown>;
  /** Steps of the kinds do, break and observe must have one. */
  readonly check?: Check<Given>;
  /** What the student's code must keep in this step, by name, in a few words each. */
  readonly promises?: Readonly<Record<string, Text>>;
  /** The predict step whose answer this step shows. */
  readonly reveals?: string;
  /** How the author proves the check. `storm-lab lab verify` really does it. */
  readonly proof?: Proof;
}

/** Looks at what really exists. It never relies on what the student says. */
export type Check<Given extends FolderCheckContext = CheckContext> = (context: Given) => Promise<Evidence>;

export interface FolderCheckContext {
  /** Files, sockets, processes and time. */
  readonly runtime: Runtime;
  /** The student's working folder. */
  readonly folder: string;
  /** The baselines of this step and of earlier ones, by step. */
  readonly baselines: ReadonlyMap<string, unknown>;
}

export interface CheckContext extends FolderCheckContext {
  readonly cluster: LabCluster;
}

export interface Evidence {
  /** True means that the step is done. */
  readonly met: boolean;
  /** What the step asks for, in English and Chinese. */
  readonly expected: Text;
  /** What the check has found. */
  readonly seen: Text;
  /** A command, a path or an address where the student can see the same. */
  readonly where: string;
  /** True means that the step is not done only because the check cannot tell. */
  readonly isUndecided?: boolean;
  /**
   * True means that the check did not finish: it reached a time limit, or got no answer. That says nothing about the
   * student's work. `met` is false, and the next check tries again.
   */
  readonly isUnfinished?: boolean;
  /** The right answer of the predict step. */
  readonly reality?: string;
  /** The promise that the student's code breaks, by its name in the step's `promises`. */
  readonly broken?: string;
  /** Lines that show how it went wrong. The checker draws them. */
  readonly diagram?: Text;
}

export interface Proof {
  /** Brings the cluster to the state of a student who has not done the step. */
  readonly starter?: readonly Action[];
  /** Must match what the check then reports, in English. The lab's ports have moved in it. */
  readonly fails: RegExp;
  /**
   * True means that the check reads only files, so it is asked once.
   * Default: it is asked until it reports what is intended, for two minutes.
   */
  readonly once?: boolean;
  /** Does the step. */
  readonly solution: readonly Action[];
  /** A more thorough check than the step's own, which the solution must pass, too. It is asked once. */
  readonly thorough?: Check<FolderCheckContext>;
}

/**
 * An action of a student: a storm-lab command that runs to its end, the lab's files written into the
 * folder, or one of these.
 */
export type Action =
  | readonly string[]
  | "starter"
  | "solution"
  | StartAction
  | StopAction
  | WriteAction
  | EditAction
  | ShellAction
  | KillAction
  | ManualAction;

/** Starts a command that keeps running, as in a terminal of its own, until it is stopped or the proof ends. */
export interface StartAction {
  readonly start: readonly string[];
  /** The name by which it is stopped. */
  readonly name: string;
  /**
   * A line that the command prints when it is ready for the next act.
   * Without `ready`, the proof does not wait, and the command may fail.
   */
  readonly ready?: RegExp;
}

/** Presses Ctrl-C in that terminal. */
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

/**
 * Runs a shell command in the student's folder to its end, when storm-lab has no command for it.
 * On Windows, cmd runs it.
 */
export interface ShellAction {
  readonly shell: string;
}

/** Kills a process on a node with the shell's own command, such as `kill -9`. */
export interface KillAction {
  /** Finds the process. Null means that there is no such process, and the proof fails. */
  readonly kill: (cluster: LabCluster) => Promise<{ readonly node: string; readonly pid: number } | null>;
}

/** Asks a person to do what no command can, such as pressing a switch. The check waits for it. */
export interface ManualAction {
  readonly hands: Text;
}

/** Returns the name of the lab's folder in `labs/`, such as `02-word-count`. */
export function getLabFolderName({ number, id }: Pick<Lab, "number" | "id">): string {
  return `${String(number).padStart(2, "0")}-${id}`;
}
