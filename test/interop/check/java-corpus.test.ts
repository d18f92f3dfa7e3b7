/**
 * Runs `check` on the topologies of test/corpus/java, with real workers. `npm run soak -- check-java` sets
 * STORM_LAB_WHOLE_CORPUS, which checks all of them, both in reused and in new JVMs. STORM_LAB_CORPUS is a pattern that
 * selects some of them.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after, before, describe, it } from "node:test";
import type { CheckReport } from "../../../src/index.ts";
import { interopSkipped } from "../interop.ts";
import { corpusFolder, createJavaCheck, type JavaCheck } from "./java-check.ts";

const files = process.env.STORM_LAB_WHOLE_CORPUS === "1" ? readdirSync(corpusFolder) : [];
const selected = new RegExp(process.env.STORM_LAB_CORPUS ?? "");

function listVerdicts({ properties }: CheckReport) {
  return properties.map(({ name, verdict, findings }) => {
    return { name, verdict, causes: findings.map(({ cause, component }) => `${cause} in ${component}`).sort() };
  });
}

describe("check on Java's workers", { skip: interopSkipped }, () => {
  let check: JavaCheck;
  before(async () => {
    check = await createJavaCheck();
  });
  after(() => check?.[Symbol.asyncDispose]());

  it("names the four mistakes of the tutorial's word count for storm-core 1.1.1", async () => {
    const { outcome } = await check.assertExpectation("tutorial-word-count.java", "--tuples", "200", "--seeds", "2");
    const counts = Object.values(outcome.fields["wordcountbolt.counts"] as Record<string, number>);
    assert.equal(
      counts.reduce((sum, count) => sum + count, 0),
      outcome.tuples.wordcountbolt?.length,
    );
  });

  it("does not blame a correct topology for a lost tuple and a kill, and leaves nothing behind", async () => {
    const { properties } = await check.assertExpectation("anchored-invoices.java", "--seeds", "2");
    const [, , lost, twice] = properties;
    assert.ok(lost?.verdict === "holds" && lost.runs > 2, "the decisive faults come besides the seeds");
    assert.ok(
      twice?.findings[0]?.run.rows.some(({ kind }) => kind === "death"),
      JSON.stringify(twice),
    );
    await check.assertNothingLeft();
  });

  it("lets a tree complete without a tuple that is emitted after the ack, whichever ack is first", async () => {
    const { properties } = await check.assertExpectation("ack-before-emit.java", "--seeds", "1");
    assert.deepEqual(
      properties.map(({ verdict }) => verdict),
      ["holds", "holds", "fails", "fails"],
    );
  });

  it("names the lines that truncate an output file and replay without an id, and leaves no file behind", async () => {
    const before = readdirSync(corpusFolder);
    const { properties } = await check.assertExpectation("fines-overwritten.java", "--seeds", "0");
    const lines = readFileSync(`${corpusFolder}/fines-overwritten.java`, "utf8").split("\n");
    assert.deepEqual(
      properties[2]?.findings.map(({ site }) => lines[Number(site?.split(":")[1]) - 1]?.trim()),
      ['writer = new FileWriter("fines/all.txt");', "collector.emit(read((Integer) id));"],
    );
    assert.deepEqual(readdirSync(corpusFolder), before);
  });

  it("reads Trident's states and responses, and distinguishes an opaque state from a plain one", async () => {
    const { outcome, compared, control } = await check.assertExpectation(
      "trident-opaque-file.java",
      "--seeds",
      "0",
      "--call",
      "lookup atlas",
    );
    assert.deepEqual(outcome.stored, { "state of lent": { atlas: 2, novel: 1, poems: 2 } });
    assert.deepEqual(control, { messages: 5 });
    assert.deepEqual(
      compared.map(({ kind }) => kind),
      ["stored", "answers"],
    );
    await check.assertExpectation("trident-plain-file.java", "--seeds", "0");
  });

  for (const file of files.filter((name) => name.endsWith(".java") && selected.test(name)))
    it(`gives the expected verdict for ${file}, in reused and in new JVMs`, async () => {
      await using inNewProcesses = await createJavaCheck({ STORM_LAB_NEW_PROCESSES: "1" });
      const warm = await check.assertExpectation(file);
      assert.deepEqual(listVerdicts(warm), listVerdicts(await inNewProcesses.assertExpectation(file)));
    });
});
