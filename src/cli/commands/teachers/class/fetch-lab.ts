/**
 * `storm-lab class fetch` offers to download the labs that the teacher hands out. `class join` makes the same offer.
 */

import { exitCodes, type StormLabError, suggestCommand } from "../../../../platform/base/index.ts";
import {
  type ClassMember,
  classLabError,
  formatFingerprint,
  type LabOffer,
} from "../../../../teaching/classroom/index.ts";
import { getHandoutFolder, unpackHandout } from "../../../../teaching/homework/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { SubcommandInput } from "../../../define-command.ts";
import { confirm, needsYesError, notConfirmedError } from "../../cluster/confirm.ts";
import { canRunWizard } from "../../cluster/wizard.ts";
import { printResult, printText } from "../../shared/texts.ts";
import { getLabsHome, openLabCatalog } from "../../students/lab/open-catalog.ts";
import type { classCommand } from "../class.ts";
import { openClassRuntime, requireJoinedClass } from "./class-context.ts";
import { getClassTranslator } from "./texts.ts";

export async function runFetch(
  context: CommandContext,
  { options }: SubcommandInput<typeof classCommand, "fetch">,
): Promise<void> {
  const runtime = openClassRuntime(context);
  await using member = await requireJoinedClass(runtime);
  const { offered, known, declined } = await fetchNewLabs(context, member, options.yes);
  if (offered === 0) throw noLabError();
  if (known === offered) printText(context, `${getClassTranslator(context.globals.language)("hasAllLabs")}\n`);
  if (declined === 0) return;
  throw canRunWizard(context) ? notConfirmedError() : needsYesError([{ en: "accept this lab", zh: "接收这个实验" }]);
}

/** Offers to download each of the teacher's labs that is missing or outdated here. Returns counts for the summary. */
export async function fetchNewLabs(context: CommandContext, member: ClassMember, hasAgreed: boolean) {
  const offers = await member.fetchOffers();
  const { labs } = await openLabCatalog(member.computer.runtime);
  const missing = offers.filter(
    ({ id, digest }) => !labs.some(({ folder }) => folder === getHandoutFolder(getLabsHome(), id, digest)),
  );
  let declined = 0;
  for (const offer of missing) if (!(await fetchIfAgreed(context, member, offer, hasAgreed))) declined++;
  return { offered: offers.length, known: offers.length - missing.length, declined };
}

/**
 * Shows the offered lab and downloads it, asking first unless `hasAgreed` is set. Returns false if nothing was fetched.
 */
async function fetchIfAgreed(
  context: CommandContext,
  member: ClassMember,
  offer: LabOffer,
  hasAgreed: boolean,
): Promise<boolean> {
  const t = getClassTranslator(context.globals.language);
  const { runtime } = member.computer;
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
    what: { en: "the class is not handing out any labs", zh: "课堂没有分发实验" },
    why: {
      en: "your teacher has not added one with `class serve --lab`",
      zh: "老师尚未通过 `class serve --lab` 添加实验",
    },
    hint: suggestCommand("storm-lab lab list"),
    exitCode: exitCodes.usage,
  });
}
