/** The inputs and judges of the stages that read a file and print their results. This code is pure. */
import { type GeneratedCase, type InputRandom, type Observation, runLinesMax, type Text } from "storm-lab/lab";
import { addRemark, compareTotal, compareTotals } from "./compare-totals.ts";
import { countViews, generateLog, generateTraffic, type Request, rankPages, slideMs, windowMs } from "./log.ts";

/** The result lines of a run, each as its words after the keyword. */
type Results = readonly (readonly string[])[];

export interface FileStage {
  /** How a result line looks, for the student. */
  readonly form: string;
  /** Matches a result line. Its group is the text after the keyword. */
  readonly pattern: RegExp;
  readonly expected: Text;
  readonly generate: (random: InputRandom) => Request[];
  /** Returns the first difference from the right results, or null. */
  readonly compare: (log: readonly Request[], results: Results) => Observation | null;
  /** Returns true if the run need not go on. Default: wait for its end. */
  readonly isComplete?: (log: readonly Request[], results: Results) => boolean;
}

/** Storm closes a window only when a later tuple arrives, so windows that end this late in the log are not judged. */
const openMs = 10_000;

export const fileStages = {
  views: {
    form: "view ID PAGE",
    pattern: /(?:^|\s)view +(\S+ +\S+)\s*$/,
    expected: { en: "the program prints one line for each page view", zh: "每次页面浏览打印一行" },
    generate: generateLog,
    compare: compareViews,
  },
  totals: {
    form: "total PAGE PV UV",
    pattern: /(?:^|\s)total +(\S+ +\d+ +\d+)\s*$/,
    expected: {
      en: "the program prints the PV and UV of each page and of the whole site",
      zh: "每个页面以及全站的 PV 和 UV",
    },
    generate: generateLog,
    compare: comparePrintedTotals,
  },
  top: {
    form: "top END PAGE=PV PAGE=PV PAGE=PV",
    pattern: /(?:^|\s)top +(-?\d+(?: +\S+=\d+)+)\s*$/,
    expected: {
      en: "the program prints the three most viewed pages in each window",
      zh: "每个窗口里浏览最多的三个页面",
    },
    generate: generateTraffic,
    compare: compareTop,
    isComplete: hasAllWindows,
  },
} as const satisfies Record<string, FileStage>;

export function createCase(stage: FileStage, random: InputRandom): GeneratedCase {
  const log = stage.generate(random);
  const right = {
    en: `the results for ${log.length} generated lines are correct`,
    zh: `${log.length} 行新日志的结果都正确`,
  };
  return {
    input: log.map(({ line }) => line),
    isDecided: (printed) =>
      printed.length >= runLinesMax || stage.isComplete?.(log, parseResults(stage.pattern, printed)) === true,
    judge: (printed) => {
      const fault = findFailure(printed) ?? compareResults(stage, log, printed);
      return { met: fault === null, seen: fault ?? right };
    },
  };
}

/** Returns why the run's results cannot count, or null. */
function findFailure(printed: readonly string[]): Observation | null {
  const at = printed.findIndex((line) => /^[✗x] SL-/.test(line));
  if (at >= 0) {
    const error = printed
      .slice(at, at + 2)
      .join(";")
      .slice(2)
      .replaceAll(/\s+/g, " ");
    return {
      reason: ["run-failed", /SL-[A-Z-]+/.exec(error)?.[0]],
      en: `the run failed: ${error}`,
      zh: `运行失败了：${error}`,
    };
  }
  // `local` suggests `storm-lab run` for a program that submits no topology.
  if (printed.some((line) => /topology.*\bstorm-lab run\b/.test(line)))
    return {
      reason: "no-topology",
      en: "the program exited without submitting a topology",
      zh: "程序没有提交 topology",
    };
  if (printed.length < runLinesMax) return null;
  return {
    reason: "too-much-output",
    en: `the program printed more than ${runLinesMax} lines, which is the most that a check reads`,
    zh: `程序打印得太多了，检查最多只读 ${runLinesMax} 行`,
  };
}

function compareResults(
  { form, pattern, compare }: FileStage,
  log: readonly Request[],
  printed: readonly string[],
): Observation | null {
  const results = parseResults(pattern, printed);
  if (results.length > 0) return compare(log, results);
  const near = printed.find((line) => /Exception|^(view|total|top)\b.*\//.test(line));
  return addRemark(
    { reason: "no-results", en: `none of the printed lines has the form "${form}"`, zh: `没有打印出“${form}”格式的行` },
    near !== undefined && { en: `One of them is "${near}"`, zh: `其中一行是“${near}”` },
  );
}

function parseResults(pattern: RegExp, printed: readonly string[]): Results {
  return printed.flatMap((line) => pattern.exec(line)?.[1] ?? []).map((text) => text.split(/ +/));
}

function compareViews(log: readonly Request[], results: Results): Observation | null {
  const [unknown] = results.find(([id]) => !log.some((each) => each.id === id)) ?? [];
  if (unknown !== undefined)
    return {
      reason: "unknown-id",
      en: `the program printed ID ${unknown}, which does not occur in the file passed as its first argument`,
      zh: `打印了 id ${unknown}，但第一个参数指定的文件里没有这个 id`,
    };
  for (const { id, page, isView, line } of log) {
    const pages = results.filter(([own]) => own === id).map(([, own]) => own);
    if (!isView && pages.length > 0)
      return {
        reason: "not-a-view",
        en: `"${line}" is not a page view, but it was printed`,
        zh: `“${line}”不是页面浏览，却被打印了`,
      };
    if (isView && pages.length !== 1)
      return {
        reason: "wrong-view-count",
        en: `"${line}" is a single page view, but it was printed ${pages.length} times`,
        zh: `“${line}”是一次页面浏览，却打印了 ${pages.length} 次`,
      };
    if (isView && pages[0] !== page)
      return {
        reason: "wrong-page",
        en: `the page in "${line}" is ${page}, not ${pages[0]}`,
        zh: `“${line}”的页面是 ${page}，而不是 ${pages[0]}`,
      };
  }
  return null;
}

function comparePrintedTotals(log: readonly Request[], results: Results): Observation | null {
  const found = new Map(results.map(([page = "", pv, uv]) => [page, { pv: Number(pv), uv: Number(uv) }]));
  const site = found.get("site");
  found.delete("site");
  const ofPages = compareTotals(log, found);
  const right = countViews(log);
  const ofSite = compareTotal("site", right, site);
  if (ofPages !== null || ofSite === null) return ofPages;
  if (site !== undefined && site.pv < right.pv)
    return addRemark(ofSite, {
      reason: "partial-site-total",
      en: "Does a single task receive the views of all pages?",
      zh: "有没有一个 task 能看到所有页面的浏览？",
    });
  return addRemark(
    ofSite,
    site?.uv === [...found.values()].reduce((sum, { uv }) => sum + uv, 0) && {
      reason: "summed-visitors",
      en: "That is the sum of the per-page UVs, but someone who visits two pages is still one visitor",
      zh: "这是各页面 UV 之和，但浏览了两个页面的访客仍然只是一个访客",
    },
  );
}

/** The tuples of the open windows are never acked, so a spout that replays them keeps the run going. */
function hasAllWindows(log: readonly Request[], results: Results): boolean {
  const ends = results.map(([end]) => Number(end));
  // A program that prints a window several times may still correct it.
  return new Set(ends).size === ends.length && ends.some((endMs) => endMs > (log.at(-1)?.timeMs ?? 0) - openMs);
}

function compareTop(log: readonly Request[], results: Results): Observation | null {
  const lastMs = log.at(-1)?.timeMs ?? 0;
  const found = new Map(results.map(([end, ...pages]) => [Number(end), pages.join(" ")]));
  const stray = [...found.keys()].find((endMs) => endMs <= 0 || endMs % slideMs !== 0 || endMs > lastMs + windowMs);
  if (stray !== undefined)
    return {
      reason: "wrong-window-end",
      en: `no window should end at ${stray}. Windows end at 5000, 10000 and so on, based on the log's timestamps, which go up to ${lastMs}`,
      zh: `没有在 ${stray} 结束的窗口：窗口按日志里的时间划分，在 5000、10000 等时刻结束，而日志只到 ${lastMs}`,
    };
  const ends = Array.from({ length: Math.floor((lastMs - openMs) / slideMs) }, (_, index) => (index + 1) * slideMs);
  const wrong = ends.find((endMs) => found.get(endMs) !== rankPages(log, endMs));
  if (wrong === undefined) return null;
  const right = rankPages(log, wrong);
  const own = found.get(wrong);
  const fact = {
    reason: "wrong-ranking",
    en: `the window ending at ${wrong} should have "${right}", but has ${own === undefined ? "no line" : `"${own}"`}`,
    zh: `窗口 ${wrong} 应该是“${right}”，实际${own === undefined ? "没有打印" : `是“${own}”`}`,
  };
  const lines = results.filter(([end]) => Number(end) === wrong).length;
  const several = lines > 1 && {
    reason: "partial-ranking",
    en: `This is the last of ${lines} lines for that window. Does each task rank only its own share of the pages?`,
    zh: `这个窗口打印了 ${lines} 行，以上是最后一行：是不是每个 task 只给自己那一部分排了名？`,
  };
  return addRemark(fact, explainRankings(log, ends, found) || several);
}

/** Names a mistake only if it explains all windows, since one window may fit several. */
function explainRankings(
  log: readonly Request[],
  ends: readonly number[],
  found: ReadonlyMap<number, string>,
): Observation | false {
  const hasLength = (lengthMs: number) => ends.every((endMs) => found.get(endMs) === rankPages(log, endMs, lengthMs));
  if (hasLength(slideMs))
    return { reason: "window-too-short", en: "That result covers only 5 seconds", zh: "这只是最近 5 秒的结果" };
  if (hasLength(Infinity))
    return {
      reason: "expired-views",
      en: "That result includes views that have already left the window",
      zh: "这里面还包含已经滑出窗口的浏览",
    };
  const toCounts = (ranking = "") => ranking.replaceAll(/\S+=/g, "");
  return (
    ends.every((endMs) => toCounts(found.get(endMs)) === toCounts(rankPages(log, endMs))) && {
      reason: "wrong-tie-order",
      en: "The counts are correct, but pages with equal PV must be in alphabetical order",
      zh: "计数是对的。PV 相同的页面要按字典序排列",
    }
  );
}
