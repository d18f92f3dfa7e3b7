/** Runs the same descriptions on storm-lab and on Apache Storm. test/differential/README.md explains it. */
import assert from "node:assert/strict";
import { after, before, describe, it } from "node:test";
import { compareOutcomes, formatMismatches } from "../../differential/compare.ts";
import { Oracle } from "../../differential/oracle.ts";
import { type RecordedAnswer, readRecording } from "../../differential/recording.ts";
import { formatSearchResult, searchDifferences, shrinkDifference } from "../../differential/search.ts";
import { suites } from "../../differential/suites.ts";
import { generateSeeds } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { useClassArchive } from "../shared-storm.ts";

/** A long search gives each suite its own Storm, which keeps the blobs of its topologies in memory. */
const groups = process.env.STORM_LAB_SEEDS === undefined ? [suites] : suites.map((suite) => [suite]);

for (const group of groups)
  describe("Apache Storm", { skip: interopSkipped }, () => {
    let oracle: Oracle;
    before(async () => {
      await useClassArchive();
      oracle = await Oracle.start();
    });
    after(() => oracle?.[Symbol.asyncDispose]());

    for (const suite of group) {
      it(`gives the recorded results of ${suite.name}, and agrees with storm-lab on generated topologies`, async (t) => {
        const askAgain = async ({ title, outcome }: RecordedAnswer) => {
          const description = suite.examples[title];
          const now = await oracle.run(suite, description);
          const { unexplained } = compareOutcomes({ ...suite, allowed: {} }, description, outcome, [now]);
          assert.equal(formatMismatches(unexplained), "", `the recorded answer to "${title}" is not Storm's`);
        };
        await Promise.all([...readRecording(suite).values()].map(askAgain));

        const result = await searchDifferences(oracle, suite, generateSeeds({ smoke: 2 }));
        t.diagnostic(`${suite.name}: ${formatSearchResult(result)}`);
        const [first] = result.different;
        if (first === undefined) return;
        assert.fail(
          `these seeds differ: ${result.different.join(", ")}\n${await shrinkDifference(oracle, suite, first)}`,
        );
      });
    }
  });
