/**
 * Compares storm-lab with Apache Storm by hand; test/differential/README.md explains the suites.
 * It needs a JDK and Maven.
 *
 *   npm run differential -- acks --record             records Storm's answers to the hand-written descriptions
 *   npm run differential -- acks --seeds 1-200        compares generated descriptions, and prints each difference
 *   npm run differential -- acks --shrink 7           shrinks the description of a seed that differs
 *   npm run differential -- acks --file small.json    prints both outcomes of one description
 *   npm run differential -- bridge --seeds 1-50       compares with TypeScript on Apache Storm;
 *                                                     --shrink and --file work, too
 *   npm run differential -- storm-1 --record          records the answers of Storm 1.1.1 on JDK 8; needs micromamba
 */
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { Bridge, bridgeRuns } from "../test/differential/bridge/bridge.ts";
import { bridgeSuite, createBridgeSide } from "../test/differential/bridge/suite.ts";
import { compareOutcomes, formatMismatches, runOnStormLab } from "../test/differential/compare.ts";
import { Oracle } from "../test/differential/oracle.ts";
import { writeRecording } from "../test/differential/recording.ts";
import { formatSearchResult, searchDifferences, shrinkDifference } from "../test/differential/search.ts";
import { recordStorm1Answers } from "../test/differential/storm-1/reference.ts";
import type { AnySuite } from "../test/differential/suite.ts";
import { suites } from "../test/differential/suites.ts";

const print = (text: string) => void process.stdout.write(`${text}\n`);
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    record: { type: "boolean", default: false },
    seeds: { type: "string" },
    shrink: { type: "string", multiple: true, default: [] },
    file: { type: "string", multiple: true, default: [] },
  },
});
if (positionals[0] === "storm-1" && values.record) {
  await recordStorm1Answers();
  process.exit();
}
const choices = values.record ? suites : [...suites, bridgeSuite];
const chosen = choices.find(({ name }) => name === positionals[0]);
if (chosen === undefined) throw new Error(`name a suite: ${choices.map(({ name }) => name).join(", ")}`);

await using oracle = await Oracle.start(chosen === bridgeSuite ? bridgeRuns : undefined);
await using bridge = chosen === bridgeSuite ? await Bridge.open(oracle, "acks-topology.ts") : null;
const side = bridge === null ? oracle : createBridgeSide(bridge);
if (values.record) await writeRecording(oracle, chosen);
for (const path of values.file) await compareFile(chosen, path);
if (values.seeds !== undefined) await compareSeeds(chosen, values.seeds);
for (const seed of values.shrink) print(await shrinkDifference(side, chosen, Number(seed)));

async function compareFile(suite: AnySuite, path: string): Promise<void> {
  const description: unknown = JSON.parse(readFileSync(path, "utf8"));
  const storm = await side.run(suite, description);
  const stormLab = await runOnStormLab(suite, description);
  print(`Storm:     ${JSON.stringify(storm)}\nstorm-lab: ${JSON.stringify(stormLab)}`);
  print(formatMismatches(compareOutcomes(suite, description, stormLab, [storm]).unexplained));
}

async function compareSeeds(suite: AnySuite, range: string): Promise<void> {
  const [first = 1, last = first] = range.split("-").map(Number);
  const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const result = await searchDifferences(side, suite, seeds.values(), (seed, { unexplained }) =>
    print(`seed ${seed}: ${formatMismatches(unexplained)}`),
  );
  print(formatSearchResult(result));
  if (result.different.length > 0) process.exitCode = 1;
}
