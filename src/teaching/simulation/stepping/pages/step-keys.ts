/** Maps key presses to commands in a step-by-step simulation. */
import { type Choice, formatChoice, type Verb } from "../choice.ts";

/** The keys for faults, in the order in which they are shown. */
export const faultKeys = {
  d: "drop",
  k: "kill",
  s: "start",
  p: "partition",
  h: "heal",
} as const satisfies Readonly<Record<string, Verb>>;

export type KeyAction =
  | { readonly does: "take"; readonly choice: string }
  /** The key has several possible targets, so a number must choose one. */
  | { readonly does: "ask"; readonly verb: Verb }
  | { readonly does: "back" | "quit" | "nothing" };

/** `pendingVerb` is set if the previous key is still waiting for the user to choose a target. */
export function interpretKey(key: string, availableChoices: readonly Choice[], pendingVerb: Verb | null): KeyAction {
  if (/^[1-9]$/.test(key)) return take(filterByVerb(availableChoices, pendingVerb ?? "deliver")[Number(key) - 1]);
  if (pendingVerb !== null) return { does: "nothing" };
  if (key === "next") return take(availableChoices[0]);
  if (key === "w") return take(filterByVerb(availableChoices, "wait")[0]);
  if (key === "b") return { does: "back" };
  if (key === "q") return { does: "quit" };
  const verb = Object.hasOwn(faultKeys, key) ? faultKeys[key as keyof typeof faultKeys] : null;
  const choices = verb === null ? [] : filterByVerb(availableChoices, verb);
  return verb !== null && choices.length > 1 ? { does: "ask", verb } : take(choices[0]);
}

export function filterByVerb(choices: readonly Choice[], verb: Verb): readonly Choice[] {
  return choices.filter((choice) => choice.verb === verb);
}

function take(choice: Choice | undefined): KeyAction {
  return choice === undefined ? { does: "nothing" } : { does: "take", choice: formatChoice(choice) };
}
