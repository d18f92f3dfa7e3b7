/** Writes lab reports from real runs: one on a cluster that is down by then, and one without a cluster. */
import assert from "node:assert/strict";
import { appendFile, readFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { eventually, timeouts } from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";

describe("storm-lab lab report", () => {
  it("shows the graph and the results of a topology after the cluster is down", async () => {
    await using lab = await createClusterHome();
    const topology = lab.directory.join("lab-1-five-minutes/topology.ts");
    const succeeds = async (args: string[], pattern = /./) => {
      await using command = lab.start(args);
      return ((await command.exit(timeouts.job)).code === 0 && pattern.test(command.stdout)) || undefined;
    };
    await lab.run(["lab", "start", "1"]);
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
    assert.match(html, /<title>007-Li Wei-Lab 1/);
    assert.match(html, /<svg .*fields\(word\).*<pre>[^<]*counts.*<td>\+<\/td><td>\/\/ my change/s);
  });

  it("shows the graph and the wrong result of unfinished homework", async () => {
    await using lab = await createClusterHome();
    await lab.run(["lab", "start", "20", "--in", "typescript"]);
    await lab.run(["lab", "next"]);
    await using check = lab.start(["lab", "check"]);
    await check.assertExit(8, timeouts.job);
    const { file } = JSON.parse(await lab.run(["lab", "report", "-o", "json"]));
    assert.match(await readFile(file, "utf8"), /<svg .*>ledger<.*not done.*market\.txt · Figure 1.*<pre>balances/s);
  });
});
