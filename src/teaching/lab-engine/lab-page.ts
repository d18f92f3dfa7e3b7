/**
 * Decides what a student sees of a lab. The command line and the dashboard only lay out this page. This code is pure.
 */
import { createTranslator, type Language, type Translator } from "../../platform/i18n/index.ts";
import { findRootCause } from "../../storm/health/report.ts";
import type { StepResult } from "./lab.ts";
import { describeChoice, type LabText } from "./lab-text.ts";
import { hintsPerStep, type LabSession } from "./session.ts";
import { stepMessages } from "./step-messages.ts";

/** The width of a page's text and diagram in cells. With a frame around it, a page fits 80 columns. */
export const pageColumns = 76;
/** More problems would hide the step. `storm-lab status` lists all. */
const problemsMax = 3;

/** A `diagram` is neither wrapped nor read as Markdown. */
export interface PageBlock {
  readonly kind: "heading" | "markdown" | "diagram";
  readonly text: string;
}

/** One labelled statement of a check's result. `name` is a key of `stepMessages`. */
export interface ResultField {
  readonly name: "code" | "expected" | "seen" | "problem" | "advice" | "look";
  readonly text: string;
}

export interface PageResult {
  /** A key of `stepMessages`. */
  readonly verdict: "met" | "notYet" | "unfinished" | "waiting";
  readonly fields: readonly ResultField[];
  /** See `needsSubmit`. Default: false. */
  readonly needsSubmit?: boolean;
}

/** The parts of a page, in one language. A part that does not apply now is empty. */
export interface LabPage {
  /** What the lab is about, and its goals. */
  readonly intro: readonly PageBlock[];
  readonly task: readonly PageBlock[];
  /** The run in which the student's code has failed. */
  readonly diagram: readonly PageBlock[];
  /** A heading and a text for each hint that the student has asked for. */
  readonly hints: readonly PageBlock[];
  /** Appears when the step is done. */
  readonly explanation: readonly PageBlock[];
  /** Sentences that repeat the student's prediction, and the right answer once it is known. */
  readonly prediction: readonly string[];
  readonly result: PageResult | null;
}

type StepTranslator = Translator<typeof stepMessages>;

/** Builds the page of the session's current step. `evidence` is the result of its check, or null if there is none. */
export function buildLabPage(
  session: LabSession,
  text: LabText,
  evidence: StepResult | null,
  language: Language,
): LabPage {
  const t = createTranslator(stepMessages, language);
  const { step, stepProgress, isDone } = session;
  const { body = "", hints = [], why = "" } = text.steps.get(step.id) ?? {};
  return {
    intro: [...toBlocks(text.about), ...toBlocks(text.goals.map((goal) => `- ${goal}`).join("\n"), t("goals"))],
    task: toBlocks(body),
    diagram: evidence?.diagram === undefined ? [] : [{ kind: "diagram", text: evidence.diagram[language] }],
    hints: Array.from({ length: stepProgress?.hints ?? 0 }, (_, index) =>
      toBlocks(hints[index] || t("noHint"), t("hintOf", { hint: index + 1, hints: hintsPerStep })),
    ).flat(),
    // After a prediction, the text only introduces the next step, so it gets no heading.
    explanation: isDone ? toBlocks(why, step.kind === "predict" ? undefined : t("whyItMatters")) : [],
    prediction: describePrediction(session, text, t),
    result: evidence && toResult(evidence, language),
  };
}

function toBlocks(markdown: string, heading?: string): PageBlock[] {
  if (markdown === "") return [];
  const block: PageBlock = { kind: "markdown", text: markdown };
  return heading === undefined ? [block] : [{ kind: "heading", text: heading }, block];
}

function describePrediction(
  { step, stepProgress, prediction }: LabSession,
  text: LabText,
  t: StepTranslator,
): string[] {
  const question = text.steps.get(step.reveals ?? step.id)?.body ?? "";
  const describe = (key: "predicted" | "predictedRight" | "rightAnswer", choice: string) =>
    t(key, { answer: describeChoice(question, choice) });
  if (prediction === null)
    return stepProgress?.prediction == null ? [] : [describe("predicted", stepProgress.prediction)];
  const { answer, actual } = prediction;
  if (answer === actual) return [describe("predictedRight", answer)];
  return [describe("predicted", answer), describe("rightAnswer", actual)];
}

/** Returns true if the saved code compiles, and only has to be submitted. */
export function needsSubmit({ isCodeOutdated, compileError }: StepResult): boolean {
  return isCodeOutdated === true && compileError === undefined;
}

function toResult(evidence: StepResult, language: Language): PageResult {
  const { met, isUnfinished, expected, seen, where, problems = [], compileError } = evidence;
  const problemFields = problems.slice(0, problemsMax).flatMap(({ what, next }): ResultField[] => [
    { name: "problem", text: what[language] },
    { name: "advice", text: next?.[language] ?? "" },
  ]);
  const allFields: ResultField[] = [
    { name: "code", text: (needsSubmit(evidence) ? stepMessages.outdated : compileError)?.[language] ?? "" },
    { name: "expected", text: met ? "" : expected[language] },
    { name: "seen", text: seen[language] },
    ...problemFields,
    { name: "look", text: met ? "" : where },
  ];
  // While the cluster itself is broken, what the check has seen says nothing about the student's work.
  const fields = findRootCause(problems) === undefined ? allFields : problemFields;
  const open = evidence.waitsFor === undefined ? "unfinished" : "waiting";
  const unmet = isUnfinished === true ? open : "notYet";
  return {
    verdict: met ? "met" : unmet,
    fields: fields.filter(({ text }) => text !== ""),
    needsSubmit: needsSubmit(evidence),
  };
}
