/** Computes a student's progress from events, which are only ever added. This code is pure. */
import type { LabLanguage } from "./lab.ts";

export type LabEvent = { readonly v: 1; readonly atMs: number; readonly lab: string } & (
  | {
      readonly event: "started";
      readonly folder: string;
      readonly cluster: string | null;
      /** A hash of the lab's texts and code. */
      readonly content: string;
      /** How far the lab's ports have moved. */
      readonly move?: number;
      readonly in?: LabLanguage;
      /** True means that the student has chosen this language. Later labs then begin in it. */
      readonly isChosen?: boolean;
    }
  | { readonly event: "step-begun"; readonly step: string; readonly baseline?: unknown }
  /** The cluster could not be asked when the step began. */
  | { readonly event: "baseline-taken"; readonly step: string; readonly baseline: unknown }
  | {
      readonly event: "checked";
      readonly step: string;
      readonly met: boolean;
      readonly seen: string;
      /** The same in Chinese. Default: `seen`. */
      readonly seenZh?: string;
      readonly reality?: string;
      readonly broken?: string;
    }
  | { readonly event: "step-done"; readonly step: string }
  | { readonly event: "predicted"; readonly step: string; readonly answer: string }
  | { readonly event: "hinted"; readonly step: string; readonly hint: number }
  | { readonly event: "solution-shown"; readonly step: string }
  /** The teacher lets the student go on from this step, finished or not. */
  | { readonly event: "unlocked"; readonly step: string }
  | { readonly event: "step-reset"; readonly step: string }
  | { readonly event: "lab-reset" }
  | { readonly event: "finished" }
);

export interface Progress {
  /** The lab that was started last. */
  readonly current: string | null;
  /** The language that the student has chosen last. Null means that they have not chosen one. */
  readonly language: LabLanguage | null;
  readonly labs: ReadonlyMap<string, LabProgress>;
  /** Steps that the teacher has opened, as `LAB/STEP`, even of labs that are not begun. */
  readonly unlocked: ReadonlySet<string>;
}

export interface LabProgress {
  readonly folder: string;
  readonly cluster: string | null;
  readonly content: string;
  readonly move: number;
  readonly isJava: boolean;
  readonly startedMs: number;
  readonly finishedMs: number | null;
  /** The student's present step. */
  readonly step: string | null;
  readonly steps: ReadonlyMap<string, StepProgress>;
}

export interface StepProgress {
  readonly begunMs: number;
  /** Undefined means that none was taken: the step has none, or the cluster could not be asked. */
  readonly baseline: unknown;
  /** When the step's check first succeeded, or the step was read or answered. */
  readonly doneMs: number | null;
  readonly hints: number;
  readonly prediction: string | null;
  readonly reality: string | null;
  /** How often the check has seen something new. */
  readonly checks: number;
  readonly seen: string | null;
  readonly seenZh: string | null;
  /** The promise that the student's code broke at the last check. */
  readonly broken: string | null;
  readonly solutionShown: boolean;
}

export const noProgress: Progress = { current: null, language: null, labs: new Map(), unlocked: new Set() };

export function applyEvent(progress: Progress, event: LabEvent): Progress {
  const { lab } = event;
  const before = progress.labs.get(lab);
  if (event.event === "started") {
    const { folder, cluster, content, move = 0, atMs } = event;
    const fresh = { startedMs: atMs, finishedMs: null, step: null, steps: new Map() };
    const begun = { folder, cluster, content, move, isJava: event.in === "java" };
    const language = (event.isChosen === true ? event.in : undefined) ?? progress.language;
    return withLab({ ...progress, current: lab, language }, lab, { ...(before ?? fresh), ...begun });
  }
  if (event.event === "unlocked")
    return { ...progress, unlocked: new Set([...progress.unlocked, `${lab}/${event.step}`]) };
  return before === undefined ? progress : withLab(progress, lab, applyLabEvent(before, event));
}

function applyLabEvent(lab: LabProgress, event: LabEvent): LabProgress {
  switch (event.event) {
    case "started":
      return lab;
    case "finished":
      return { ...lab, finishedMs: lab.finishedMs ?? event.atMs };
    case "lab-reset":
      return { ...lab, startedMs: event.atMs, finishedMs: null, step: null, steps: new Map() };
    case "step-begun": {
      const { step, atMs, baseline } = event;
      return withStep({ ...lab, step }, step, { ...(lab.steps.get(step) ?? createStep(atMs)), baseline });
    }
    case "step-reset":
      return withStep(lab, event.step, { ...createStep(event.atMs), hints: lab.steps.get(event.step)?.hints ?? 0 });
    default: {
      const step = lab.steps.get(event.step);
      return step === undefined ? lab : withStep(lab, event.step, stepAfter(step, event));
    }
  }
}

function stepAfter(step: StepProgress, event: LabEvent): StepProgress {
  switch (event.event) {
    case "checked": {
      const { met, seen, seenZh = seen, reality = step.reality, broken = null, atMs } = event;
      return {
        ...step,
        seen,
        seenZh,
        reality,
        broken,
        checks: step.checks + 1,
        doneMs: step.doneMs ?? (met ? atMs : null),
      };
    }
    case "baseline-taken":
      return step.baseline === undefined ? { ...step, baseline: event.baseline } : step;
    case "step-done":
      return { ...step, doneMs: step.doneMs ?? event.atMs };
    case "predicted":
      return { ...step, prediction: event.answer, doneMs: step.doneMs ?? event.atMs };
    case "hinted":
      return { ...step, hints: Math.max(step.hints, event.hint) };
    case "solution-shown":
      return { ...step, solutionShown: true };
    default:
      return step;
  }
}

function createStep(begunMs: number): StepProgress {
  const nothing = {
    baseline: undefined,
    doneMs: null,
    prediction: null,
    reality: null,
    seen: null,
    seenZh: null,
    broken: null,
  };
  return { begunMs, ...nothing, hints: 0, checks: 0, solutionShown: false };
}

function withLab(progress: Progress, id: string, lab: LabProgress): Progress {
  return { ...progress, labs: new Map([...progress.labs, [id, lab]]) };
}

function withStep(lab: LabProgress, id: string, step: StepProgress): LabProgress {
  return { ...lab, steps: new Map([...lab.steps, [id, step]]) };
}

/**
 * Returns the id of the lab that a command in `directory` means: the unfinished lab whose folder holds it, and
 * otherwise the lab that was started last. A lab that was started from within another lab's folder counts there, too.
 * Null means that none was started.
 */
export function findLabAt({ current, labs }: Progress, directory: string): string | null {
  if (contains(directory, labs.get(current ?? "")?.folder ?? "")) return current;
  const around = [...labs].filter(
    ([id, lab]) => contains(lab.folder, directory) && (id === current || lab.finishedMs === null),
  );
  const [innermost] = around.sort(([, a], [, b]) => b.folder.length - a.folder.length);
  return innermost?.[0] ?? current;
}

/** Returns the id of the lab in whose folder `directory` is, or null. */
export function findLabAround(progress: Progress, directory: string): string | null {
  const id = findLabAt(progress, directory);
  const folder = progress.labs.get(id ?? "")?.folder;
  return folder !== undefined && contains(folder, directory) ? id : null;
}

function contains(folder: string, path: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}
