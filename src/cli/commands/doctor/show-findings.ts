/** Shows findings to people, each with its cause, its place and its fix. */

import type { LocalizedFinding } from "../../../../provision/doctor/index.ts";
import { escapeControls } from "../../../platform/base/index.ts";
import { resolve } from "../../../platform/base/paths.ts";
import type { CommandContext } from "../../command.ts";
import type { DoctorTranslator } from "./doctor-texts.ts";

export function showFindings(
  { globals, stdout }: CommandContext,
  localized: readonly LocalizedFinding[],
  t: DoctorTranslator,
): void {
  if (localized.length === 0) {
    stdout.write(`${stdout.style("green", globals.ascii ? "ok" : "✓")} ${t("well")}\n`);
    return;
  }
  const here = `${resolve()}/`;
  const formatText = (text: string) => escapeControls(here === "//" ? text : text.replaceAll(here, ""));
  const explained = new Set<string>();
  for (const { code, severity, what, why, where, fix } of localized) {
    const isError = severity === "error";
    const mark = globals.ascii ? (isError ? "x" : "!") : isError ? "✗" : "⚠";
    stdout.write(`${stdout.style(isError ? "red" : "yellow", mark)} ${code} ${formatText(what)}\n`);
    const lines = [
      [t("why"), why],
      [t("seen"), where],
      [t("fix"), fix],
    ] as const;
    for (const [label, text] of lines.slice(explained.has(code) ? 1 : 0))
      stdout.write(`  ${stdout.style("dim", label)}  ${formatText(text)}\n`);
    explained.add(code);
  }
  const errors = localized.filter(({ severity }) => severity === "error").length;
  if (localized.length > 1) stdout.write(`\n${t("summary", { errors, warnings: localized.length - errors })}\n`);
}
