/** Compares the student's totals with the right ones. This code is pure. */
import type { Observation } from "storm-lab/lab";
import { countPages, type Request, type Total, type Totals } from "./log.ts";

/** Returns the first difference, or null if there is none. */
export function compareTotals(log: readonly Request[], found: Totals): Observation | null {
  const right = countPages(log);
  const extra = [...found.keys()].find((page) => !right.has(page));
  if (extra !== undefined)
    return addRemark(
      {
        reason: "unknown-page",
        en: `there is a total for ${extra}, which is not one of the viewed pages`,
        zh: `结果里有 ${extra}，但它不是被浏览过的页面`,
      },
      extra.includes("?") && {
        reason: "query-string",
        en: 'The query string, starting at "?", is not part of the page',
        zh: "页面是 ? 之前的部分",
      },
    );
  for (const [page, total] of right) {
    const own = found.get(page);
    const difference = compareTotal(page, total, own);
    if (difference !== null) return addRemark(difference, own !== undefined && explain(log, page, total, own));
  }
  return null;
}

export function compareTotal(page: string, { pv, uv }: Total, found: Total | undefined): Observation | null {
  if (found?.pv === pv && found.uv === uv) return null;
  return {
    reason: "wrong-total",
    en: `${page} should have PV ${pv} and UV ${uv}, but has ${found ? `PV ${found.pv} and UV ${found.uv}` : "no result"}`,
    zh: `${page} 应该是 PV ${pv}、UV ${uv}，实际${found ? `是 PV ${found.pv}、UV ${found.uv}` : "没有结果"}`,
  };
}

export function addRemark(fact: Observation, remark: Observation | false): Observation {
  return remark === false
    ? fact
    : { reason: [fact.reason, remark.reason], en: `${fact.en}. ${remark.en}`, zh: `${fact.zh}。${remark.zh}` };
}

function explain(log: readonly Request[], page: string, right: Total, { pv, uv }: Total): Observation | false {
  const other = log.find((each) => each.page === page && / (302|404)$/.test(each.line));
  if (other !== undefined && pv === right.pv + 1 && uv === right.uv + 1)
    return {
      reason: "status-ignored",
      en: `Was "${other.line}" counted? Its status is not 200`,
      zh: `是否把“${other.line}”也算进去了？它的状态码不是 200`,
    };
  if (pv < right.pv)
    return {
      reason: "missing-views",
      en: "Some views are missing. Do all views of this page reach the same task?",
      zh: "少了一些浏览：这个页面的所有浏览都到达同一个 task 了吗？",
    };
  if (pv > right.pv)
    return {
      reason: "extra-views",
      en: "There are too many views. Is a line read, replayed or added twice?",
      zh: "浏览次数多了：是否有的行被重复读取、重发或累加了？",
    };
  return uv === pv
    ? {
        reason: "visitors-not-distinct",
        en: "A returning visitor must be counted only once",
        zh: "同一个访客多次浏览只算一个",
      }
    : {
        reason: "wrong-visitors",
        en: "UV is the number of distinct visitors to this page",
        zh: "UV 是浏览过这个页面的不同访客的个数",
      };
}
