/** Checks the student's function `reach` by its answers, as it grows from one counting task to several. */
import { type Check, refuse, type StepVerdict, type Text } from "storm-lab/lab";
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
  { en: "reach gives the right answers for two pages", zh: "reach 对两个网页都给出正确的结果" },
  async (running) => {
    if (running.chain.length <= counterIndex)
      return refuse("the chain has no bolt after GetFollowers", "GetFollowers 后面还没有 bolt");
    return judgeInTurn(running);
  },
);

export const checkShared = createReachCheck(
  {
    en: "right answers one after the other, but a wrong one at the same time",
    zh: "依次调用时结果正确，同时调用时结果出错",
  },
  async (running) => {
    const inTurn = await judgeInTurn(running);
    if (!inTurn.met) return inTurn;
    const answers = await Promise.all(urls.map(running.call));
    if (answers.includes(null)) return noAnswer;
    const seen = {
      en: `one after the other: ${urls.map(reachOf).join(" and ")}; at the same time: ${answers.join(" and ")}`,
      zh: `依次调用：${urls.map(reachOf).join(" 和 ")}；同时调用：${answers.join(" 和 ")}`,
    };
    return answers.join() === urls.map(reachOf).join() ? { met: false, seen } : { met: true, seen, actual: "2" };
  },
);

export const checkParts = createReachCheck(
  {
    en: "several tasks count, a last bolt adds up, and calls share nothing",
    zh: "多个 task 计数，最后一个 bolt 求和，各次调用不共用状态",
  },
  // Without a fields grouping, a person is counted at least once, and at most once for each tuple.
  (running) => judgeParts(running, countTuples),
);

export const checkOnce = createReachCheck(
  { en: "several tasks share each call, and the answers are right", zh: "多个 task 分担每一次调用，并且结果正确" },
  async (running) => {
    const verdict = await judgeParts(running, reachOf);
    if (!verdict.met || running.chain[counterIndex]?.fields.includes("follower") === true) return verdict;
    return refuse(
      `${verdict.seen.en}, but one task counts the whole call. Group by the field follower, too`,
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
  if (counter === undefined || counter.tasks < 2) return refuse("only one task counts", "只有一个 task 在计数");
  if (counter === chain.at(-1))
    return refuse("no bolt adds up the tasks' counts", "还没有 bolt 把各个 task 的计数相加");
  const answers = await Promise.all(urls.map(call));
  if (answers.includes(null)) return noAnswer;
  const grouping = {
    en: `; ${counter.tasks} tasks count, with the grouping ${formatGrouping(counter)}`,
    zh: `；${counter.tasks} 个 task 在计数，grouping 是 ${formatGrouping(counter)}`,
  };
  for (const [index, page] of urls.entries()) {
    const count = Number(answers[index]);
    if (count >= reachOf(page) && count <= findMax(page)) continue;
    const isFromGrouping = counter.grouping === "all" || (count > reachOf(page) && count <= countTuples(page));
    const sharing = {
      en: ". Two calls ran at once: do they still share the set?",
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

function explainCount(page: string, count: number): Text {
  if (count === countTuples(page))
    return {
      en: ". That is the number of tuples, but some people come twice",
      zh: "。这是 tuple 的个数，可是有些人会出现不止一次",
    };
  if (count > countTuples(page))
    return {
      en: ". That is more than the call has tuples: does the set hold people of another call?",
      zh: "。这比本次调用的 tuple 还多：集合里是不是有其他调用的粉丝？",
    };
  if (count === 1)
    return {
      en: ". Does the bolt collect the follower, and emit only in finishBatch?",
      zh: "。bolt 收集的是粉丝吗？是不是只在 finishBatch 里发出结果？",
    };
  return nothing;
}

function describeAnswer(page: string, answer: string, more: Text = nothing): Text {
  const right = reachOf(page);
  const wrong = answer === `${right}` ? nothing : { en: `, not ${right}`, zh: `，而不是 ${right}` };
  return {
    en: `reach says ${answer} for ${page}${wrong.en}${more.en}`,
    zh: `${page} 的 reach 结果是 ${answer}${wrong.zh}${more.zh}`,
  };
}
