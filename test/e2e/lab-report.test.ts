/** Generates lab reports from real runs: one after its cluster has been removed, and one without a cluster. */
import assert from "node:assert/strict";
import { appendFile, readFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createTemporaryDirectory, eventually, timeouts } from "../kit/index.ts";
import { createComputer, runAt, serveAt } from "./class-term.ts";
import { createClusterHome } from "./cluster-processes.ts";

describe("storm-lab lab report", () => {
  it("shows the graph and the results of a topology after the cluster is down", async () => {
    await using lab = await createClusterHome();
    const topology = lab.directory.join("lab-1-five-minutes/topology.ts");
    const succeeds = async (args: string[], pattern = /./) => {
      await using command = lab.start(args);
      return ((await command.exit(timeouts.job)).code === 0 && pattern.test(command.stdout)) || undefined;
    };
    await lab.run(["lab", "start", "five-minutes"]);
    await lab.up();
    await lab.waitUntilAllServe();
    await lab.run(["lab", "next"]);
    await appendFile(topology, "// my change\n");
    await lab.run(["submit", topology]);
    await eventually(() => succeeds(["results", "five-minutes"], /counts/), timeouts.cluster, "the first results");
    await eventually(() => succeeds(["lab", "check"]), timeouts.cluster, "the step to pass");
    await lab.run(["down", "--yes"]);
    const { file } = JSON.parse(await lab.run(["lab", "report", "--name", "Li Wei", "--number", "007", "-o", "json"]));
    const html = await readFile(file, "utf8");
    assert.match(html, /<title>007-Li Wei-\D+ 1/);
    assert.match(html, /<svg .*fields\(word\).*<pre>[^<]*counts.*<td>\+<\/td><td>\/\/ my change/s);
  });

  it("checks a local step without the cluster, and shows its graph and output without the suggestions", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    await lab.waitUntilAllServe();
    await lab.run(["lab", "start", "word-count", "--in", "typescript"]);
    await lab.run(["down", "--yes"]);
    await using check = lab.start(["lab", "check"]);
    await check.assertExit(8, timeouts.job);
    const html = await readFile(JSON.parse(await lab.run(["lab", "report", "-o", "json"])).file, "utf8");
    assert.match(html, /<svg .*storm-lab local first-topology\.ts · \S+ 1.*<pre>/s);
    assert.doesNotMatch(html, /--output json|storm-lab\.graph/);
  });

  it("shows the student's name, graph and failed check for homework done on another computer", async () => {
    await using room = await createTemporaryDirectory();
    await using server = await serveAt(await createComputer(room.join("teacher")), "monday");
    const first = await createComputer(room.join("first"));
    await runAt(first, `class join ${server.code} --number 101 --name Chen --yes`);
    await runAt(first, "lab start ledger --in typescript");
    await runAt(first, "lab next");
    await using check = first.start(["lab", "check"]);
    await check.assertExit(8, timeouts.job);
    await runAt(first, "class leave");
    const second = await createComputer(room.join("second"));
    await runAt(second, `class join ${server.code} --number 101 --yes`);
    const { file, finishedMs, changes } = JSON.parse(await runAt(second, "lab report -o json"));
    assert.match(file, /second/);
    assert.deepEqual([finishedMs, changes], [null, []]);
    const html = await readFile(file, "utf8");
    assert.match(html, /<title>101-Chen-\D+ 13.*<td>monday/s);
    assert.match(html, /<svg .*>ledger<.*market\.txt · \S+ 1.*<pre>balances/s);

    assert.doesNotMatch(html, /class="gap"/);
  });
});
