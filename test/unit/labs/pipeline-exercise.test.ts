/** Tests the judge of the pipeline lab's exercise with models of right and wrong programs. */

import assert from "node:assert/strict";
import { it } from "node:test";
import {
  compareAfterKill,
  compareBeforeKill,
  type Delivery,
  formatDelivery,
  generateDeliveryPlan,
} from "../../../labs/pipeline/checks/deliveries.ts";
import { sumOrders } from "../../../labs/pipeline/checks/totals.ts";
import { assertFailure } from "./assert-failure.ts";

const trials = Array.from({ length: 20 }, (_, seed) => generateDeliveryPlan(seed));

function aggregate(deliveries: readonly Delivery[], combine: (old: number, minutes: number) => number = Math.max) {
  const values = new Map<string, number>();
  for (const { shop, minutes } of deliveries) {
    const old = values.get(shop);
    values.set(shop, old === undefined ? minutes : combine(old, minutes));
  }
  return values;
}

it("the deliveries accept a lasting maximum, with or without a replay, and beside the shops of other trials", () => {
  for (const trial of trials) {
    const { before } = trial;
    const after = [...trial.inFlight, ...trial.after];
    assert.equal(compareBeforeKill(trial, aggregate(before)), null);
    assert.equal(compareAfterKill(trial, aggregate([...before, ...after])), null);
    assert.equal(
      compareAfterKill(trial, aggregate(trials.flatMap((each) => [...each.after, ...each.inFlight, ...each.before]))),
      null,
    );
    assert.equal(compareAfterKill(trial, aggregate([...before, ...before, ...after])), null);
    assert.equal(sumOrders([...before, ...after].map(formatDelivery)).size, 18, "the lab's parser accepts each shop");
  }
});

it("the deliveries name each wrong aggregate", () => {
  for (const trial of trials) {
    const judge = (combine: (old: number, minutes: number) => number) =>
      compareBeforeKill(trial, aggregate(trial.before, combine))?.seen;
    const wrong: readonly [(old: number, minutes: number) => number, string][] = [
      [(old, minutes) => old + minutes, "summed"],
      [(_old, minutes) => minutes, "latest-value"],
      [Math.min, "first-value"],
      [(old, minutes) => (`${old}` > `${minutes}` ? old : minutes), "first-value"],
    ];
    for (const [combine, reason] of wrong) assertFailure(judge(combine), reason);
  }
});

it("the deliveries expose a maximum in memory at every moment after the kill", () => {
  for (const trial of trials) {
    const { before, after } = trial;
    const judge = (count: number) =>
      compareAfterKill(
        trial,
        new Map([...aggregate(before), ...aggregate([...trial.inFlight, ...after.slice(0, count)])]),
      );
    for (const count of after.keys()) assert.equal(judge(count)?.isBehind, true);
    assertFailure(judge(after.length)?.seen, ["after-kill", "state-lost"]);
  }
});

it("the deliveries expose a value that is never replaced after the kill", () => {
  for (const trial of trials) {
    const found = new Map([...aggregate(trial.after), ...aggregate([...trial.before, ...trial.inFlight])]);
    assertFailure(
      compareAfterKill(trial, found)?.seen,
      "wrong-maximum",
      trial.before.find(({ shop }) => shop.startsWith("Suzhou"))?.shop ?? "Suzhou",
    );
  }
});

it("the deliveries expose a delivery that is lost in flight, and updates that overlap", () => {
  for (const trial of trials) {
    const { before, after } = trial;
    assertFailure(compareAfterKill(trial, aggregate([...before, ...after]))?.seen, "in-flight-lost");
    // An update that overlaps the previous one of its shop overwrites it.
    const kept = before.filter(({ shop }, index) => shop !== before[index + 1]?.shop || index < 18);
    assertFailure(compareBeforeKill(trial, aggregate(kept))?.seen, "lost-update");
  }
});
