/** `storm-lab class leave` hands in and signs out. `storm-lab class data` shows and restores a student's data. */

import {
  type ClassMember,
  type Delivery,
  derivePinProof,
  describeDelivery,
  describeReceipt,
  describeVersions,
  formatStudent,
  type RestoredLab,
  restoreVersion,
  type Session,
} from "../../../../teaching/classroom/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { printResult, printText } from "../../shared/texts.ts";
import type { classCommand } from "../class.ts";
import { openClassRuntime, requireJoinedClass } from "./class-context.ts";
import { askForPin, confirmServer } from "./questions.ts";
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
    printText(context, `${t("forgetNotice", { who: formatStudent(session) })}\n`);
    await member.forget(derivePinProof(session.classId, session.number, await askForPin(context, false)));
    return printResult(context, head, `${t("forgotten")}\n`);
  }
  const delivery = await member.leave();
  const { isComplete } = describeDelivery(session, delivery, context.globals.language);
  const advice = isComplete ? "leftShared" : "leftUnsent";
  const text = t(session.isShared ? advice : "left", { folder: session.workFolder });
  printResult(context, { ...head, ...delivery }, `${formatDelivery(context, session, delivery)}\n${text}\n`);
}

export async function runData(
  context: CommandContext,
  { options }: SubcommandInput<typeof classCommand, "data">,
): Promise<void> {
  await using member = await requireJoinedClass(openClassRuntime(context));
  if (options.restore !== undefined) await restore(context, member, options.restore, options);
  else if (options.versions) await printVersions(context, member);
  else context.stdout.write((await member.fetchData()).map((line) => `${line}\n`).join(""));
}

async function printVersions(context: CommandContext, member: ClassMember): Promise<void> {
  const { language } = context.globals;
  const delivery = await member.sync();
  // The status comes first, because it needs no connection.
  printText(context, `${formatDelivery(context, member.session, { ...delivery, receipts: [] })}\n`);
  const versions = await member.fetchVersions();
  const lines = describeVersions(versions, language);
  const example = versions.findLast(({ checkpoint }) => checkpoint?.kind === "passed") ?? versions.at(-1);
  if (example !== undefined)
    lines.push(getClassTranslator(language)("howToRestore", { code: example.digest.slice(0, 8) }));
  printResult(context, { v: 1, type: "class-versions", versions, ...delivery }, `${lines.join("\n")}\n`);
}

async function restore(
  context: CommandContext,
  member: ClassMember,
  code: string,
  options: { readonly yes: boolean },
): Promise<void> {
  const { session } = member;
  const matches = (await member.fetchVersions()).filter(({ digest }) => digest.startsWith(code.toLowerCase()));
  const version = matches.at(-1);
  if (version === undefined || matches.some(({ digest }) => digest !== version.digest))
    throw badOptionError("--restore", code, {
      en: "a receipt code from `storm-lab class data --versions`",
      zh: "storm-lab class data --versions 列出的一个回执编号",
    });
  const restored = await restoreVersion(member, version, {
    confirmServer: () => confirmServer(context, options, session.address),
  });
  const delivery = await member.sync();
  const text = `${formatRestored(context, restored)}\n${formatDelivery(context, session, delivery)}\n`;
  printResult(context, { v: 1, type: "class-restored", ...restored, ...delivery }, text);
}

export function formatRestored(
  { globals, stdout }: CommandContext,
  { folder, conflicts, backup }: RestoredLab,
): string {
  const t = getClassTranslator(globals.language);
  return [
    t("restored", { folder }),
    ...(backup === null ? [] : [t("backup", { backup })]),
    ...conflicts.map((path) => stdout.style("yellow", t("conflict", { path }))),
  ].join("\n");
}

/** Formats the receipts for the student's work, followed by the work that the teacher has not received. */
export function formatDelivery({ globals, stdout }: CommandContext, session: Session, delivery: Delivery): string {
  const { text, isComplete } = describeDelivery(
    session,
    { ...delivery, receipts: [] },
    globals.language,
    Number.POSITIVE_INFINITY,
  );
  const receipts = delivery.receipts.map((receipt) => describeReceipt(receipt, globals.language));
  return [...receipts, stdout.style(isComplete ? "green" : "yellow", text)].join("\n");
}
