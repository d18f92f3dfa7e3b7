/** Asks a student for the values that joining needs. Without a terminal, they come from options and the environment. */

import { type StormLabError, wrongUsageError } from "../../../../platform/base/index.ts";
import type { Text } from "../../../../platform/i18n/index.ts";
import { type ClassAddress, pinLengthMin, toJoinCode } from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import { confirm, needsYesError, notConfirmedError, promptLine, promptSecret } from "../../cluster/confirm.ts";
import { canRunWizard } from "../../cluster/wizard.ts";
import { confirmError } from "../../shared/errors.ts";
import { printText } from "../../shared/texts.ts";
import { getClassTranslator } from "./texts.ts";

const pinTriesMax = 3;
const unanswered = { en: "a question was left unanswered", zh: "有一个问题没有回答" };
const answerAgain = { en: "run the command again and answer all questions", zh: "请重新运行命令并回答所有问题" };

/**
 * Prompts for a value, with `usual` as the default. If there is neither a terminal nor a default, the error tells the
 * user to pass the option `source`.
 */
export async function askFor(context: CommandContext, question: string, source: string, usual = ""): Promise<string> {
  const canAsk = canRunWizard(context);
  const answer = canAsk ? await promptLine(context, usual === "" ? `${question}:` : question, usual) : usual;
  if (!answer) throw canAsk ? noAnswerError(unanswered) : missingValueError(source);
  return answer;
}

/**
 * Asks a yes/no question. Returns `usual` without asking if there is no terminal or `--yes` is set. Throws on Ctrl-C.
 */
export async function askYesNo(
  context: CommandContext,
  options: { readonly yes: boolean },
  question: string,
  usual = false,
): Promise<boolean> {
  const answer = canRunWizard(context, options) ? await confirm(context, question, usual) : usual;
  if (context.interrupted.aborted) throw cancelledError();
  return answer;
}

/** Reads the PIN from STORM_LAB_PIN, or prompts for it. A new PIN must be typed twice. */
export async function askForPin(context: CommandContext, isNew: boolean): Promise<string> {
  const t = getClassTranslator(context.globals.language);
  const given = process.env.STORM_LAB_PIN ?? "";
  if (given.length >= pinLengthMin) return given;
  if (!canRunWizard(context)) throw missingValueError(t("pinVariable", { length: pinLengthMin }));
  for (let tries = 0; tries < pinTriesMax; tries++) {
    const pin = await promptSecret(context, isNew ? t("askNewPin", { length: pinLengthMin }) : t("askPin"));
    if (pin === null) throw noAnswerError(unanswered);
    const isShort = pin.length < pinLengthMin;
    if (!isShort && (!isNew || pin === (await promptSecret(context, t("askPinAgain"))))) return pin;
    context.stdout.write(`${isShort ? t("pinTooShort", { length: pinLengthMin }) : t("pinsDiffer")}\n`);
  }
  throw noAnswerError({
    en: `no valid PIN was entered in ${pinTriesMax} attempts`,
    zh: `连续 ${pinTriesMax} 次都没有输入有效的 PIN`,
  });
}

/** Asks whether to accept files from an unknown server. Throws unless the student agrees, or `--yes` is set. */
export async function confirmServer(
  context: CommandContext,
  options: { readonly yes: boolean },
  address: ClassAddress,
): Promise<void> {
  const t = getClassTranslator(context.globals.language);
  printText(context, `${t("unknownServer", { server: toJoinCode(address) ?? `${address.host}:${address.port}` })}\n`);
  if (options.yes) return;
  if (!canRunWizard(context))
    throw needsYesError([{ en: "accept files from this server", zh: "接收这个服务器的文件" }]);
  if (!(await confirm(context, t("askServer")))) throw cancelledError();
}

export function cancelledError(): StormLabError {
  return notConfirmedError(answerAgain);
}

function noAnswerError(why: Text): StormLabError {
  return confirmError({ what: { en: "nothing was changed", zh: "未做任何更改" }, why, hint: answerAgain });
}

function missingValueError(source: string): StormLabError {
  return wrongUsageError({
    what: { en: `${source} is missing`, zh: `缺少 ${source}` },
    why: { en: "storm-lab cannot prompt for it without a terminal", zh: "当前没有终端，无法询问" },
    hint: { en: `run the command in a terminal, or provide ${source}`, zh: `在终端里运行这条命令，或提供 ${source}` },
  });
}
