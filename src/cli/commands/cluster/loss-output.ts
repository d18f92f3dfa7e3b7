/** Formats the data that a plan would lose. A null list of losses means that the cluster was unreachable. */

import { describePlannedLoss, type Loss, needsConsent } from "../../../../provision/index.ts";
import type { Catalogue, Language } from "../../../platform/i18n/index.ts";
import { createAdviceTranslator } from "../../advice.ts";

const texts = {
  heading: { en: "What will be lost or left behind:", zh: "会丢失或留下的内容：" },
  unknown: {
    en: "The cluster is stopped or unreachable, so its topologies are not listed. storm-lab found no state that would be lost.",
    zh: "集群已停止或没有应答，所以没有列出它的 topology。storm-lab 没有发现会丢失的状态。",
  },
  consent: {
    en: "Lines marked with ! need your confirmation, or --accept-state-loss.",
    zh: "标有 ! 的行需要你确认，或加上 --accept-state-loss。",
  },
} as const satisfies Catalogue;

/** Formats the losses as complete lines. A dry run also names the option that the real run requires. */
export function formatLosses(language: Language, losses: readonly Loss[] | null, isDryRun: boolean): string {
  const t = createAdviceTranslator(texts, language);
  if (losses === null) return `${t("unknown")}\n`;
  if (losses.length === 0) return "";
  const lines = losses.map((loss) => `   ${needsConsent(loss) ? "!" : "-"}  ${describePlannedLoss(loss)[language]}`);
  const advice = isDryRun && losses.some(needsConsent) ? [t("consent")] : [];
  return `${[t("heading"), ...lines, ...advice].join("\n")}\n`;
}

export function toLossesJson(losses: readonly Loss[] | null): object[] | null {
  return (
    losses?.map((loss) => ({ ...loss, needsConsent: needsConsent(loss), text: describePlannedLoss(loss).en })) ?? null
  );
}
