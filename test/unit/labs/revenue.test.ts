/** Tests the judge of lab 3's exercise with a model of a bolt that has three tasks. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { generateMarket } from "../../../labs/groupings/checks/revenue.ts";
import { createInputRandom } from "../../../src/teaching/lab-engine/index.ts";
import { assertFailure } from "./assert-failure.ts";

/** Returns the tasks that get the line with these words and this index. */
type Grouping = (words: readonly string[], index: number) => readonly number[];

const all: Grouping = () => [0, 1, 2];
const global: Grouping = () => [0];
const shuffle: Grouping = (_words, index) => [index % 3];
const groupBy =
  (field: number): Grouping =>
  (words) => [(words[field] ?? "").charCodeAt(0) % 3];
const byCity = groupBy(1);

function addUp(input: readonly string[], ofPrices: Grouping, ofSales: Grouping, noPrice = 0): string[] {
  const values = new Map<string, number>();
  return input.flatMap((line, index) => {
    const words = line.split(" ");
    const number = Number(words.at(-1));
    if (words[0] === "price") {
      for (const task of ofPrices(words, index)) values.set(`${task} ${words[1]}`, number);
      return [];
    }
    return ofSales(words, index).map((task) => {
      const key = `task ${task}: ${words[1]}`;
      values.set(key, (values.get(key) ?? 0) + number * (values.get(`${task} ${words[2]}`) ?? noPrice));
      return `${key}=${values.get(key)}`;
    });
  });
}

it("the market exposes each wrong grouping of either stream, and prices that never change", () => {
  for (let seed = 0; seed < 20; seed++) {
    const { input, judge } = generateMarket(createInputRandom(seed));
    const explain = (...args: Parameters<typeof addUp>) => judge(addUp(...args)).seen;
    assert.equal(judge(addUp(input, all, byCity)).met, true);
    for (const wrong of [shuffle, global, groupBy(1)]) {
      assertFailure(explain(input, wrong, byCity), "total-too-low");
      assertFailure(explain(input, wrong, byCity, Number.NaN), "not-a-number");
    }
    for (const wrong of [shuffle, all, groupBy(2)]) assertFailure(explain(input, all, wrong), "split-city");
    assertFailure(explain(input, global, global), "single-task", 0);
    const withFirstPrices = input.filter((line, index) => index < 4 || line.startsWith("sale"));
    assertFailure(explain(withFirstPrices, all, byCity), "stale-prices");
    assertFailure(explain([...input, ...input], all, byCity), "total-too-high");
  }
});
