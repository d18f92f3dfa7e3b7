/** The one question that a command asks before it deletes stored data, or writes to an outside store again. */
import {
  exitCodes,
  incompatibleStateError,
  type StormLabError,
  wouldLoseStateError,
} from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface Consent {
  /** True if the user has passed `--accept-state-loss`. */
  readonly isGiven: boolean;
  /** Shows the consequences and asks whether to continue. Default: there is nobody to ask. */
  readonly ask?: ((consequences: Text) => Promise<boolean>) | undefined;
}

export interface LossQuestion {
  /** What would happen, as clauses. Without any, there is nothing to ask. */
  readonly consequences: readonly Text[];
  /** Default: the loss was not confirmed. */
  readonly why?: Text | undefined;
  /** How to continue without a terminal. Default: with `--accept-state-loss`. */
  readonly hint?: StormLabError["messages"]["hint"] | undefined;
  /** True if a state no longer fits, which has an error code of its own. Default: false. */
  readonly isMismatch?: boolean;
  readonly details?: Readonly<Record<string, string>>;
}

export const acceptLossHint: Text = {
  en: "to continue anyway, add --accept-state-loss",
  zh: "如仍要继续，请加上 --accept-state-loss",
};

/** Throws SL-STATE-LOSS or SL-STATE-MISMATCH unless the user agrees. */
export async function requireConsent({ isGiven, ask }: Consent, question: LossQuestion): Promise<void> {
  const { consequences, why, hint = acceptLossHint, isMismatch = false, details = {} } = question;
  if (isGiven || consequences.length === 0) return;
  const all = joinClauses(consequences);
  if (await ask?.(why === undefined ? all : joinClauses([why, all]))) return;
  const fields = {
    what: { en: `nothing was changed, because ${all.en}`, zh: `未做任何更改，因为${all.zh}` },
    why: why ?? { en: "this needs your confirmation", zh: "此操作需要你确认" },
    hint,
    details,
  };
  throw isMismatch ? incompatibleStateError({ ...fields, exitCode: exitCodes.refused }) : wouldLoseStateError(fields);
}

export function joinClauses(clauses: readonly Text[]): Text {
  return { en: clauses.map(({ en }) => en).join("; "), zh: clauses.map(({ zh }) => zh).join("；") };
}

/** `states` are the names of the topology's states in memory. */
export function describeMemoryLoss(topology: string, states: readonly string[]): Text {
  return {
    en: `topology "${topology}" would lose its in-memory state (${states.join(", ")})`,
    zh: `topology“${topology}”将丢失内存中的状态（${states.join("、")}）`,
  };
}
