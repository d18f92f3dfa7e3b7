/** The wizard that plans a cluster: `storm-lab init` on a terminal. Flags can give the same answers. */
export { type Answers, mergeAnswers, toClusterFileText } from "./answers.ts";
export { canEditInPlace, createDraft, type Draft, newDraft } from "./draft.ts";
export { parseAnswerFlags } from "./flags.ts";
export { findFreeName } from "./questions.ts";
export type { WizardOptions } from "./run-wizard.ts";
export { getWizardTranslator, wizardTexts } from "./texts.ts";

/** Lazily loads and runs the wizard. If it is interrupted, saves the answers and returns null. */
export async function runWizard(
  options: import("./run-wizard.ts").WizardOptions,
): Promise<import("./answers.ts").Answers | null> {
  return (await import("./run-wizard.ts")).runWizard(options);
}
