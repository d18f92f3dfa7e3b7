/** Judges lines such as `task 3: Wuhan=42`, which the exercise prints. This code is pure. */
import type { Observation } from "storm-lab/lab";

/** The names are fixed, so a fields grouping spreads them over several tasks with every seed. */
export const cities = ["Wuhan", "Chengdu", "Beijing", "Harbin", "Lhasa", "Suzhou", "Xiamen", "Dalian"];

export const rightTotals: Observation = {
  en: `the totals of all ${cities.length} cities are correct`,
  zh: `${cities.length} 个城市的总额全部正确`,
};

/** Returns the first fault, or null. `explain` returns the end of the sentence about a wrong total. */
export function findTotalsFault(
  totals: ReadonlyMap<string, number>,
  printed: readonly string[],
  explain: (city: string, total: number) => Observation,
): Observation | null {
  const reports = printed.flatMap((line) => {
    const [, task = "", rest = ""] = /\btask *(\d+) *:(.*)/.exec(line) ?? [];
    return [...rest.matchAll(/(\w+) *= *([^\s,}]+)/g)].map(([, city, total = ""]) => ({ task, city, total }));
  });
  if (reports.length === 0)
    return {
      reason: "no-totals",
      en: 'the program did not print any line like "task 3: Wuhan=42"',
      zh: "没有打印出“task 3: Wuhan=42”这样的行",
    };
  const absent = cities.find((city) => !reports.some((report) => report.city === city));
  if (absent !== undefined)
    return {
      reason: "missing-city",
      en: `no total was printed for ${absent}, which appears in the input file passed as the program's argument`,
      zh: `没有打印 ${absent} 的总额，而程序参数指定的文件里有这个城市`,
    };
  for (const [city, right] of totals) {
    const own = reports.filter((report) => report.city === city);
    const byTask = new Map(own.map(({ task, total }) => [task, `task ${task}: ${total}`]));
    const parts = [...byTask.values()].join(", ");
    if (byTask.size > 1)
      return {
        reason: "split-city",
        en: `${city} should have a total of ${right} in one task, but its sales were split across ${byTask.size} tasks (${parts})`,
        zh: `${city} 应该由一个 task 得出 ${right}，但它的记录去了 ${byTask.size} 个 task（${parts}）`,
      };
    const total = own.at(-1)?.total;
    if (Number(total) === right) continue;
    const cause = explain(city, Number(total));
    return {
      reason: ["wrong-total", cause.reason],
      en: `expected ${right} for ${city}, got ${total}${cause.en}`,
      zh: `${city} 应该是 ${right}，实际是 ${total}${cause.zh}`,
    };
  }
  if (new Set(reports.map(({ task }) => task)).size > 1) return null;
  return {
    reason: "single-task",
    en: `the totals are correct, but they all come from task ${reports[0]?.task}. Several tasks must share the work`,
    zh: `总额正确，但全部来自 task ${reports[0]?.task}。应该由多个 task 分担`,
  };
}
