/** Tests the search of lab 12's exercise with right and wrong ways to add a batch. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { generateBatches, searchFailures } from "../../../labs/exactly-once/checks/failure-search.ts";
import { createInputRandom } from "../../../src/teaching/lab-engine/index.ts";
import { assertFailure } from "./assert-failure.ts";

interface Database {
  get(key: string): readonly number[];
  put(key: string, ...numbers: number[]): void;
}
type Purchases = readonly (readonly [customer: string, points: number])[];
type AddBatch = (txid: number, purchases: Purchases, database: Database) => void;

const sumFirst =
  (add: AddBatch): AddBatch =>
  (txid, purchases, database) => {
    const sums = new Map<string, number>();
    for (const [name, points] of purchases) sums.set(name, (sums.get(name) ?? 0) + points);
    add(txid, [...sums], database);
  };

const addBlindly: AddBatch = (_txid, purchases, database) => {
  for (const [name, points] of purchases) database.put(name, (database.get(name)[0] ?? 0) + points);
};

const skipByRow: AddBatch = (txid, purchases, database) => {
  for (const [name, points] of purchases) {
    const [total = 0, last] = database.get(name);
    if (last !== txid) database.put(name, total + points, txid);
  }
};

const undoByRow: AddBatch = (txid, purchases, database) => {
  for (const [name, points] of purchases) {
    const [total = 0, last, previous = 0] = database.get(name);
    const before = last === txid ? previous : total;
    database.put(name, before + points, txid, before);
  }
};

const numberPurchases: AddBatch = (txid, purchases, database) => {
  for (const [index, [name, points]] of purchases.entries()) {
    const [total = 0, last = 0] = database.get(name);
    if (last < txid * 4 + index) database.put(name, total + points, txid * 4 + index);
  }
};

const markFirst: AddBatch = (txid, purchases, database) => {
  if (database.get("last")[0] === txid) return;
  database.put("last", txid);
  addBlindly(txid, purchases, database);
};

const markEachApart: AddBatch = (txid, purchases, database) => {
  for (const purchase of purchases) {
    if (database.get(`last_${purchase[0]}`)[0] === txid) continue;
    addBlindly(txid, [purchase], database);
    database.put(`last_${purchase[0]}`, txid);
  }
};

/** Counts its attempts, and ignores the rows' txids from the third attempt on. */
const surviveOneFailure: AddBatch = (txid, purchases, database) => {
  const [last, attempts = 0] = database.get("attempts");
  database.put("attempts", txid, last === txid ? attempts + 1 : 1);
  (last === txid && attempts > 1 ? addBlindly : skipByRow)(txid, purchases, database);
};

function search(add: AddBatch) {
  return searchFailures(generateBatches(createInputRandom(1)), async ({ txid, failsAt, purchases, rows }) => {
    const table = new Map(rows);
    const writes: [string, string][] = [];
    const put = (key: string, ...numbers: number[]) => {
      table.set(key, numbers.join());
      writes.push([key, numbers.join()]);
    };
    add(txid, purchases, { get: (key) => table.get(key)?.split(",").map(Number) ?? [], put });
    return { writes: writes.slice(0, Math.floor(failsAt / 2)), error: null };
  });
}

it("the search accepts three right designs", async () => {
  for (const right of [sumFirst(skipByRow), sumFirst(undoByRow), numberPurchases])
    assert.equal((await search(right)).met, true);
});

it("the search exposes each typical mistake, with as few failures as possible", async () => {
  const mistakes: readonly [AddBatch, reason: string, failures: number][] = [
    [addBlindly, "replay-counted", 1],
    [skipByRow, "wrong-sum", 0],
    [undoByRow, "wrong-sum", 0],
    [markFirst, "replay-skipped", 1],
    [sumFirst(markEachApart), "replay-counted", 1],
    [sumFirst(surviveOneFailure), "replay-counted", 2],
  ];
  for (const [add, reason, failures] of mistakes) {
    const { seen, diagram } = await search(add);
    assertFailure(seen, reason, ...(reason === "wrong-sum" ? [" + "] : []));
    assert.equal(diagram?.en.match(/is replayed/g)?.length ?? 0, failures);
  }
});
