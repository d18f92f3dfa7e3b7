/** Tests the output and the exit codes of `storm-lab check`, and that it does not change the user's files. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { checkMessages } from "../../src/cli/index.ts";
import { type CheckReport, propertyTitles } from "../../src/teaching/topology-check/index.ts";
import { inOrder, testLanguage, textPattern } from "../kit/index.ts";
import { corpusFolder, createCheckFolder, findCause } from "./check-runs.ts";
import { assertThreeLines, starter } from "./local-runs.ts";
import { scopePattern } from "./output-patterns.ts";

/** Matches the report's line about lost tuples. */
const nothingLost = (verdict: RegExp) =>
  new RegExp(`${textPattern(propertyTitles["nothing-lost"]).source} *${verdict.source}`);

describe("storm-lab check", () => {
  it("reports the three mistakes of the tutorial's word count, with a diagram for each", async () => {
    await using folder = await createCheckFolder();
    const { stdout } = await folder.run(8, "--seeds", "3", starter);
    const diagrams = stdout.match(/\S+\.svg$/gm)?.join("\n") ?? "";
    for (const [cause, component] of [
      ["input-read-twice", "readfilesspout"],
      ["key-split", "wordcountbolt"],
      ["no-message-id", "readfilesspout"],
    ])
      assert.match(diagrams, new RegExp(`^(?=.*${cause}).*${component}`, "m"));
    assert.match(stdout, inOrder(/readfilesspout\W[^.。]*message\s+id/, /splitbolt\W[^.。]*ack/));
    assert.match(stdout, /readfilesspout#1.*\n.*readfilesspout#2/);
    assert.match(stdout, /✗ +│? *\S+ ?\[/);
    assert.match(stdout, /lab start groupings$/m);
    const diagram = /^.*key-split.*$/m.exec(diagrams)?.[0] ?? "";
    assert.match(await readFile(diagram, "utf8"), /^<svg.*wordcountbolt#2/s);
  });

  it("sets the exit code according to --expect, reports how many runs passed, and repeats a run from its seed", async () => {
    await using folder = await createCheckFolder();
    const file = join(corpusFolder, "saved-totals.ts");
    assert.match(
      (await folder.run(0, "--seeds", "3", file)).stdout,
      nothingLost(textPattern(checkMessages.holds, { runs: /\d\d/ })),
    );
    const listFindings = async (...args: string[]) => {
      const { stdout } = await folder.run(8, "--expect", "exactly-once", "--output", "json", ...args, file);
      return (JSON.parse(stdout) as CheckReport).properties.flatMap(({ findings }) => findings);
    };
    const findings = await listFindings("--seeds", "3");
    assert.deepEqual(
      findings.map(({ cause }) => cause),
      ["replay-counted"],
    );
    assert.deepEqual(await listFindings("--seed", `${findings[0]?.seed}`), findings);
    // A real run would have stored the topology's state in this folder.
    assert.equal(existsSync(folder.directory.join("home", "state")), false);
  });

  it("begins a short report with the guarantee that holds and what was compared, and counts every single fault", async () => {
    await using folder = await createCheckFolder();
    const { stdout } = await folder.run(0, "--exhaustive", "--tuples", "2", join(corpusFolder, "pipeline.ts"));
    const verdict = textPattern(checkMessages["verdict-holds"], { expected: /.*at-least-once.*?/ });
    const compared = textPattern(checkMessages["compared-printed"], { component: "print" });
    assert.match(stdout, new RegExp(`^${inOrder(verdict, compared).source}`));
    assert.match(stdout, nothingLost(textPattern(checkMessages.holdsForAll, { faults: /\d\d/ })));
    assert.doesNotMatch(stdout, /^ *!! /m, "it draws no failing run");
  });

  it("compares only the named result, and is inconclusive if that result does not exist", async () => {
    await using folder = await createCheckFolder();
    const args = ["--seeds", "0", "--expect", "exactly-once", join(corpusFolder, "two-sinks.ts")];
    assert.match(
      (await folder.run(0, "--result", "totals", ...args)).stdout,
      textPattern(checkMessages["compared-published"], { name: "totals", component: "totals" }),
    );
    assert.match((await folder.run(7, "--result", "total", ...args)).stdout, /\Wtotal\W[\s\S]*"totals"/);
  });

  it("takes the calls of a DRPC function from the command line and from a file", async () => {
    await using folder = await createCheckFolder();
    const file = join(corpusFolder, "..", "reach.ts");
    assertThreeLines((await folder.run(2, file)).stderr, "SL-CHECK-CALLS");
    await writeFile(folder.directory.join("calls.txt"), "reach b\r\n\r\nreach a\r\n");
    assert.match(
      (await folder.run(0, "--seeds", "0", "--call", "reach a", file)).stdout,
      textPattern(checkMessages["compared-answers"]),
    );
    const { stdout } = await folder.run(8, "--seeds", "0", "--calls", "calls.txt", "--output", "json", file, "shuffle");
    const { component, sentence } = findCause(stdout, "key-split");
    assert.match(sentence[testLanguage], /shuffle.*\W[A-Z]\w+\W.*"[ab]".*"\d".*"\d"/, component);
  });

  it("requires --yes for a topology that starts a subprocess", async () => {
    await using folder = await createCheckFolder();
    await folder.writeTopology('try { execSync("mkdir sent"); } catch {} collector.ack(tuple);');
    const { stderr } = await folder.run(2, "topology.mjs");
    assertThreeLines(stderr, "SL-CHECK-OUTSIDE");
    assert.match(stderr, /process mkdir/);
    assert.deepEqual(await readdir(folder.directory.path), ["topology.mjs"]);
  });

  it("neither sees nor changes the file of an earlier run, and names the line of an early ack", async () => {
    await using folder = await createCheckFolder();
    await writeFile(folder.directory.join("sent.log"), "earlier\n");
    await folder.writeTopology('collector.ack(tuple); fs.appendFileSync("sent.log", tuple.getString(0) + "\\n");');
    const { stdout } = await folder.run(8, "--tuples", "3", "--seeds", "0", "--output", "json", "topology.mjs");
    const { outcome, properties } = JSON.parse(stdout) as CheckReport;
    assert.deepEqual(outcome.stored, { "sent.log": ["1", "2", "3"] });
    assert.deepEqual(
      properties[2]?.findings.map(({ cause, site }) => [cause, site]),
      [["early-ack", "topology.mjs:5"]],
    );
    assert.equal(await readFile(folder.directory.join("sent.log"), "utf8"), "earlier\n");
  });

  it("writes no real file when a timer closes a window whose bolt writes to a file", async () => {
    await using folder = await createCheckFolder();
    await folder.run(0, "--seeds", "0", join(corpusFolder, "written-windows.ts"));
    assert.equal(existsSync(folder.directory.join("windows.log")), false);
  });

  it("calls a Trident stream in a program that has its own LocalDRPC", async () => {
    await using folder = await createCheckFolder();
    const { stdout } = await folder.run(
      8,
      "--seed",
      "0",
      "--call",
      "spent ann bo cy di",
      "--output",
      "json",
      join(corpusFolder, "..", "spent.ts"),
    );
    const { sentence, site, advice } = findCause(stdout, "key-split");
    for (const value of [/\b4 /, /\Wtotal\W/, /"ann bo cy di"/]) assert.match(sentence[testLanguage], value);
    assert.match(`${site} ${advice?.[testLanguage]}`, /^\S*spent\.ts:\d+ .*groupBy/);
  });

  it("shows the user's own error, with its component and line", async () => {
    await using folder = await createCheckFolder();
    await folder.writeTopology('setTimeout(() => { throw new Error("no such price"); }, 5000); collector.ack(tuple);');
    const { stderr } = await folder.run(11, "topology.mjs");
    assert.match(stderr, scopePattern("work", "\\d", "Error\\W+no such price\n.*topology\\.mjs:5:"));
  });
});
