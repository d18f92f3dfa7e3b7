/**
 * Reads the student's current lab and checks its step on the live cluster.
 * The progress is read each time, because commands change it too.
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
  /** Reads the student's progress. */
  read(): Promise<{
    readonly current: LabSession | null;
    /** True means that the student has chosen a programming language. */
    readonly hasLanguage: boolean;
    readonly getSession: (lab: Lab) => LabSession;
    readonly loadText: (lab: Lab) => Promise<LabText>;
  }>;
}

export interface LabSnapshot {
  /** Null means that no lab has been started. */
  readonly activeLab: ActiveLab | null;
  readonly labs: readonly {
    readonly number: number;
    readonly title: string;
    readonly minutes: number;
    readonly state: "new" | "working" | "finished";
    /** True means that the student must choose a programming language before this lab begins. */
    readonly asksLanguage: boolean;
  }[];
}

export interface ActiveLab {
  readonly number: number;
  readonly title: string;
  readonly folder: string;
  /** The names of the topologies that the lab submits. */
  readonly topologies: readonly string[];
  /** For each step of the lab: true if it is done. */
  readonly steps: readonly boolean[];
  /** The number of the current step, from 1. */
  readonly step: number;
  readonly stepTitle: string;
  readonly stepBegunMs: number;
  readonly body: string;
  /** The hints that the student has asked for. */
  readonly hints: readonly string[];
  readonly hintsMax: number;
  /** The explanation after the step is done. */
  readonly why: string;
  readonly isDone: boolean;
  /** True means that the step is being checked. */
  readonly isWatched: boolean;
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

export interface LabPoller {
  /** Reads the progress, with the newest evidence of the current step. It does not ask the cluster. */
  read(): Promise<LabSnapshot>;
  /** Checks the current step. That may take a minute, during which `read` still answers. */
  check(): Promise<void>;
}

export function createLabPoller(source: LabSource, language: Language): LabPoller {
  let newest: { readonly of: string; readonly evidence: Evidence | null } | null = null;
  const getStepId = ({ lab, step, stepProgress }: LabSession) => `${lab.id} ${step.id} ${stepProgress?.begunMs}`;
  const findEvidence = (session: LabSession): Evidence | null => {
    const evidence = newest?.of === getStepId(session) ? newest.evidence : null;
    // Another command may have finished the step since the last check.
    return session.isWatched || evidence?.met === true ? evidence : null;
  };
  return {
    check: async () => {
      const { current } = await source.read();
      if (current === null || current.isFinished || !current.isWatched) return;
      newest = { of: getStepId(current), evidence: await current.check() };
    },
    read: async () => {
      const { current, hasLanguage, getSession, loadText } = await source.read();
      const toRow = async (lab: Lab) => {
        const { isFinished, progress } = getSession(lab);
        let state: "new" | "working" | "finished" = progress === null ? "new" : "working";
        if (isFinished) state = "finished";
        const asksLanguage = lab.java !== undefined && !hasLanguage && state !== "working";
        return { number: lab.number, title: (await loadText(lab)).title, minutes: lab.minutes, state, asksLanguage };
      };
      const labs = await Promise.all(source.labs.map(toRow));
      if (current === null || current.isFinished) return { activeLab: null, labs };
      return { activeLab: toActiveLab(current, await loadText(current.lab), findEvidence(current), language), labs };
    },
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
    stepBegunMs: stepProgress?.begunMs ?? 0,
    topologies: lab.needs === null ? [] : lab.topologies,
    stepTitle: stepText?.title ?? step.id,
    body: stepText?.body ?? "",
    hints: stepText?.hints.slice(0, stepProgress?.hints ?? 0) ?? [],
    hintsMax: hintsPerStep,
    why: stepText?.why ?? "",
    isDone,
    isWatched: session.isWatched,
    choices: step.kind === "predict" ? (step.choices ?? []) : [],
    prediction: stepProgress?.prediction ?? null,
    compared: prediction,
    evidence:
      evidence === null ? null : { ...evidence, expected: evidence.expected[language], seen: evidence.seen[language] },
  };
}
