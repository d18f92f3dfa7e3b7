/** Offers to kill the topologies that hold the slots which a lab needs. */

import { formatOfferLine } from "../../../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import {
  buildKillArgs,
  type LabCluster,
  type LabNeeds,
  requireCapacity,
  type SlotShortage,
} from "../../../../teaching/lab-engine/index.ts";
import type { CommandContext } from "../../../command.ts";
import { phases } from "../../../phases.ts";
import { isInDashboard } from "../../../shell.ts";
import { canPromptAtKeyboard, confirm } from "../../cluster/confirm.ts";

const texts = {
  loss: {
    en: "killing a topology discards its in-memory results, but your files are not affected",
    zh: "终止 topology 会丢弃它内存中的结果，但不影响你的文件",
  },
  question: { en: "Kill {names} and start lab {number}?", zh: "终止 {names} 并开始实验 {number}？" },
  label: { en: "Kill {names} and start lab {number}", zh: "终止 {names} 并开始实验 {number}" },
} as const satisfies Catalogue;

/** Resolves when the lab has its slots. Throws SL-LAB-NEEDS and SL-LAB-SLOTS. */
export async function freeSlots(context: CommandContext, lab: LabNeeds, cluster: LabCluster): Promise<void> {
  await requireCapacity(lab, cluster, {
    confirmKill: (shortage) => offerKill(context, lab, cluster.name, shortage),
    onWait: () => context.status.setPhase(phases.releasing),
    signal: context.interrupted,
  });
  context.status.setPhase(phases.lab);
}

/** Asks on a terminal. The dashboard gets the question instead, and runs both commands if the student agrees. */
async function offerKill(
  context: CommandContext,
  { number }: LabNeeds,
  cluster: string,
  shortage: SlotShortage,
): Promise<boolean> {
  const { language } = context.globals;
  const t = createTranslator(texts, language);
  const reasons = [shortage.what[language], shortage.why[language], t("loss")];
  const values = { names: shortage.holders.join(language === "zh" ? "、" : ", "), number };
  if (canPromptAtKeyboard(context)) {
    context.stdout.write(`${reasons.join("\n")}\n`);
    return confirm(context, t("question", values));
  }
  const args = buildKillArgs(shortage, cluster);
  if (isInDashboard()) context.stderr.write(formatOfferLine({ reasons, label: t("label", values), args }));
  return false;
}
