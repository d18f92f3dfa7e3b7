/** The wizard that plans a cluster: `storm-lab init` on a terminal. Flags can give the same answers. */
export { type Answers, mergeAnswers, toClusterFileText } from "./answers.ts";
export { canEditInPlace, createDraft, type Draft, newDraft } from "./draft.ts";
export { parseAnswerFlags } from "./flags.ts";
export { findFreeName } from "./questions.ts";
export type { WizardOptions } from "./run-wizard.ts";
export { getWizardTranslator } from "./texts.ts";

/** Returns null if it was interrupted, and the answers are saved. The code that draws is loaded only now. */
export async function runWizard(
  options: import("./run-wizard.ts").WizardOptions,
): Promise<import("./answers.ts").Answers | null> {
  return (await import("./run-wizard.ts")).runWizard(options);
}
