/** `storm-lab class leave` hands in and signs out. `storm-lab class data` prints the class's records of a student. */

import {
  type Delivery,
  derivePinProof,
  describeDelivery,
  describeReceipt,
  type Session,
} from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { printResult, printText } from "../../shared/texts.ts";
import type { classCommand } from "../class.ts";
import { openClassRuntime, requireJoinedClass } from "./class-context.ts";
import { askForPin } from "./questions.ts";
import { getClassTranslator } from "./texts.ts";

export async function runLeave(
  context: CommandContext,
  { options }: SubcommandInput<typeof classCommand, "leave">,
): Promise<void> {
  const t = getClassTranslator(context.globals.language);
  await using member = await requireJoinedClass(openClassRuntime(context));
  const { session } = member;
  const head = { v: 1, type: "class-left", forgotten: options.forget };
  if (options.forget) {
    printText(context, `${t("forgetNotice")}\n`);
    await member.forget(derivePinProof(session.classId, session.number, await askForPin(context, false)));
    return printResult(context, head, `${t("forgotten")}\n`);
  }
  const delivery = await member.leave();
  const { isComplete } = describeDelivery(session, delivery, context.globals.language);
  const advice = isComplete ? "leftShared" : "leftUnsent";
  const text = t(session.isShared ? advice : "left", { folder: session.workFolder });
  printResult(context, { ...head, ...delivery }, `${formatDelivery(context, session, delivery)}\n${text}\n`);
}

export async function runData(context: CommandContext): Promise<void> {
  await using member = await requireJoinedClass(openClassRuntime(context));
  context.stdout.write((await member.fetchData()).map((line) => `${line}\n`).join(""));
}

/** Formats the receipts for the student's work, followed by the work that the teacher has not received. */
export function formatDelivery({ globals, stdout }: CommandContext, session: Session, delivery: Delivery): string {
  const { text, isComplete } = describeDelivery(session, { ...delivery, receipts: [] }, globals.language);
  const receipts = delivery.receipts.map((receipt) => describeReceipt(receipt, globals.language));
  return [...receipts, stdout.style(isComplete ? "green" : "yellow", text)].join("\n");
}
