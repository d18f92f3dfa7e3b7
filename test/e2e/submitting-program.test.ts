/**
 * Tests a program that calls StormSubmitter, like the tutorial's driver. The program runs under `storm-lab local`, with
 * one and two workers, and directly with Node.
 */

import assert from "node:assert/strict";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import {
  createTemporaryDirectory,
  inOrder,
  repositoryRoot,
  startStormLab,
  type TemporaryDirectory,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { createClusterHome } from "./cluster-processes.ts";
import { assertThreeLines, startLocal } from "./local-runs.ts";

const driver = `
import { BaseRichSpout, BaseBasicBolt, Config, StormSubmitter, TopologyBuilder } from "storm-lab";

class Numbers extends BaseRichSpout {
  private collector: any;
  private left = 5;
  override open(_conf: any, _context: any, collector: any) { this.collector = collector; }
  override nextTuple() {
    if (this.left-- > 0) this.collector.emit([this.left]);
    else this.collector.exhausted();
  }
  override declareOutputFields(declarer: any) { declarer.declare(["number"]); }
}

class Sum extends BaseBasicBolt {
  private sum = 0;
  override prepare(_conf: any, context: any) { context.publish("sum", () => this.sum); }
  override execute(tuple: any) { this.sum += tuple.getValue(0); }
  override declareOutputFields() {}
}

async function main() {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", new Numbers(), 2);
  builder.setBolt("sum", new Sum(), 2).shuffleGrouping("numbers");
  await StormSubmitter.submitTopology(process.argv[2] ?? "sums", new Config().setNumWorkers(2), builder.createTopology());
  console.log("after the submit");
}
await main();
`;
const second = `
const again = new TopologyBuilder();
again.setSpout("numbers", new Numbers());
await StormSubmitter.submitTopology("second", new Config(), again.createTopology());
console.log("after both");
`;

const submitted = (name: string) => textPattern(commandTexts.submitted, { name });

describe("a program that calls StormSubmitter", () => {
  for (const workers of ["1", "2"]) {
    it(`runs to completion under storm-lab local, in ${workers} worker(s)`, async () => {
      await using folder = await createTemporaryDirectory();
      await writeFile(folder.join("driver.ts"), driver);
      await using run = startStormLab([
        "local",
        folder.join("driver.ts"),
        "named",
        "--workers",
        workers,
        "--output",
        "json",
      ]);
      await run.assertExit(0, timeouts.command);
      const lines = run.stdout.trim().split("\n");
      assert.equal((JSON.parse(lines.at(-1) ?? "") as { sum: number }).sum, 20);
      assert.ok(!run.stdout.includes("after the submit"), "the program stands still at its submit");
    });
  }

  it("submits each topology once when it is run directly by Node, and continues after the submit", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1", "--supervisors", "1");
    const file = await writeProgram(lab.directory, `${driver}${second}`);
    await using run = lab.startNode([file, "named"]);
    await run.assertExit(0, timeouts.command);
    assert.match(run.stdout, inOrder(submitted("named"), submitted("second"), /after both\n(?![\s\S])/));
    assert.equal(run.stdout.split("after both").length, 2, run.stdout);
    const listed = JSON.parse(await lab.run(["list", "-o", "json"])) as { readonly name: string }[];
    assert.deepEqual(listed.map(({ name }) => name).sort(), ["named", "second"]);
    await using again = lab.startNode([file, "named"]);
    assert.notEqual((await again.exit(timeouts.command)).code, 0);
    assert.match(again.stderr, /SL-PROGRAM-SUBMIT/);
  });

  it("can be the tutorial's driver, in both local and cluster mode", async () => {
    await using lab = await createClusterHome();
    const file = join(repositoryRoot, "labs", "word-count", "starter", "driver.ts");
    const local = await lab.run(["local", file]);
    assert.match(local, /\{.*=\d+/, local.slice(0, 200));
    await lab.up("--zookeeper", "1", "--supervisors", "1");
    assert.match(await lab.run(["submit", file, "cluster"]), submitted("wordcount2"));
  });

  it("fails with a clear error when Node runs it without a cluster, or not from a file", async () => {
    await using lab = await createClusterHome();
    const file = await writeProgram(lab.directory, driver);
    await using run = lab.startNode(["--input-type=module", "-e", `await import(${JSON.stringify(file)});`]);
    assert.notEqual((await run.exit(timeouts.command)).code, 0);
    assert.match(run.stderr, /SL-PROGRAM-ALONE/);
    await using none = lab.startNode([file]);
    assert.notEqual((await none.exit(timeouts.command)).code, 0);
    assert.match(none.stderr, /SL-NIMBUS-LEADER-NOT-FOUND[\s\S]*SL-PROGRAM-SUBMIT/);
    assert.match(
      none.stderr,
      /\n✗ SL-PROGRAM-SUBMIT .*\n {2}\S+ {2}.*\n {2}\S+ {2}.*\n( +at .*\n)*$/,
      "no dump of the object",
    );
    assert.doesNotMatch(
      none.stderr,
      textPattern(commandTexts.askingAgain),
      "nobody waits where nothing names a cluster",
    );
  });

  it("fails with SL-TOPOLOGY-NAME for a name that Storm does not allow", async () => {
    await using folder = await createTemporaryDirectory();
    await writeFile(
      folder.join("driver.mjs"),
      'import { StormSubmitter } from "storm-lab";\nawait StormSubmitter.submitTopology("a/b", null, {});',
    );
    await using run = startStormLab(["local", folder.join("driver.mjs")]);
    await run.assertExit(2, timeouts.command);
    assertThreeLines(run.stderr, "SL-TOPOLOGY-NAME");
  });
});

/** Writes a program into a folder in which `storm-lab` is installed as a package. */
async function writeProgram(folder: TemporaryDirectory, text: string): Promise<string> {
  await mkdir(folder.join("node_modules"));
  await symlink(repositoryRoot, folder.join("node_modules", "storm-lab"));
  await writeFile(folder.join("driver.ts"), text);
  return folder.join("driver.ts");
}

describe("a program that controls its own LocalCluster", () => {
  it("is not reported as still loading while it runs", async () => {
    await using directory = await createTemporaryDirectory();
    const program = `import { BaseBasicBolt, BaseRichSpout, LocalCluster, TopologyBuilder } from "storm-lab";
const { promise, resolve } = Promise.withResolvers();
class Idle extends BaseRichSpout { open() {} nextTuple() {} declareOutputFields() {} }
class Ticks extends BaseBasicBolt { execute() { resolve(); } }
const builder = new TopologyBuilder();
builder.setSpout("idle", new Idle());
builder.setBolt("ticks", new Ticks()).addConfiguration("topology.tick.tuple.freq.secs", 6);
const cluster = new LocalCluster();
await cluster.submitTopology("ticks", {}, builder.createTopology());
await promise;
await cluster.shutdown();
console.log("a tick came");`;
    await writeFile(directory.join("program.mjs"), program);
    await using run = startLocal([directory.join("program.mjs")]);
    await run.assertExit(0, timeouts.command);
    assert.deepEqual([run.stdout, run.stderr], ["a tick came\n", ""]);
  });
});
