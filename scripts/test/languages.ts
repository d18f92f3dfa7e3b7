/** Gives each slow test file English or Chinese, so that a test that quotes a message fails. */
import { createHash } from "node:crypto";
import type { Language } from "../../src/platform/i18n/index.ts";
import { getTier } from "./tiers.ts";

/** `choice` is a language or a seed. Quick files and simulations stay in English, like the golden texts. */
export function chooseLanguage(file: string, choice: string): Language {
  if (getTier(file) === "quick" || !/^test\/(e2e|hosts|interop|windows|binary|web|tui)\//.test(file)) return "en";
  if (choice === "en" || choice === "zh") return choice;
  // Two consecutive seeds give each file both languages.
  return (createHash("sha256").update(file).digest().readUInt8() + Number(choice)) % 2 === 0 ? "en" : "zh";
}
