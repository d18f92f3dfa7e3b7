/** `storm-lab lab show|check|next|predict|hint` guides the student through a lab, one command at a time. */

import { defineError, exitCodes, quoteTypedArg, suggest, suggestCommand } from "../../../../platform/base/index.ts";
import type { Text } from "../../../../platform/i18n/index.ts";
import { toProblemJson } from "../../../../storm/health/report.ts";
import {
  buildReplaceArgs,
  type LabSession,
  needsSubmit,
  type StepResult,
} from "../../../../teaching/lab-engine/index.ts";
import { printFolderUpdate } from "./folder-update.ts";
import {
  buildShellSetup,
  findNextUnfinishedLab,
  getCurrentSession,
  type LabContext,
  loadPage,
  printLabResult,
} from "./lab-context.ts";
import { type Page, renderEvidence, renderIntroPage, renderParts, renderPrediction, stepPage } from "./pages.ts";

export async function runShow(labContext: LabContext): Promise<void> {
  const session = getCurrentSession(labContext);
  await printFolderUpdate(labContext, session);
  const page = await loadPage(labContext, session.lab);
  const intro = renderIntroPage(page, session, await buildShellSetup(labContext, session));
  printLabResult(
    labContext,
    `${intro}${stepPage(page, session)}\n${describeNextAction(page, session)}\n`,
    stepData(page, session),
  );
}

export async function runCheck(labContext: LabContext): Promise<number> {
  const session = getCurrentSession(labContext);
  await printFolderUpdate(labContext, session);
  const page = await loadPage(labContext, session.lab);
  const evidence = await session.check((phase) => labContext.context.status.setPhase(phase));
  if (evidence === null) {
    printLabResult(
      labContext,
      `${stepPage(page, session)}\n${describeNextAction(page, session)}\n`,
      stepData(page, session),
    );
    return exitCodes.done;
  }
  return printEvidence(labContext, page, session, evidence);
}

/** Checks the step if necessary, and advances to the next step if it is solved. */
export async function runNext(
  labContext: LabContext,
  { options }: { readonly options: { readonly skip: boolean } },
): Promise<number> {
  const session = getCurrentSession(labContext);
  await printFolderUpdate(labContext, session);
  const page = await loadPage(labContext, session.lab);
  const skip = options.skip && session.canSkip;
  if (options.skip && !skip && !session.canAdvance) labContext.context.stderr.write(`${page.t("onlyExercises")}\n`);
  const evidence =
    session.isDone || skip ? null : await session.check((phase) => labContext.context.status.setPhase(phase));
  if (evidence !== null && !session.canAdvance) return printEvidence(labContext, page, session, evidence);
  if (evidence !== null && labContext.context.globals.output === "text")
    printEvidence(labContext, page, session, evidence);
  const result = await session.advance({ skip });
  if (result === "needs-prediction") throw invalidAnswerError("", session);
  const text =
    result === "moved"
      ? `${stepPage(page, session)}\n${describeNextAction(page, session)}\n`
      : `${endText(labContext, session)}\n`;
  printLabResult(labContext, text, stepData(page, session));
  return exitCodes.done;
}

export async function runPredict(
  labContext: LabContext,
  input: { readonly args: { readonly answer: string } },
): Promise<void> {
  const session = getCurrentSession(labContext);
  const answer = input.args.answer;
  if (!(await session.predict(answer))) throw invalidAnswerError(answer, session);
  const page = await loadPage(labContext, session.lab);
  const text = `${renderPrediction(page, session)}\n${page.t("nextStepHint")}\n`;
  printLabResult(labContext, text, { ...stepData(page, session), prediction: answer });
}

export async function runHint(labContext: LabContext): Promise<void> {
  const session = getCurrentSession(labContext);
  const page = await loadPage(labContext, session.lab);
  const hint = await session.takeHint();
  const text = page.text.steps.get(session.step.id)?.hints[hint - 1] ?? "";
  printLabResult(labContext, renderParts(page, session).hints, { ...stepData(page, session), hint, text });
}

/** Tells the student what to type now. */
export function describeNextAction({ t }: Page, session: LabSession): string {
  const { step } = session;
  if (step.kind === "predict" && !session.isDone) return t("answer", { choices: (step.choices ?? []).join("|") });
  if (step.check === undefined || session.isDone) return t("nextStepHint");
  return `${describeReplace(t, session)}${t("doIt")}${session.canSkip ? `\n${t("skipByCommand")}` : ""}`;
}

/** Returns a line with the command for the key `u`, which only watch mode and the dashboard have. */
function describeReplace(t: Page["t"], { submission }: LabSession): string {
  if (submission === null) return "";
  return `${t("replaceByCommand", { args: buildReplaceArgs(submission, Date.now()).map(quoteTypedArg).join(" ") })}\n`;
}

export function endText(labContext: LabContext, { lab, state }: LabSession): string {
  const { t } = labContext;
  const number = findNextUnfinishedLab(labContext, lab.number)?.number;
  const next = number === undefined ? t("last") : t("another", { number });
  const readingLines = lab.reading === undefined ? "" : `${t("reading", lab.reading)}\n`;
  const later = state === "skipped" ? `${t("returnLater", { number: lab.number })}\n` : "";
  return `\n${t("finished", { number: lab.number })}\n${readingLines}${later}${next}`;
}

/** The student's position in the lab, for `-o json`. */
export function stepData(page: Page, session: LabSession) {
  const { lab, step, number, progress, isDone, isFinished } = session;
  const title = page.text.steps.get(step.id)?.title ?? step.id;
  const { folder = null, cluster = null } = progress ?? {};
  return {
    type: "lab-step",
    lab: lab.id,
    number: lab.number,
    step: step.id,
    stepNumber: number,
    steps: lab.steps.length,
    kind: step.kind,
    title,
    done: isDone,
    finished: isFinished,
    folder,
    cluster,
  };
}

function printEvidence(labContext: LabContext, page: Page, session: LabSession, evidence: StepResult): number {
  const { violated, ...result } = evidence;
  const { met, seen } = result;
  const advice = needsSubmit(evidence) ? describeReplace(page.t, session) : "";
  const after = met ? `\n${page.t("nextStepHint")}\n` : advice;
  const { prediction } = session;
  printLabResult(labContext, `${renderEvidence(page, session, evidence)}${after}`, {
    ...stepData(page, session),
    type: "lab-check",
    ...result,
    seen: { en: seen.en, zh: seen.zh },
    reasons: [seen.reason ?? []].flat(),
    ...(violated !== undefined && { broken: violated }),
    problems: (evidence.problems ?? []).map(toProblemJson),
    ...(prediction === null ? {} : { prediction: prediction.answer }),
  });
  return met ? exitCodes.done : exitCodes.labNotMet;
}

const invalidAnswerError = defineError({
  code: "SL-LAB-ANSWER",
  meaning: {
    en: "Your prediction is not one of the choices, or this step does not ask for a prediction.",
    zh: "给出的预测不是可选项之一，或这一步不需要预测。",
  },
  hint: {
    en: "Run `storm-lab lab show` to see the step and its choices.",
    zh: "运行 `storm-lab lab show` 查看当前步骤及其选项。",
  },
  exitCode: exitCodes.usage,
  describe: (answer: string, { step }: LabSession) => {
    const choices = (step.choices ?? []).join(", ");
    return {
      what: describeInvalidAnswer(answer, choices),
      why:
        choices === ""
          ? { en: "only some lab steps ask for a prediction", zh: "实验里只有部分步骤需要预测" }
          : {
              en: "you make a prediction first, and then the lab shows what happens; there is no penalty for a wrong guess",
              zh: "先做出预测，实验再展示结果；猜错也没有关系",
            },
      hint:
        choices === ""
          ? suggestCommand("storm-lab lab show")
          : suggest(
              { en: `run \`{0}\`, or pick another of ${choices}`, zh: `运行 \`{0}\`，或选择 ${choices} 中的其他选项` },
              `storm-lab lab predict ${step.choices?.[0]}`,
            ),
    };
  },
});

function describeInvalidAnswer(answer: string, choices: string): Text {
  if (choices === "") return { en: "this step does not ask for a prediction", zh: "这一步不需要预测" };
  if (answer === "") return { en: "this step requires a prediction", zh: "这一步需要你的预测" };
  return { en: `"${answer}" is not one of the choices (${choices})`, zh: `“${answer}”不是可选的答案 ${choices} 之一` };
}
