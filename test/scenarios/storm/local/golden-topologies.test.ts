/**
 * Runs the scenario in each .txt file of this folder, and compares the output with the expected output in that file.
 * `npm test -- --kinds scenarios --rewrite` writes the new results into the texts.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { replayGolden } from "../../../kit/golden-text.ts";
import { ScenarioHarness } from "./harness.ts";
import { showCounters } from "./verbs/counters.ts";
import { passTime } from "./verbs/pass.ts";
import { showResults } from "./verbs/results.ts";
import { run } from "./verbs/run.ts";
import { showShares } from "./verbs/shares.ts";
import { defineTopology } from "./verbs/topology.ts";

const verbs = {
  topology: defineTopology,
  run,
  pass: passTime,
  counters: showCounters,
  shares: showShares,
  results: showResults,
};
const texts = readdirSync(import.meta.dirname).filter((name) => name.endsWith(".txt"));
const rewrites = process.env.STORM_LAB_REWRITE === "1";

describe("a topology on virtual time", () => {
  for (const name of texts) {
    it(name, async () => {
      const file = new URL(name, import.meta.url);
      const golden = readFileSync(file, "utf8");
      const harness = new ScenarioHarness();
      const came = await replayGolden(golden, harness, verbs);
      await harness.end();
      if (rewrites) writeFileSync(file, came);
      else assert.equal(came, golden);
    });
  }
});
