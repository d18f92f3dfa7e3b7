/**
 * The input and the judge of a trial, which tests one submitted topology. Its ids and pages have a tag of their own, so
 * the rows, offsets and states of earlier attempts cannot change its verdict. This code is pure.
 */
import { createInputRandom, type Observation } from "storm-lab/lab";
import { addRemark, compareTotal, compareTotals } from "./compare-totals.ts";
import { countPages, countViews, generateLog, LogWriter, type Request, type Total } from "./log.ts";

export interface CrashTestLog {
  /** Each page begins with `/TAG/`. */
  readonly tag: string;
  /** The lines before the kill. A trial without a kill sends only these. */
  readonly before: readonly Request[];
  /** The lines in flight at the kill. Each has its own page, so that no later write repairs its row. */
  readonly during: readonly Request[];
  readonly after: readonly Request[];
}

export interface Row extends Total {
  readonly page: string;
}

export interface Difference {
  readonly seen: Observation;
  /** True means that the last line has no row yet, so the topology may still be catching up. */
  readonly isBehind: boolean;
}

export function generateCrashTestLog(seed: number): CrashTestLog {
  const random = createInputRandom(seed);
  // MySQL's usual collations ignore case, so the tag has no capitals.
  const tag = seed.toString(36);
  const writer = new LogWriter(random, tag);
  const before = [...generateLog(random, writer), writer.write("/pay", 1)];
  const during = [1, 2, 3, 4].map((number) => writer.write(`/order/${number}`, number));
  const resent = before.filter(({ page, isView }) => isView && page.endsWith("/cart"));
  // Each page ends with a new visitor. So a count that ends too high is not right on its way there.
  const after = [
    ...resent,
    writer.write("/cart", 30),
    writer.write("/home", 1),
    writer.write("/home", 30),
    writer.write("/bye", 1),
  ];
  return { tag, before, during, after };
}

/** Returns null if the rows are right for the lines before the kill. */
export function compareBeforeKill({ before }: CrashTestLog, rows: readonly Row[]): Difference | null {
  return compareRows(before, rows, () => compareTotals(before, new Map(rows.map((row) => [row.page, row]))));
}

/** Returns null if the rows are right for all lines. */
export function compareAfterKill(log: CrashTestLog, rows: readonly Row[]): Difference | null {
  const all = [...log.before, ...log.during, ...log.after];
  return compareRows(all, rows, () => {
    // The home page comes first, because a forgotten total also spoils the page with the repeated lines.
    const pages = [...countPages(all)].sort(([a], [b]) => Number(b.endsWith("/home")) - Number(a.endsWith("/home")));
    for (const [page, right] of pages) {
      const found = rows.find((row) => row.page === page);
      const fact = compareTotal(page, right, found);
      if (fact !== null)
        return addRemark(
          {
            reason: ["after-kill", fact.reason],
            en: `after the workers were killed, ${fact.en}`,
            zh: `杀掉 worker 之后，${fact.zh}`,
          },
          explainKill(log, page, right, found ?? { pv: 0, uv: 0 }),
        );
    }
    return null;
  });
}

function compareRows(
  sent: readonly Request[],
  rows: readonly Row[],
  compare: () => Observation | null,
): Difference | null {
  for (const [page, { length }] of Map.groupBy(rows, (row) => row.page))
    if (length > 1)
      return {
        isBehind: false,
        seen: {
          reason: "duplicate-rows",
          en: `${page} has ${length} rows instead of one`,
          zh: `${page} 应该只有一行，实际有 ${length} 行`,
        },
      };
  const last = sent.at(-1)?.page;
  if (rows.some(({ page }) => page === last)) {
    const seen = compare();
    return seen && { isBehind: false, seen };
  }
  const seen = {
    reason: "missing-rows",
    en: `${sent.length} lines were sent to Kafka; the table has ${rows.length} of their pages so far, but not the last one, ${last}`,
    zh: `已向 Kafka 发送 ${sent.length} 行日志，表里有 ${rows.length} 行结果，但还没有最后一个页面 ${last} 的结果`,
  };
  return { isBehind: true, seen };
}

function explainKill(
  { before, during, after }: CrashTestLog,
  page: string,
  right: Total,
  { pv, uv }: Total,
): Observation | false {
  const select = (log: readonly Request[]) => log.filter((each) => each.page === page);
  if (pv > right.pv)
    return select(after).some((each) => before.includes(each))
      ? {
          reason: "duplicates-counted",
          en: "Its earlier lines were sent again with the same IDs",
          zh: "这个页面之前的日志又来了一遍，id 和原来相同",
        }
      : { reason: "replay-counted", en: "A line was counted more than once", zh: "有的行被算了不止一次" };
  if (select(during).length > 0)
    return {
      reason: "in-flight-lost",
      en:
        "Its line was in flight when the workers were killed. " +
        "If this persists, either the line was not replayed or the replay was treated as already counted",
      zh: "worker 被杀时，这一行日志正在处理中。如果一直这样，说明它没有被重发，或者重发后被当成已经算过了",
    };
  if (pv === countViews(select(after)).pv)
    return {
      reason: "state-lost",
      en: "That covers only the lines sent afterwards, so the earlier total was lost",
      zh: "这只是之后到来的浏览：之前的总数丢了",
    };
  if (pv !== right.pv) return false;
  return uv > right.uv
    ? {
        reason: "visitors-lost",
        en: "An earlier visitor returned and was counted again",
        zh: "之前来过的访客又来了，被重复计算了",
      }
    : {
        reason: "missing-visitors",
        en: "Some visitors are missing, although all views were counted",
        zh: "浏览次数是对的，但少了一些访客",
      };
}
