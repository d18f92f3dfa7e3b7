/** The exercise of the DRPC lab: the student's own function finds the winners of generated votes. */
import {
  createInputRandom,
  deriveSeed,
  type InputRandom,
  type Observation,
  refuse,
  type StepVerdict,
} from "storm-lab/lab";
import {
  type ChainBolt,
  createFunctionCheck,
  explainLastBolt,
  formatGrouping,
  noAnswer,
  type RunningFunction,
} from "./function-check.ts";

/** The votes of each name, with the winner first. */
type Tally = readonly (readonly [name: string, votes: number])[];

const surnames = ["li", "wang", "zhang", "liu", "chen", "yang", "zhao", "wu"];
const concurrentCalls = 8;

export const checkWinner = createFunctionCheck({
  name: "winner",
  expected: {
    en: 'function "winner" returns the correct results for generated calls, including concurrent ones',
    zh: "winner 能正确回答随机生成的调用，同时调用也不出错",
  },
  where: 'storm-lab drpc call winner "li wang li"',
  judge: async (running, context) => judgeWinner(running, createInputRandom(await deriveSeed(context))),
});

export async function judgeWinner({ chain, call }: RunningFunction, random: InputRandom): Promise<StepVerdict> {
  if (!chain.slice(1).some(({ tasks }) => tasks > 1))
    return refuse(
      "single-task",
      "every bolt after the first has only one task",
      "第一个 bolt 之后，没有哪个 bolt 有多个 task",
    );
  let calls = 0;
  const drawTally = (most: number, names: number): Tally => {
    // Each call has its own names, so an answer shows if it has votes of another call.
    calls++;
    return random
      .shuffle(surnames)
      .slice(0, names)
      .map((name, rank) => [`${name}${calls}`, most - rank * random.drawInteger(2, 4)]);
  };
  const rounds = [
    // As texts, the counts of the losers are greater than the winner's.
    [drawTally(random.drawInteger(100, 101), surnames.length)],
    // Most tasks get no vote.
    [drawTally(random.drawInteger(2, 9), 1)],
    Array.from({ length: concurrentCalls }, () => drawTally(random.drawInteger(30, 90), surnames.length)),
  ];
  const ask = (tally: Tally) =>
    call(random.shuffle(tally.flatMap(([name, votes]) => Array<string>(votes).fill(name))).join(" "));
  for (const round of rounds) {
    const answers = await Promise.all(round.map(ask));
    for (const [index, tally] of round.entries()) {
      const answer = answers[index] ?? null;
      const right = tally[0]?.join("=");
      if (answer === null || answer === right) continue;
      const cause = explainAnswer(answer, tally, chain);
      const when =
        round.length > 1
          ? {
              en: "sequential calls were correct, but a concurrent call was not: ",
              zh: "单独调用时正确，但同时调用时：",
            }
          : { en: "", zh: "" };
      return refuse(
        ["wrong-result", cause.reason],
        `${when.en}expected ${right}, got "${answer}"${cause.en}`,
        `${when.zh}应该是 ${right}，实际是“${answer}”${cause.zh}`,
      );
    }
    if (answers.includes(null)) return round === rounds[0] ? noAnswer : reportLateSilence(round.length);
  }
  return { met: true, seen: { en: `all ${calls} results are correct`, zh: `${calls} 次调用的结果全部正确` } };
}

function reportLateSilence(calls: number): StepVerdict {
  const which =
    calls > 1
      ? { en: "one of several concurrent calls", zh: "同时发出的调用中有的" }
      : {
          en: "a call with only one name, which leaves some tasks without any votes,",
          zh: "只有一个名字的调用（有的 task 收不到票）",
        };
  return {
    ...refuse(
      ["no-response", calls > 1 ? "concurrent-call" : "single-name"],
      `the first result was correct, but ${which.en} has not returned yet`,
      `第一次调用的结果正确，但${which.zh}还没有得到结果`,
    ),
    isUnfinished: true,
  };
}

function explainAnswer(answer: string, tally: Tally, chain: readonly ChainBolt[]): Observation {
  const [, name = "", count] = /^(\w*)=(-?\d+)$/.exec(answer) ?? [];
  const votes = new Map(tally).get(name);
  if (votes === undefined && surnames.includes(name.replace(/\d+$/, "")))
    return {
      reason: "shared-state",
      en: `. "${name}" comes from another call, so the calls share state`,
      zh: `。${name} 来自另一次调用，说明各次调用共用了状态`,
    };
  if (votes !== undefined && Number(count) > votes)
    return {
      reason: "excess-votes",
      en: `. "${name}" has only ${votes} votes, so some were counted twice or were left over from an earlier call`,
      zh: `。${name} 只有 ${votes} 票：有的票数了不止一次，或者是之前的调用留下的`,
    };
  const lastBolt = explainLastBolt(chain);
  if (lastBolt !== null) return lastBolt;
  if (votes === undefined)
    return {
      reason: "wrong-format",
      en: ", which is not of the form NAME=COUNT with a name from the call",
      zh: "，不符合“本次调用里的名字=票数”的格式",
    };
  if (Number(count) === votes)
    return {
      reason: "not-the-winner",
      en: ". That count is correct, but it is not the highest",
      zh: "。这个票数没错，但它不是所有人里最高的",
    };
  const groupings = chain.slice(1).map(formatGrouping).join(", ");
  // With these groupings, all votes of a name normally reach one task.
  const shared: Observation = chain.slice(1).every(({ tasks, grouping }) => tasks === 1 || grouping === "fields")
    ? {
        reason: "shared-variable",
        en: ". If they are correct, check whether the tasks share a variable, such as a static field",
        zh: "。如果它们没错：各个 task 是否共用了一个变量，例如 static 字段？",
      }
    : { en: "", zh: "" };
  return {
    reason: ["partial-count", shared.reason],
    en: `. That is only some of the ${votes} votes for "${name}"; the groupings are ${groupings}${shared.en}`,
    zh: `。${name} 共有 ${votes} 票，这只是其中一部分；各 bolt 的 grouping 是 ${groupings}${shared.zh}`,
  };
}
