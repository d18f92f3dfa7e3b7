/** Tests `storm-lab check` with code that uses external resources, hangs, or exits its process. */

import assert from "node:assert/strict";
import { copyFile, mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { pathToFileURL } from "node:url";
import { checkMessages } from "../../src/cli/index.ts";
import type { CheckReport } from "../../src/index.ts";
import { eventually, linuxOnly, repositoryRoot, testLanguage, textPattern, timeouts } from "../kit/index.ts";
import { corpusFolder, createCheckFolder, findCause } from "./check-runs.ts";
import { isAlive, listDescendants } from "./local-runs.ts";

/** Starts a subprocess, which cannot be simulated. The file that it creates shows that a real worker is running. */
const startProgram = 'globalThis.started ??= execSync("echo > started");';

describe("storm-lab check on real workers", () => {
  it("is inconclusive when it cannot see a bolt's result", async () => {
    await using folder = await createCheckFolder();
    await folder.writeTopology(`${startProgram} collector.ack(tuple);`);
    const { stdout, stderr } = await folder.run(7, "--yes", "--seed", "10", "--output", "json", "topology.mjs");
    const { engine, properties } = JSON.parse(stdout) as CheckReport;
    assert.match(stderr, textPattern(checkMessages.outside, { outside: "process echo" }));
    assert.equal(engine, "processes");
    assert.match(properties[2]?.reason?.en ?? "", /"work".*--result work/);
  });

  it("kills a bolt between its ack and its write", async () => {
    await using folder = await createCheckFolder();
    await folder.writeTopology(
      `${startProgram} collector.ack(tuple); fs.appendFileSync("sent.log", tuple.getString(0) + "\\n");`,
    );
    const { stdout } = await folder.run(8, "--yes", "--seed", "14", "--output", "json", "topology.mjs");
    assert.match(findCause(stdout, "early-ack").sentence[testLanguage], /\Wwork\W.*sent\.log.*"\d+"/);
  });

  it("compares the file of a bolt in Python, and leaves its folder as it is", {
    skip: linuxOnly("python3"),
  }, async () => {
    await using folder = await createCheckFolder();
    const { directory } = folder;
    await mkdir(directory.join("resources"));
    await copyFile(join(repositoryRoot, "src/storm/multilang/storm.py"), directory.join("resources", "storm.py"));
    await writeFile(
      directory.join("resources", "save.py"),
      `import storm
file = open("ids.txt", "w")
class Save(storm.BasicBolt):
    def process(self, tup):
        print(tup.values[0], file=file, flush=True)
Save().run()`,
    );
    await writeFile(
      directory.join("topology.mjs"),
      `import { ShellBolt } from "storm-lab";
import { defineTopology, OrderSpout } from "${pathToFileURL(join(corpusFolder, "parts.ts"))}";
export default defineTopology((builder) => {
  builder.setSpout("orders", new OrderSpout());
  builder.setBolt("save", new ShellBolt("python3", "-u", "save.py")).shuffleGrouping("orders");
});`,
    );
    const { stdout } = await folder.run(
      8,
      "--yes",
      "--seed",
      "10",
      "--tuples",
      "4",
      "--output",
      "json",
      "topology.mjs",
    );
    assert.match(findCause(stdout, "file-overwritten").sentence[testLanguage], /\Wsave\W.*resources\/ids\.txt.*"1"/);
    assert.deepEqual((await readdir(directory.join("resources"))).sort(), ["save.py", "storm.py"]);
  });

  it("leaves no worker behind after Ctrl-C", { skip: linuxOnly("/proc") }, async () => {
    await using folder = await createCheckFolder();
    await folder.writeTopology(`${startProgram} collector.ack(tuple);`);
    await using check = folder.start("--yes", "topology.mjs");
    await eventually(
      async () => (await readdir(folder.directory.path)).find((name) => name === "started"),
      timeouts.cluster,
      "the first tuple",
    );
    const workers = listDescendants(check.pid);
    assert.notDeepEqual(workers, []);
    check.signal("SIGINT");
    await check.assertExit(130, timeouts.command);
    assert.deepEqual(workers.filter(isAlive), []);
  });
});

describe("storm-lab check on the simulator", () => {
  it("names the line of a call that does not return", async () => {
    await using folder = await createCheckFolder();
    await folder.writeTopology("for (;;);");
    assert.match((await folder.run(11, "topology.mjs")).stderr, /SL-EXECUTOR-HANGS [^\n]*\Wwork\W.*topology\.mjs:5:/s);
  });

  it("does not treat process.exit(0) as success", async () => {
    await using folder = await createCheckFolder();
    await folder.writeTopology("process.exit(0);");
    assert.match((await folder.run(11, "topology.mjs")).stderr, /SL-CHECK-STOPPED/);
  });
});
