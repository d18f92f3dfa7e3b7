/** Turns all that a Java submit would lose into one question. This code is pure. */
import type { Text } from "../../../../platform/i18n/index.ts";
import { acceptLossHint, joinClauses, type LossQuestion } from "../../../topology/index.ts";

export interface JavaLoss {
  readonly what: Text;
  /** How to avoid it. */
  readonly advice: Text;
  /** See `LossQuestion`. Default: false. */
  readonly isMismatch?: boolean;
}

export const newGroupAdvice: Text = {
  en: "to read from the beginning, give the spout a new group id",
  zh: "如需从头读取，请给 spout 换一个新的 group id",
};

export function toQuestion(losses: readonly JavaLoss[]): LossQuestion {
  return {
    consequences: losses.map(({ what }) => what),
    hint: joinClauses([...new Set(losses.map(({ advice }) => advice)), acceptLossHint]),
    isMismatch: losses.some(({ isMismatch }) => isMismatch === true),
  };
}
