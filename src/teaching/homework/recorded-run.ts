/** Turns the check of one input into a run for the lab report. This code is pure. */
import type { Language } from "../../platform/i18n/index.ts";
import { formatValues } from "../../storm/results/format.ts";
import type { RecordedRun } from "../lab-engine/index.ts";
import type { JudgedReport } from "./check-output.ts";
import { describeMissingResult, findLabResult } from "./compare-results.ts";
import type { Homework } from "./homework-file.ts";

const rowsMax = 20;

export function toRecordedRun(
  input: string,
  homework: Homework,
  { components = [], outcome }: JudgedReport,
): RecordedRun {
  const name = homework.result;
  const result = findLabResult(outcome, homework);
  const formatIn = (language: Language) =>
    result === undefined
      ? describeMissingResult(outcome, name)[language]
      : formatValues({ [name]: result }, { language, rowsMax }).join("\n");
  return { name: input, components, output: { en: formatIn("en"), zh: formatIn("zh") } };
}
