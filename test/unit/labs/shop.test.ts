/** Tests the judge of lab 4's exercise with each load that the lab can draw. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { drawLoad, judgeSizes, type Load } from "../../../labs/parallelism/checks/shop.ts";
import { assertFailure } from "./assert-failure.ts";

const loads = Array.from({ length: 180 }, (_, seed) => drawLoad(seed));

function countNeeded({ orders, stock, pay }: Load): number[] {
  return [stock, pay].map((waitMs) => Math.ceil((orders * waitMs) / 1000));
}

it("no answer fits more than one load in ninety", () => {
  assert.equal(new Set(loads.map((load) => countNeeded(load).join())).size, 90);
});

it("only the fewest executors that keep up pass, with any number of tasks that spreads well", () => {
  for (const load of loads) {
    const [stock = 0, pay = 0] = countNeeded(load);
    const judge = (executors: number, tasks: number) => {
      const bolts = [
        { boltId: "stock", executors: stock, tasks: stock },
        { boltId: "pay", executors, tasks },
      ];
      const { met, seen } = judgeSizes(load, bolts);
      return met ? undefined : seen;
    };
    for (const tasks of [pay, 3 * pay, 30 * pay + 1]) assert.equal(judge(pay, tasks), undefined);
    assertFailure(judge(pay, 2), "too-few-tasks", "pay", 2, 2);
    assertFailure(judge(pay - 1, pay), "too-few-executors");
    assertFailure(judge(pay + 1, pay + 1), "too-many-executors");
    assertFailure(judge(pay, pay + 1), "uneven-tasks", "pay", pay + 1, pay, 2);
    assertFailure(judgeSizes(load, []).seen, "missing-bolt", "stock");
  }
});
