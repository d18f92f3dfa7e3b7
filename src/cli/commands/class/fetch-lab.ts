/**
 * `storm-lab class fetch` gets the lab that the teacher hands out, if the student agrees. `class join` asks the same.
 */

import { exitCodes, type StormLabError, suggestCommand } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import {
  type ClassMember,
  classLabError,
  formatFingerprint,
  type LabOffer,
} from "../../../teaching/classroom/index.ts";
import { unpackHandout } from "../../../teaching/homework/index.ts";
import type { CommandContext } from "../../command.ts";
import type { SubcommandInput } from "../../define-command.ts";
import type { classCommand } from "../class.ts";
import { confirm, needsYesError, notConfirmedError } from "../cluster/confirm.ts";
import { canRunWizard } from "../cluster/wizard.ts";
import { getLabsHome, openLabCatalog } from "../lab/open-catalog.ts";
import { printResult, printText } from "../texts.ts";
import { openClassRuntime, requireJoinedClass } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runFetch(
  context: CommandContext,
  { options }: SubcommandInput<typeof classCommand, "fetch">,
): Promise<void> {
  const runtime = openClassRuntime(context);
  await using member = await requireJoinedClass(runtime);
  const offer = await member.fetchOffer();
  if (offer === null) throw noLabError();
  if (await fetchIfAgreed(context, runtime, member, offer, options.yes)) return;
  throw canRunWizard(context) ? notConfirmedError() : needsYesError([{ en: "take this lab", zh: "接收这个实验" }]);
}

/** Shows the offer, and asks unless the student `hasAgreed`. Returns false if nothing was fetched. */
export async function fetchIfAgreed(
  context: CommandContext,
  runtime: Runtime,
  member: ClassMember,
  offer: LabOffer,
  hasAgreed: boolean,
): Promise<boolean> {
  const t = getClassTranslator(context.globals.language);
  const fingerprint = formatFingerprint(offer);
  printText(context, `${t("offer", { title: offer.title, fingerprint })}\n`);
  if (!hasAgreed && !(canRunWizard(context) && (await confirm(context, t("askLab"))))) return false;
  const folder = await unpackHandout(runtime, await member.fetchLab(offer), offer.title, getLabsHome());
  const catalog = await openLabCatalog(runtime);
  const lab = await catalog.resolve(folder);
  await catalog.add(lab);
  printResult(
    context,
    { v: 1, type: "class-lab", lab: lab.id, number: lab.number, fingerprint },
    `${t("fetched", { id: lab.id })}\n`,
  );
  return true;
}

function noLabError(): StormLabError {
  return classLabError({
    what: { en: "the class hands out no lab", zh: "课堂没有分发实验" },
    why: { en: "your teacher runs class serve without --lab", zh: "老师运行 class serve 时没有加 --lab" },
    hint: suggestCommand("storm-lab lab list"),
    exitCode: exitCodes.usage,
  });
}
