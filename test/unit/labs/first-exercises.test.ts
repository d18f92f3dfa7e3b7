/** Tests the judges of the word count and of the DRPC lab with models of right and wrong programs. */

import assert from "node:assert/strict";
import { it } from "node:test";
import type { ChainBolt } from "../../../labs/drpc/checks/function-check.ts";
import { judgeWinner } from "../../../labs/drpc/checks/winner.ts";
import { judgeFaultyRun } from "../../../labs/word-count/checks/faulty-run.ts";
import { generateSales } from "../../../labs/word-count/checks/sales.ts";
import { createInputRandom } from "../../../src/teaching/lab-engine/index.ts";
import { assertFailure } from "./assert-failure.ts";

const seeds = Array.from({ length: 20 }, (_, seed) => seed);

it("a run with a fault names a missing ack, and a line that came too often", () => {
  const text = { lines: ["a b", "c"], words: ["a", "b", "c"] };
  const judge = (...printed: string[]) => judgeFaultyRun("replay", text, ["dropped: c", "failed: c", ...printed]);
  assert.equal(judge("acked: 1", "acked: 2", "task 2: {a=1, b=1, c=1}").met, true);
  assertFailure(judge("failed: a b", "{a=1, b=1}").seen, "missing-ack");
  assertFailure(judge("acked: 1", "acked: 2", "{a=1, b=1, c=2}").seen, "extra-replay", "c");
});

it("the sales expose each wrong grouping, and accept totals that are printed only at the end", () => {
  for (const seed of seeds) {
    const { input, judge } = generateSales(createInputRandom(seed));
    const run = (lines: readonly string[], chooseTask: (city: string, amount: number) => number) => {
      const totals = new Map<string, number>();
      for (const [city = "", amount] of lines.map((line) => line.split(" "))) {
        const key = `task ${chooseTask(city, Number(amount)) % 3}: ${city}`;
        totals.set(key, (totals.get(key) ?? 0) + Number(amount));
      }
      return judge([...totals].map((entry) => entry.join("=")));
    };
    assert.equal(run(input, (city) => city.length).met, true);
    assertFailure(run(input, (_city, amount) => amount).seen, "split-city");
    assertFailure(judge(input.map((line) => `failed: ${line}`)).seen, "missing-ack");
    assertFailure(run(input, () => 0).seen, "single-task", 0);
    assertFailure(run([...new Set(input)], (city) => city.length).seen, "wrong-total", "Wuhan");
  }
});

it("the votes expose each typical mistake", async () => {
  const byId: ChainBolt = { tasks: 3, grouping: "fields", fields: ["id"] };
  const count = (votes: string[]) =>
    [...Map.groupBy(votes, (name) => name)].map(([name, own]) => [name, own.length] as const);
  const lead = (votes: string[]) =>
    `${count(votes)
      .sort((a, b) => b[1] - a[1])[0]
      ?.join("=")}`;
  const leadAsText = (votes: string[]) =>
    `${count(votes)
      .sort((a, b) => (`${a[1]}` < `${b[1]}` ? 1 : -1))[0]
      ?.join("=")}`;
  const leadOfThird = (votes: string[]) => lead(votes.filter((_, index) => index % 3 === 0));
  for (const seed of seeds) {
    const judge = async (answer: (votes: string[]) => string | null, last = byId) => {
      const call = async (argument: string) => answer(argument.split(" "));
      const { met, isUnfinished, seen } = await judgeWinner({ chain: [byId, last], call }, createInputRandom(seed));
      return { ...seen, met, reason: [seen.reason, isUnfinished ? "unfinished" : undefined] };
    };
    let all: string[] = [];
    const leadOfAll = (votes: string[]) => {
      all = all.concat(votes);
      return lead(all);
    };
    assert.ok((await judge(lead)).met);
    assertFailure(await judge(lead, { ...byId, tasks: 1 }), "single-task");
    assertFailure(await judge(leadOfAll), ["wrong-result", "shared-state"]);
    assertFailure(await judge(leadAsText), ["wrong-result", "not-the-winner"]);
    assertFailure(await judge(leadOfThird), ["wrong-result", "partial-count", "shared-variable"]);
    assertFailure(await judge(leadOfThird, { ...byId, fields: ["id", "name"] }), [
      "wrong-result",
      "last-bolt-grouping",
    ]);
    assertFailure(await judge((votes) => lead(votes).replace("=", " ")), ["wrong-result", "wrong-format"]);
    assertFailure(await judge((votes) => (new Set(votes).size > 1 ? lead(votes) : null)), [
      "unfinished",
      "no-response",
      "single-name",
    ]);
  }
});
