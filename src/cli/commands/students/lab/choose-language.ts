/** Selects a lab's programming language. The student is asked once, and later labs reuse the answer. */

import { findJavaLab, findLabLanguage, type Lab, type LabLanguage } from "../../../../teaching/lab-engine/index.ts";
import { canPromptAtKeyboard, promptLine } from "../../cluster/confirm.ts";
import { badOptionError } from "../../shared/option-values.ts";
import type { LabContext } from "./lab-context.ts";

export interface LanguageChoice {
  /** The lab's variant in the selected language. */
  readonly lab: Lab;
  /** `chosen`: the student just chose it. `default`: prompting was impossible. `known`: no choice was needed. */
  readonly how: "chosen" | "default" | "known";
}

const answers: Readonly<Record<string, LabLanguage>> = {
  1: "java",
  2: "typescript",
  java: "java",
  typescript: "typescript",
};

/** `named` is the value of --in. Returns null after Ctrl-C. Throws SL-COMMAND-VALUE and SL-LAB-UNKNOWN. */
export async function chooseLanguage(
  labContext: LabContext,
  lab: Lab,
  named: LabLanguage | undefined,
): Promise<LanguageChoice | null> {
  const { context, catalog, file } = labContext;
  const getForm = (language: LabLanguage) => (language === "java" ? findJavaLab(catalog.labs, lab) : lab);
  if (lab.java === undefined) return { lab: getForm(named ?? "typescript"), how: "known" };
  if (named !== undefined) return { lab: getForm(named), how: "chosen" };
  const known = findLabLanguage(lab, file.progress);
  if (known !== null) return { lab: getForm(known), how: "known" };
  if (!canPromptAtKeyboard(context)) return { lab, how: "default" };
  const language = await askForLanguage(labContext);
  return language === null ? null : { lab: getForm(language), how: "chosen" };
}

async function askForLanguage({ context, t }: LabContext): Promise<LabLanguage | null> {
  context.stdout.write(`${t("languages")}\n`);
  const answer = await promptLine(context, t("whichLanguage"), "1");
  if (answer === null) return null;
  const language = Object.entries(answers).find(([word]) => word === answer.toLowerCase())?.[1];
  if (language === undefined) throw badOptionError(t("language"), answer, { en: "1 or 2", zh: " 1 或 2" });
  context.stdout.write("\n");
  return language;
}
