/** Defines the texts of a finding: what was seen, the usual cause, and what a person can do. */
import type { Text } from "../../../src/platform/i18n/index.ts";

export type DoctorText = Readonly<Record<"what" | "why" | "hint", Text>>;

type TextPair = readonly [en: string, zh: string];

export function text(what: TextPair, why: TextPair, hint: TextPair): DoctorText {
  return { what: toText(what), why: toText(why), hint: toText(hint) };
}

export function causeText(what: TextPair, hint: TextPair): Omit<DoctorText, "why"> {
  return { what: toText(what), hint: toText(hint) };
}

function toText([en, zh]: TextPair): Text {
  return { en, zh };
}
