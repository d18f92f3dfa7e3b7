/** The exercise of this lab: the student's own topology adds up sales by city, at prices that change. */
import {
  type Check,
  createGeneratedCheck,
  type FolderCheckContext,
  type GeneratedCase,
  type InputRandom,
  type Observation,
} from "storm-lab/lab";
import { cities, findTotalsFault, rightTotals } from "./city-totals.ts";

const kinds = ["apple", "banana", "cherry", "grape"];

const causes = {
  noNumber: {
    reason: "not-a-number",
    en: ": a task had no price for a fruit or read the wrong field",
    zh: "：有的 task 不知道水果的价格，或者读错了字段",
  },
  firstPrices: { reason: "stale-prices", en: ", as if the prices had never changed", zh: "，就像价格从来没有变过一样" },
  tooLittle: {
    reason: "total-too-low",
    en: ", which is too low. Does every task receive all the prices it needs and multiply them by the quantity?",
    zh: "，算少了。每个 task 都收到了它需要的每个价格，并乘上了数量吗？",
  },
  tooMuch: {
    reason: "total-too-high",
    en: ", which is too high. Count each sale once, at the most recent price before it",
    zh: "，算多了。每条记录只算一次，按它之前的那个价格计算",
  },
} as const satisfies Record<string, Observation>;

/** Creates the check, which runs `storm-lab local` with `args` and an input file. */
export function createRevenueCheck(...args: readonly string[]): Check<FolderCheckContext> {
  const expected = {
    en: "one task prints the correct revenue for each city, and the cities are spread over several tasks",
    zh: "每个城市的销售额正确，并且只由一个 task 给出；多个 task 分担这些城市",
  };
  return createGeneratedCheck(args, expected, generateMarket);
}

/** Each city buys each fruit at each price. The prices rise, so a task that misses one gets too little. */
export function generateMarket(random: InputRandom): GeneratedCase {
  const fruits = kinds.map((kind) => ({ kind, prices: [random.drawInteger(2, 9), random.drawInteger(10, 19)] }));
  const input: string[] = [];
  const totals = new Map<string, number>();
  const atFirstPrices = new Map<string, number>();
  for (const day of [0, 1]) {
    for (const { kind, prices } of random.shuffle(fruits)) input.push(`price ${kind} ${prices[day]}`);
    for (const { city, kind, prices } of random.shuffle(
      cities.flatMap((city) => fruits.map((fruit) => ({ city, ...fruit }))),
    )) {
      const count = random.drawInteger(2, 9);
      input.push(`sale ${city} ${kind} ${count}`);
      totals.set(city, (totals.get(city) ?? 0) + count * (prices[day] ?? 0));
      atFirstPrices.set(city, (atFirstPrices.get(city) ?? 0) + count * (prices[0] ?? 0));
    }
  }
  const explain = (city: string, total: number): Observation => {
    if (Number.isNaN(total)) return causes.noNumber;
    if (total === atFirstPrices.get(city)) return causes.firstPrices;
    return total < (totals.get(city) ?? 0) ? causes.tooLittle : causes.tooMuch;
  };
  return {
    input,
    judge: (printed) => {
      const fault = findTotalsFault(totals, printed, explain);
      return { met: fault === null, seen: fault ?? rightTotals };
    },
  };
}
