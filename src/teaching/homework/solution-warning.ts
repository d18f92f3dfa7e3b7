/** Warns a teacher whose lab might give a correct program a wrong mark. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";
import type { Homework } from "./homework-file.ts";
import type { SolutionRun } from "./run-check.ts";

/**
 * Returns a warning if the expected result can differ between runs, or else null. `written` is the lab as lab.yaml
 * defines it.
 */
export function findSolutionWarning(written: Homework, { homework, reports }: SolutionRun): Text | null {
  const { result, key } = homework;
  const compared = [...reports.values()].flatMap((report) => report.compared);
  const comparesRunningTotals = typeof key !== "number" && compared.some((each) => each.key !== undefined);
  if (comparesRunningTotals || compared.some(({ dependsOn }) => dependsOn !== undefined))
    return {
      en: `The expected result "${result}" depends on the timing or order of the tuples, so a correct program may lose points. \
For totals, set key in lab.yaml to the number of key fields. Otherwise, state the required order in the task.`,
      zh: `期望的结果 "${result}" 取决于 tuple 的时间或顺序，所以正确的程序也可能丢分。\
如果是求总数，请在 lab.yaml 里把 key 设为 key 字段的个数；否则请在题目里写明要求的顺序。`,
    };
  if (key === written.key) return null;
  return {
    en:
      `The tuples that reach "${result}" are running totals and depend on timing, so only the last one for each key is ` +
      `compared. Confirm this with "key: ${key}" in lab.yaml, or set "key: none" to compare every tuple.`,
    zh: `到达 "${result}" 的 tuple 是累计值，取决于时间，所以每个 key 只比较最后一个。\
请在 lab.yaml 里写上 "key: ${key}" 来确认；要比较每个 tuple，就写 "key: none"。`,
  };
}
