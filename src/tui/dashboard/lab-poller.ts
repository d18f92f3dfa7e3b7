/**
 * Reads the student's current lab and checks its step on the live cluster. The progress is read each time, because commands change it too.
 */

import type { Language } from "../../platform/i18n/index.ts";
import {
  type Evidence,
  hintsPerStep,
  type Lab,
  type LabSession,
  type LabText,
} from "../../teaching/lab-engine/index.ts";

export interface LabSource {
  readonly labs: readonly Lab[];
  loadText(lab: Lab): Promise<LabText>;
  /** Reads the student's progress. */
  read(): Promise<{ readonly current: LabSession | null; readonly getSession: (lab: Lab) => LabSession }>;
}

export interface LabSnapshot {
  /** Null means that no lab has been started. */
  readonly activeLab: ActiveLab | null;
  readonly labs: readonly {
    readonly number: number;
    readonly title: string;
    readonly minutes: number;
    readonly state: "new" | "working" | "finished";
  }[];
}

export interface ActiveLab {
  readonly number: number;
  readonly title: string;
  readonly folder: string;
  /** For each step of the lab: true if it is done. */
  readonly steps: readonly boolean[];
  /** The number of the current step, from 1. */
  readonly step: number;
  readonly stepTitle: string;
  readonly body: string;
  /** The hints that the student has asked for. */
  readonly hints: readonly string[];
  readonly hintsMax: number;
  /** The explanation after the step is done. */
  readonly why: string;
  readonly isDone: boolean;
  /** The choices of a prediction. Other steps have none. */
  readonly choices: readonly string[];
  readonly prediction: string | null;
  /** An earlier prediction, and what this step has shown. */
  readonly compared: { readonly answer: string; readonly reality: string } | null;
  readonly evidence: {
    readonly met: boolean;
    readonly expected: string;
    readonly seen: string;
    readonly where: string;
  } | null;
}

/** Returns a function that looks at the student's labs now. */
export function createLabPoller(source: LabSource, language: Language): () => Promise<LabSnapshot> {
  /** The newest evidence for the step. */
  let newest: { readonly of: string; readonly evidence: Evidence } | null = null;
  const checkEvidence = async (session: LabSession): Promise<Evidence | null> => {
    const id = `${session.lab.id} ${session.step.id}`;
    if (session.isWatched) {
      const evidence = await session.check();
      newest = evidence === null ? null : { of: id, evidence };
    }
    // Another command may have finished the step since the last check.
    return newest?.of === id && (session.isWatched || newest.evidence.met) ? newest.evidence : null;
  };
  return async () => {
    const { current, getSession } = await source.read();
    const labs = source.labs.map(async (lab) => {
      const { isFinished, progress } = getSession(lab);
      let state: "new" | "working" | "finished" = progress === null ? "new" : "working";
      if (isFinished) state = "finished";
      return { number: lab.number, title: (await source.loadText(lab)).title, minutes: lab.minutes, state };
    });
    if (current === null || current.isFinished) return { activeLab: null, labs: await Promise.all(labs) };
    const evidence = await checkEvidence(current);
    const text = await source.loadText(current.lab);
    return { activeLab: toActiveLab(current, text, evidence, language), labs: await Promise.all(labs) };
  };
}

function toActiveLab(session: LabSession, text: LabText, evidence: Evidence | null, language: Language): ActiveLab {
  const { lab, step, progress, stepProgress, isDone, number, prediction } = session;
  const stepText = text.steps.get(step.id);
  return {
    number: lab.number,
    title: text.title,
    folder: progress?.folder ?? "",
    steps: lab.steps.map((each) => progress?.steps.get(each.id)?.doneMs != null),
    step: number,
    stepTitle: stepText?.title ?? step.id,
    body: stepText?.body ?? "",
    hints: stepText?.hints.slice(0, stepProgress?.hints ?? 0) ?? [],
    hintsMax: hintsPerStep,
    why: stepText?.why ?? "",
    isDone,
    choices: step.kind === "predict" ? (step.choices ?? []) : [],
    prediction: stepProgress?.prediction ?? null,
    compared: prediction,
    evidence:
      evidence === null ? null : { ...evidence, expected: evidence.expected[language], seen: evidence.seen[language] },
  };
}
