/** Runs the same descriptions on storm-lab and on Apache Storm. test/differential/README.md explains it. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { compareOutcomes, formatMismatches } from "../../differential/compare.ts";
import { Oracle } from "../../differential/oracle.ts";
import { type RecordedAnswer, readRecording } from "../../differential/recording.ts";
import { formatSearchResult, searchDifferences, shrinkDifference } from "../../differential/search.ts";
import { suites } from "../../differential/suites.ts";
import { generateSeeds } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";

describe("Apache Storm", { skip: interopSkipped }, () => {
  for (const suite of suites) {
    it(`gives the recorded results of ${suite.name}, and agrees with storm-lab on generated topologies`, async (t) => {
      await using oracle = await Oracle.start();
      const askAgain = async ({ title, outcome }: RecordedAnswer) => {
        const description = suite.examples[title];
        const now = await oracle.run(suite, description);
        const { unexplained } = compareOutcomes({ ...suite, allowed: {} }, description, outcome, [now]);
        assert.equal(formatMismatches(unexplained), "", `the recorded answer to "${title}" is not Storm's`);
      };
      await Promise.all([...readRecording(suite).values()].map(askAgain));

      const result = await searchDifferences(oracle, suite, generateSeeds({ smoke: 24 }));
      t.diagnostic(`${suite.name}: ${formatSearchResult(result)}`);
      const [first] = result.different;
      if (first === undefined) return;
      assert.fail(
        `these seeds differ: ${result.different.join(", ")}\n${await shrinkDifference(oracle, suite, first)}`,
      );
    });
  }
});
