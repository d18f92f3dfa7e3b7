/** The exercise of the word count: the student's own topology adds up generated sales by city. */
import {
  type Check,
  createGeneratedCheck,
  type FolderCheckContext,
  type GeneratedCase,
  type InputRandom,
  type Observation,
} from "storm-lab/lab";
import { cities, findTotalsFault, rightTotals } from "./city-totals.ts";
import { isWaitingForAcks } from "./missing-acks.ts";

const noAcks = {
  reason: "missing-ack",
  en: "some lines were never acked, so they time out and are added again when they are replayed. A BaseRichBolt must ack every tuple",
  zh: "有的行没有得到 ack，它们会超时，重发之后又被累加一次。BaseRichBolt 必须 ack 每个 tuple",
};

/** Creates the check, which runs `storm-lab local` with `args` and an input file. */
export function createSalesCheck(...args: readonly string[]): Check<FolderCheckContext> {
  const expected = {
    en: "one task prints the correct total for each city, and the cities are spread over several tasks",
    zh: "每个城市的总额正确，并且只由一个 task 给出；多个 task 分担这些城市",
  };
  return createGeneratedCheck(args, expected, generateSales);
}

export function generateSales(random: InputRandom): GeneratedCase {
  const drawAmounts = () => {
    const amounts = Array.from({ length: random.drawInteger(4, 7) }, () => random.drawInteger(10, 500));
    // Two equal lines are two sales.
    return [...amounts, ...amounts.slice(0, 1)];
  };
  const sales = new Map(cities.map((city) => [city, drawAmounts()]));
  const totals = new Map([...sales].map(([city, amounts]) => [city, sum(amounts)]));
  const explain = (city: string, total: number) => explainTotal(total, sales.get(city) ?? []);
  const input = random.shuffle([...sales].flatMap(([city, amounts]) => amounts.map((amount) => `${city} ${amount}`)));
  // Without acks, the lab's spout replays for ever.
  const lacksAcks = (printed: readonly string[]) =>
    isWaitingForAcks(printed) || printed.filter((line) => line.startsWith("failed: ")).length >= input.length;
  return {
    input,
    isDecided: lacksAcks,
    judge: (printed) => {
      const fault = lacksAcks(printed) ? noAcks : findTotalsFault(totals, printed, explain);
      return { met: fault === null, seen: fault ?? rightTotals };
    },
  };
}

function explainTotal(total: number, amounts: readonly number[]): Observation {
  const times = total / sum(amounts);
  if (times > 1 && Number.isInteger(times))
    return {
      reason: "added-repeatedly",
      en: `: each sale was added ${times} times`,
      zh: `：每条记录都加了 ${times} 次`,
    };
  if (total === amounts.length)
    return { reason: "counted-sales", en: ", which is the number of sales in that city", zh: "，这是它的记录条数" };
  if (amounts.includes(total))
    return { reason: "single-sale", en: ", which is the amount of a single sale", zh: "，这只是其中一条记录的金额" };
  return { en: "", zh: "" };
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((total, amount) => total + amount, 0);
}
