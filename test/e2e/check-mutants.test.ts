/**
 * Injects mistakes into correct topologies, and compares what `check` finds by default and with `--exhaustive`. `npm
 * run soak -- check` tests 300 mutants.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { type CheckOptions, type CheckReport, checkTopology } from "../../src/index.ts";
import { listMutants, listOriginals, type Program } from "../corpus/mutants.ts";
import { createTemporaryDirectory, isSoak } from "../kit/index.ts";

const count = Number(process.env.STORM_LAB_MUTANTS ?? 2);
/** There are about 110 mutation sites, so the full run tries each with up to three inputs. */
const inputs = count > 100 ? [1, 2, 3] : [1];
const all = inputs.flatMap(listOriginals).flatMap(listMutants);
const sample = Array.from({ length: count }, (_, at) => all[Math.floor((at * all.length) / count)] as Program);
/** The default faults miss this mutant, because only one particular kill of an idle topology exposes it. */
const rare = listOriginals(2)
  .flatMap(listMutants)
  .filter(({ title }) => /^fraud.* put a value only once/.test(title));
const mutants = count > 100 ? sample : [...sample, ...rare];
const tally = { fails: 0, unknown: 0, holds: 0 };

describe("check blames no correct topology", () => {
  // check-corpus.test.ts has many more correct topologies.
  for (const original of inputs.flatMap(listOriginals).slice(0, isSoak || count > 2 ? undefined : 2))
    it(original.title, async () => {
      const report = await check(original, {});
      assert.equal(report.verdict, "holds", describeReport(report));
    });
});

describe("the default run finds each loss that --exhaustive finds", () => {
  for (const mutant of mutants)
    it(mutant.title, async (context) => {
      const { verdict } = await check(mutant, {});
      if (verdict === "holds") {
        const report = await check(mutant, { exhaustive: true });
        assert.notEqual(report.verdict, "fails", describeReport(report));
      }
      if (verdict !== "fails") context.diagnostic(`${verdict}: ${mutant.title}`);
      tally[verdict]++;
    });
});

it("blames the bolt that omits a put, although the loss only shows when a downstream bolt dies", async () => {
  const mutant = all.find(({ title }) => /^top.* put a value only once/.test(title)) as Program;
  const { properties } = await check(mutant, { seeds: 0 });
  const lost = properties.find(({ name }) => name === "nothing-lost")?.findings ?? [];
  assert.deepEqual(
    lost.map(({ cause, component }) => `${cause} in ${component}`),
    ["state-not-put in count"],
  );
});

it("most injected mistakes change the result", (context) => {
  context.diagnostic(
    `${tally.fails} mutants fail, ${tally.unknown} cannot be told, ${tally.holds} hold also with --exhaustive`,
  );
  assert.ok(tally.fails > count / 2);
});

async function check({ files, seed }: Program, options: CheckOptions): Promise<CheckReport> {
  await using directory = await createTemporaryDirectory();
  for (const [name, text] of Object.entries(files)) await writeFile(directory.join(name), text);
  return await checkTopology(directory.join("task.ts"), { ...options, args: [String(seed)] });
}

function describeReport({ properties }: CheckReport): string {
  return properties
    .flatMap(({ name, reason, findings }) => [
      `${name}: ${reason?.en ?? ""}`,
      ...findings.map(({ seed, sentence }) => `seed ${seed}: ${sentence.en}`),
    ])
    .join("\n");
}
