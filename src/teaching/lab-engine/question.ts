/** An exercise without code: a question about the student's own cluster, which the student answers in a file. */

import { pluralize } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { readUserTextIfExists } from "../../runtime/index.ts";
import type { Observation } from "./expected-failure.ts";
import type { CheckContext, DeriveAction, LabStep, StepResult } from "./lab.ts";

/** A question whose answer is a few values, such as a slot and a process id. */
export interface Question {
  /** What each value is, in their order, such as "the worker's slot". */
  readonly asks: readonly Text[];
  /** Returns the right values, which contain no spaces, or the reason why there is no answer at the moment. */
  readonly findAnswer: (context: CheckContext) => Promise<readonly string[] | Observation>;
  /** Rewrites a value of the student that has several correct spellings. Default: values are compared as written. */
  readonly normalize?: (value: string, context: CheckContext) => string;
  /** How a student finds the answer. Only `lab solution` shows it. */
  readonly method: Text;
}

export const answerFile = "answer.txt";

/**
 * Returns the step `exercise`, with its check and its test. It begins with an empty `answer.txt`. Name that file in
 * the step's text, so that the dashboard opens it. The check names the first wrong value, but never the right one.
 * Its reasons are `no-answer`, `wrong-value-count`, and `wrong-value-N` for the Nth value.
 */
export function createQuestionStep(question: Question): LabStep {
  const list = (language: keyof Text) => question.asks.map((each) => each[language]);
  const expected = {
    en: `${answerFile} contains, in this order: ${list("en").join("; ")}`,
    zh: `${answerFile} 里依次是：${list("zh").join("；")}`,
  };
  return {
    id: "exercise",
    kind: "exercise",
    baseline: async ({ runtime: { fs }, folder }) => {
      const path = `${folder}/${answerFile}`;
      if ((await fs.stat(path)) === null) await fs.writeFile(path, new Uint8Array());
    },
    check: async (context) => ({ ...(await judgeAnswer(question, context)), expected, where: answerFile }),
    test: { fails: "no-answer", solution: [createAnswerAction(question)] },
  };
}

/**
 * Returns an action that writes the right answer. For a mistake, `change` turns it into a wrong one. If there is no
 * answer, it does nothing, and the check fails.
 */
export function createAnswerAction(
  { findAnswer, method }: Question,
  change = (values: readonly string[]) => values,
): DeriveAction {
  return {
    method,
    derive: async (context) => {
      const right = await findAnswer(context);
      return "en" in right ? [] : [{ write: answerFile, text: `${change(right).join(" ")}\n` }];
    },
  };
}

async function judgeAnswer(
  { asks, findAnswer, normalize = (value) => value }: Question,
  context: CheckContext,
): Promise<Pick<StepResult, "met" | "seen">> {
  const fail = (seen: Observation) => ({ met: false, seen });
  const given = await readAnswer(context);
  if (given.length !== asks.length)
    return fail({
      reason: given.length === 0 ? "no-answer" : "wrong-value-count",
      en: `${answerFile} contains ${pluralize(given.length, "value")} (expected ${asks.length})`,
      zh: `${answerFile} 里有 ${given.length} 个值，需要 ${asks.length} 个`,
    });
  const right = await findAnswer(context);
  if ("en" in right) return fail(right);
  for (const [index, { en, zh }] of asks.entries())
    if (normalize(given[index] ?? "", context).toLowerCase() !== right[index]?.toLowerCase())
      return fail({
        reason: `wrong-value-${index + 1}`,
        en: `"${given[index]}" is not ${en}`,
        zh: `“${given[index]}”不是${zh}`,
      });
  return { met: true, seen: { en: `the answer is correct: ${given.join(" ")}`, zh: `回答正确：${given.join(" ")}` } };
}

/** Accepts the encodings of Notepad and PowerShell, the quotes that cmd's `echo` keeps, and full-width characters. */
async function readAnswer({ runtime: { fs }, folder }: CheckContext): Promise<readonly string[]> {
  const path = `${folder}/${answerFile}`;
  const text = (await readUserTextIfExists(fs, path)) ?? "";
  return text.normalize("NFKC").match(/[^\s,;、"']+/g) ?? [];
}
