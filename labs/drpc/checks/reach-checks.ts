/** Checks the student's function `reach` by its answers, as it grows from one counting task to several. */
import { type Check, type Observation, refuse, type StepVerdict, type Text } from "storm-lab/lab";
import { followersOf, reachOf, tweetersOf } from "../solution/follower-graph.ts";
import {
  createFunctionCheck,
  explainLastBolt,
  formatGrouping,
  noAnswer,
  type RunningFunction,
} from "./function-check.ts";

export const url = "http://baidu.com";
const urls = [url, "https://storm.apache.org"];
/** The position of PartialUniquer in the chain. */
const counterIndex = 2;
const nothing = { en: "", zh: "" };

export const checkBatch = createReachCheck(
  { en: 'function "reach" returns the correct results for two URLs', zh: "reach 对两个网页都给出正确的结果" },
  async (running) => {
    if (running.chain.length <= counterIndex)
      return refuse("missing-bolt", "the chain has no bolt after GetFollowers", "GetFollowers 后面还没有 bolt");
    return judgeInTurn(running);
  },
);

export const checkShared = createReachCheck(
  {
    en: "sequential calls return correct results, but concurrent calls return a wrong one",
    zh: "依次调用时结果正确，同时调用时结果出错",
  },
  async (running) => {
    const inTurn = await judgeInTurn(running);
    if (!inTurn.met) return inTurn;
    const answers = await Promise.all(urls.map(running.call));
    if (answers.includes(null)) return noAnswer;
    const seen = {
      reason: "concurrent-results",
      en: `sequential calls returned ${urls.map(reachOf).join(" and ")}; concurrent calls returned ${answers.join(" and ")}`,
      zh: `依次调用：${urls.map(reachOf).join(" 和 ")}；同时调用：${answers.join(" 和 ")}`,
    };
    return answers.join() === urls.map(reachOf).join() ? { met: false, seen } : { met: true, seen, actual: "2" };
  },
);

export const checkParts = createReachCheck(
  {
    en: "several tasks count, a final bolt sums their counts, and calls share no state",
    zh: "多个 task 计数，最后一个 bolt 求和，各次调用不共用状态",
  },
  // Without a fields grouping, a person is counted at least once, and at most once for each tuple.
  (running) => judgeParts(running, countTuples),
);

export const checkOnce = createReachCheck(
  {
    en: "each call is spread over several tasks, and the results are correct",
    zh: "多个 task 分担每一次调用，并且结果正确",
  },
  async (running) => {
    const verdict = await judgeParts(running, reachOf);
    if (!verdict.met || running.chain[counterIndex]?.fields.includes("follower") === true) return verdict;
    return refuse(
      "single-task-per-call",
      `${verdict.seen.en}, but a single task handles the whole call. Add the "follower" field to the grouping`,
      `${verdict.seen.zh}，但整个调用都由一个 task 计数。请同时按字段 follower 分组`,
    );
  },
);

function createReachCheck(expected: Text, judge: (running: RunningFunction) => Promise<StepVerdict>): Check {
  return createFunctionCheck({ name: "reach", expected, where: `storm-lab drpc call reach ${url}`, judge });
}

async function judgeInTurn({ call, chain }: RunningFunction): Promise<StepVerdict> {
  for (const page of urls) {
    const answer = await call(page);
    if (answer === null) return noAnswer;
    if (answer !== `${reachOf(page)}`)
      return {
        met: false,
        seen: describeAnswer(page, answer, explainLastBolt(chain) ?? explainCount(page, Number(answer))),
      };
  }
  return { met: true, seen: describeAnswer(url, `${reachOf(url)}`) };
}

/** Makes concurrent calls. `findMax` returns the highest acceptable answer for a page. */
async function judgeParts({ call, chain }: RunningFunction, findMax: (page: string) => number): Promise<StepVerdict> {
  const counter = chain[counterIndex];
  if (counter === undefined || counter.tasks < 2)
    return refuse("single-task", "the counting bolt has only one task", "只有一个 task 在计数");
  if (counter === chain.at(-1))
    return refuse("missing-aggregator", "no bolt sums the partial counts", "还没有 bolt 把各个 task 的计数相加");
  const answers = await Promise.all(urls.map(call));
  if (answers.includes(null)) return noAnswer;
  const grouping = {
    reason: "counter-grouping",
    en: `; the counting bolt has ${counter.tasks} tasks and uses ${formatGrouping(counter)} grouping`,
    zh: `；${counter.tasks} 个 task 在计数，grouping 是 ${formatGrouping(counter)}`,
  };
  for (const [index, page] of urls.entries()) {
    const count = Number(answers[index]);
    if (count >= reachOf(page) && count <= findMax(page)) continue;
    const isFromGrouping = counter.grouping === "all" || (count > reachOf(page) && count <= countTuples(page));
    const sharing = {
      reason: "shared-set",
      en: ". Two calls ran concurrently. Do they still share the set?",
      zh: "。两次调用是同时进行的：它们是不是还在共用集合？",
    };
    const cause = isFromGrouping ? grouping : (explainLastBolt(chain) ?? sharing);
    return { met: false, seen: describeAnswer(page, `${answers[index]}`, cause) };
  }
  return { met: true, seen: describeAnswer(url, `${answers[0]}`, grouping) };
}

function countTuples(page: string): number {
  return tweetersOf(page).flatMap(followersOf).length;
}

function explainCount(page: string, count: number): Observation {
  if (count === countTuples(page))
    return {
      reason: "counted-tuples",
      en: ". That is the number of tuples, but some people appear more than once",
      zh: "。这是 tuple 的个数，可是有些人会出现不止一次",
    };
  if (count > countTuples(page))
    return {
      reason: "stale-set",
      en: ". That is more than the number of tuples in the call. Does the set still contain people from another call?",
      zh: "。这比本次调用的 tuple 还多：集合里是不是有其他调用的粉丝？",
    };
  if (count === 1)
    return {
      reason: "early-emit",
      en: ". Does the bolt collect the followers and emit only in finishBatch?",
      zh: "。bolt 收集的是粉丝吗？是不是只在 finishBatch 里发出结果？",
    };
  return nothing;
}

function describeAnswer(page: string, answer: string, more: Observation = nothing): Observation {
  const right = reachOf(page);
  const wrong: Observation =
    answer === `${right}` ? nothing : { reason: "wrong-result", en: ` instead of ${right}`, zh: `，而不是 ${right}` };
  return {
    reason: [wrong.reason, more.reason],
    en: `function "reach" returned ${answer} for ${page}${wrong.en}${more.en}`,
    zh: `${page} 的 reach 结果是 ${answer}${wrong.zh}${more.zh}`,
  };
}
