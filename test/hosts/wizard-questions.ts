/** Recognizes the wizard's questions on a screen by their catalogue keys. */
import type { Language } from "../../src/platform/i18n/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { inOrder, testLanguage } from "../kit/index.ts";

type Question = Extract<keyof typeof wizardTexts, `${string}Ask`>;

/** The rest of a long question may wrap, with a side pane between its lines. */
const startLength = 24;
const commonQuestions = ["nameAsk", "sizesAsk", "paceAsk", "portsAsk", "extrasAsk"] as const;

/** The questions that follow the choice of a target. */
export const wizardQuestions = {
  ssh: ["hostsAsk", "homeAsk", ...commonQuestions, "allowAsk", "endingAsk"],
  local: [...commonQuestions, "endingAsk"],
} as const;

export function getQuestionStart(question: Question, language: Language = testLanguage): string {
  return wizardTexts[question][language].slice(0, startLength).trim();
}

export function questionPattern(question: Question, language: Language = testLanguage): RegExp {
  return inOrder(getQuestionStart(question, language));
}
