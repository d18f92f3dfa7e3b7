/** The wizard's state machine: an answer advances, goes back, or repeats the question with an error. */
import { type Answers, mergeAnswers } from "./answers.ts";
import { getQuestion, isFault, type Question, type QuestionKey, questions } from "./questions.ts";
import type { WizardTranslator } from "./texts.ts";

export interface Flow {
  readonly answers: Answers;
  /** The answers from command-line flags, which the user cannot change in the wizard. */
  readonly given: Partial<Answers>;
  /** The questions that no flag has answered. */
  readonly asked: readonly QuestionKey[];
  /** An index into `asked`. If it is the length, all questions are answered. */
  readonly at: number;
  /** Why the last answer was rejected, or null. */
  readonly fault: string | null;
}

export type Reply = { readonly kind: "answer"; readonly text: string } | { readonly kind: "back" };

export function beginFlow(before: Answers, given: Partial<Answers>): Flow {
  const answers = mergeAnswers(before, given);
  return { answers, given, asked: listOpenQuestions(answers, given), at: 0, fault: null };
}

/** Returns the questions that apply, given the answers so far. */
function listOpenQuestions(answers: Answers, given: Partial<Answers>): QuestionKey[] {
  return questions
    .filter(({ flags, isAsked }) => !flags.every((flag) => flag in given) && isAsked?.(answers) !== false)
    .map(({ key }) => key);
}

/** Returns null if all questions are answered. */
export function getCurrentQuestion({ asked, at }: Flow): Question | null {
  const key = asked[at];
  return key === undefined ? null : getQuestion(key);
}

export function applyReply(flow: Flow, reply: Reply, t: WizardTranslator): Flow {
  if (reply.kind === "back") return { ...flow, at: Math.max(0, flow.at - 1), fault: null };
  const question = getCurrentQuestion(flow);
  if (question === null) return flow;
  const read = question.read(reply.text.trim(), flow.answers, t);
  if (isFault(read)) return { ...flow, fault: read.fault };
  const answers = { ...read, ...flow.given };
  // An answer may add or remove only later questions, so the index stays right.
  return { ...flow, answers, asked: listOpenQuestions(answers, flow.given), at: flow.at + 1, fault: null };
}
