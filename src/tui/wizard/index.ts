/** The wizard that plans a cluster: `storm-lab init` on a terminal. Flags can give the same answers. */
export { type Answers, answersWith, fileOf } from "./answers.ts";
export { type Draft, draftOf, keepsTheRest, newDraft } from "./draft.ts";
export { answersGiven } from "./flags.ts";
export { freeName } from "./questions.ts";
export type { WizardOptions } from "./run-wizard.ts";
export { wizardSay } from "./texts.ts";

/** Null: it was interrupted, and the answers are saved. The code that draws is loaded only now. */
export async function runWizard(
  options: import("./run-wizard.ts").WizardOptions,
): Promise<import("./answers.ts").Answers | null> {
  return (await import("./run-wizard.ts")).runWizard(options);
}
