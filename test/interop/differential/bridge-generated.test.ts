/**
 * Runs the same TypeScript topologies on storm-lab and, as multilang components, on Apache Storm. See
 * test/differential/README.md.
 */
import assert from "node:assert/strict";
import { after, before, describe, it, type TestContext } from "node:test";
import type { AcksDescription, AcksResult } from "../../differential/acks/description.ts";
import { Bridge, bridgeRuns } from "../../differential/bridge/bridge.ts";
import { lateAnchor, lateFail, secondAnswers } from "../../differential/bridge/examples.ts";
import { bridgeSuite, createBridgeSide } from "../../differential/bridge/suite.ts";
import { compareOutcomes, formatMismatches, runOnStormLab } from "../../differential/compare.ts";
import { differences } from "../../differential/differences/index.ts";
import { Oracle, type StormSide } from "../../differential/oracle.ts";
import { formatSearchResult, searchDifferences } from "../../differential/search.ts";
import { assertEvery, generateSeeds } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { useClassArchive } from "../shared-storm.ts";

/** A topology costs seconds of processor time here, so the soak has fewer seeds than for Java. */
const seedsMax = 500;

/** Each batch of seeds gets its own Storm process, so that a crash does not lose the other batches' outcomes. */
const batchSize = 50;
const [firstBatch = [], ...furtherBatches] = Map.groupBy(generateBridgeSeeds(), (_, index) =>
  Math.floor(index / batchSize),
).values();

function* generateBridgeSeeds(): Generator<number> {
  let count = 0;
  for (const seed of generateSeeds({ smoke: 2 })) {
    yield seed;
    if (++count === seedsMax) return;
  }
}

async function startSide(stack: AsyncDisposableStack): Promise<StormSide> {
  const oracle = stack.use(await Oracle.start(bridgeRuns));
  return createBridgeSide(stack.use(await Bridge.open(oracle, "acks-topology.ts")));
}

async function assertAgreement(t: TestContext, side: StormSide, seeds: readonly number[]): Promise<void> {
  const found: string[] = [];
  const result = await searchDifferences(side, bridgeSuite, seeds.values(), (seed, { unexplained }) =>
    found.push(`npm run differential -- bridge --shrink ${seed}\n${formatMismatches(unexplained)}`),
  );
  t.diagnostic(`bridge, from seed ${seeds[0]}: ${formatSearchResult(result)}`);
  assert.equal(found.join("\n"), "");
}

describe("TypeScript on Apache Storm", { skip: interopSkipped }, () => {
  const stack = new AsyncDisposableStack();
  let side: StormSide;
  const runBoth = (description: AcksDescription) =>
    Promise.all([runOnStormLab(bridgeSuite, description), side.run(bridgeSuite, description)]);

  before(async () => {
    await useClassArchive();
    side = await startSide(stack);
  });
  after(() => stack.disposeAsync());

  it("never completes a tuple tree with a double ack, and fails a tree with a fail after an ack", async () => {
    for (const outcome of await runBoth(secondAnswers))
      assert.deepEqual((outcome as { result: AcksResult }).result.callbacks, [
        { type: "fail", row: "s0.1" },
        { type: "ack", row: "s0.2" },
      ]);
  });

  it("allows only differences that are documented and shown by an example", async () => {
    const allowed = Object.keys(bridgeSuite.allowed);
    for (const example of [lateFail, lateAnchor]) {
      const [stormLab, storm] = await runBoth(example);
      assert.deepEqual(compareOutcomes(bridgeSuite, example, stormLab, [storm]), { unexplained: [], allowed });
    }
    assertEvery(allowed, (id) => differences.some((difference) => difference.id === id));
  });

  it("agrees with storm-lab on generated topologies, and holds no tuple at the end", (t) =>
    assertAgreement(t, side, firstBatch));
});

for (const seeds of furtherBatches)
  it(`TypeScript on Apache Storm agrees with storm-lab from seed ${seeds[0]}`, { skip: interopSkipped }, async (t) => {
    await using stack = new AsyncDisposableStack();
    await assertAgreement(t, await startSide(stack), seeds);
  });
