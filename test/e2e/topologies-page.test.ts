/**
 * Runs each example of docs/topologies.md as it is printed, and checks its output. The one that needs Redis is in
 * test/interop/databases/topologies-page.test.ts, and those in Java are in test/interop/client.
 */

import assert from "node:assert/strict";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { describe, it } from "node:test";
import { resultsTexts } from "../../src/storm/results/index.ts";
import { inOrder, repositoryRoot, textPattern, timeouts } from "../kit/index.ts";
import { onlyWithProgram } from "../kit/systems.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { totalsPattern } from "./output-patterns.ts";
import { components, getExample, imports, wrapInModule } from "./topologies-page.ts";

const text = "the cow\nthe end\n";
const counts = { the: 2, cow: 1, end: 1 };

async function createHome(files: Readonly<Record<string, string>>): Promise<ClusterHome> {
  const lab = await createClusterHome();
  for (const [name, content] of Object.entries({ "components.ts": components, "text.txt": text, ...files })) {
    await mkdir(dirname(lab.directory.join(name)), { recursive: true });
    await writeFile(lab.directory.join(name), content);
  }
  return lab;
}

/** Runs `storm-lab local` to its end. Returns what the topology has published, and the lines that it has printed. */
async function runLocal(lab: ClusterHome, ...args: string[]) {
  await using local = lab.start(["local", "--output", "json", ...args]);
  await local.assertExit(0, timeouts.command);
  const results = JSON.parse(local.stdout) as Readonly<Record<string, unknown>>;
  return { results, printed: local.stderr.split("\n").filter((line) => line !== "") };
}

const driver = () => `${imports}
import { Print, Rows } from "./components.ts";
const builder = new TopologyBuilder();
builder.setSpout("words", new Rows(["word"], [["storm"]]));
builder.setBolt("print", new Print()).shuffleGrouping("words");
${getExample("A program that submits")}`;

const blobs = () => {
  const [conf, prepare] = getExample("Blobs").split("// In a bolt's prepare:");
  return wrapInModule(`${conf}
    class StopWords extends Print { prepare(conf, context) { ${prepare} console.log("stop", ...stopWords); } }
    builder.setSpout("words", new Rows(["word"], []));
    builder.setBolt("filter", () => new StopWords()).shuffleGrouping("words");`);
};

describe("docs/topologies.md in a local run", () => {
  it("the first example counts words until Ctrl-C", async () => {
    await using lab = await createHome({ "first.mjs": getExample("Writing a topology") });
    await using local = lab.start(["local", "first.mjs"]);
    await local.waitForLine(/^(storm|spout|bolt) 2$/, timeouts.command);
    local.signal("SIGINT");
    await local.assertExit(130, timeouts.command);
    assert.doesNotMatch(local.stderr, /✗/);
  });

  it("the module example counts the words of the file that its argument names", async () => {
    const module = `import { CountBolt, LineSpout } from "./components.ts";\n${getExample("The module")}`;
    await using lab = await createHome({ "topology.ts": module });
    assert.deepEqual((await runLocal(lab, "topology.ts", "text.txt")).results.counts, counts);
  });

  it("the program examples run a submitted topology and a LocalCluster", async () => {
    await using lab = await createHome({ "driver.ts": driver() });
    assert.ok((await runLocal(lab, "driver.ts")).printed.includes("got storm"));
    await using own = lab.start(["local", "driver.ts", "local"]);
    await own.waitForLine(/^got storm$/, timeouts.command);
  });

  it("the YAML example counts words with a bolt in Python", { skip: onlyWithProgram("python3") }, async () => {
    const resources = join(repositoryRoot, "labs", "python", "starter", "resources");
    const split = `import storm
class Split(storm.BasicBolt):
    def process(self, tup):
        for word in tup.values[0].split():
            storm.emit([word])
Split().run()`;
    await using lab = await createHome({
      "topology.yaml": getExample("Write it in YAML"),
      "dev.properties": "workers=1\n",
      "lines.ts": 'export { LineSpout } from "./components.ts";',
      "count.ts": 'export { CountBolt } from "./components.ts";',
      "resources/storm.py": await readFile(join(resources, "storm.py"), "utf8"),
      "resources/splitsentence.py": split,
    });
    assert.deepEqual((await runLocal(lab, "topology.yaml", "--filter", "dev.properties")).results.counts, counts);
  });

  it("the window example computes the average", async () => {
    const module = wrapInModule(`const cars = builder.setSpout("cars", new Rows(["speed"], [[30], [40], [80]]));
      ${getExample("Windows")}
      builder.setBolt("print", new Print()).shuffleGrouping("average");`);
    await using lab = await createHome({ "topology.ts": module });
    // A slide boundary may fall between two tuples, but one window still contains them all.
    assert.ok((await runLocal(lab, "topology.ts")).printed.includes("got 50"));
  });

  it("the join example prints the documented output", async () => {
    await using lab = await createHome({ "join.mjs": getExample("Joins") });
    const { printed } = await runLocal(lab, "join.mjs");
    const rows = printed.filter((line) => line.startsWith("["));
    assert.deepEqual(rows, getExample("Joins 2").trimEnd().split("\n"));
  });

  it("the state example continues counting in a second run", async () => {
    const module = wrapInModule(`${getExample("State")}
      class Shown extends WordCount { cleanup() { console.log("got", ...[...this.counts].sort().flat()); } }
      builder.setSpout("words", new Rows(["word"], [["the"], ["cow"], ["the"]]));
      builder.setBolt("count", () => new Shown()).fieldsGrouping("words", ["word"]);`);
    await using lab = await createHome({ "topology.ts": module });
    for (const expected of ["got cow 1 the 2", "got cow 2 the 4"])
      assert.ok((await runLocal(lab, "topology.ts")).printed.includes(expected), expected);
  });

  it("the Trident window example prints how often each word occurred", async () => {
    const example = getExample("Each tuple once: Trident 2", { "/var/log/": "logs/" });
    await using lab = await createHome({
      "topology.ts": `${imports}export default () => {${example}};`,
      "logs/a.log": text,
    });
    const { printed } = await runLocal(lab, "topology.ts");
    assert.deepEqual(printed.filter((line) => /^\w+ \d+$/.test(line)).sort(), ["cow 1", "end 1", "the 2"]);
  });

  it("the event-time window example prints the documented output", async () => {
    await using lab = await createHome({ "clicks.mjs": getExample("Windows in event time") });
    const rows = (await runLocal(lab, "clicks.mjs")).printed.filter((line) => /^(window|late) /.test(line));
    assert.deepEqual(rows, getExample("Windows in event time 2").trimEnd().split("\n"));
  });

  it("the example of a join across batches prints the one order that was paid in time", async () => {
    const example = getExample("Joins across batches");
    await using lab = await createHome({ "topology.ts": `${imports}export default () => {${example}};` });
    const rows = (await runLocal(lab, "topology.ts")).printed.filter((line) => line.startsWith("paid"));
    assert.deepEqual(rows, example.match(/(?<=\/\/ )paid.*/g));
  });

  it("the blob example reads a local file with the blob's name", async () => {
    await using lab = await createHome({ "topology.ts": blobs(), "stop.txt": "a\nthe" });
    assert.ok((await runLocal(lab, "topology.ts")).printed.includes("stop a the"));
  });
});

describe("on a cluster, the examples of docs/topologies.md", () => {
  /** Masks the parts of a line that vary between runs: counts, words and task ids. */
  const toShape = (line: string) =>
    line
      .replace(/\d+/g, "N")
      .replace(/storm|spout|bolt/, "WORD")
      .replace(/ +[█▏▎▍▌▋▊▉]+$/, "")
      .replace(/ +/g, " ");

  it("answer the DRPC call, submit themselves, read their blob, and show their results", async () => {
    const [, tridentImports, tridentBody] =
      /^(import .*\n)([\s\S]*)/.exec(getExample("Each tuple once: Trident")) ?? [];
    await using lab = await createHome({
      "trident.ts": `${tridentImports}export default () => {${tridentBody}};`,
      "driver.ts": driver(),
      "blobs.ts": blobs(),
      "words.txt": "of\nand",
      "first.mjs": getExample("Writing a topology", { "  counts = {};\n": `  counts = {};\n${getExample("Results")}` }),
    });
    await lab.up("--zookeeper", "1");

    const [, call = "", args = "", answer] = /storm-lab (.+) "(.+)" answers (\S+)\./.exec(tridentBody ?? "") ?? [];
    await lab.run(["submit", "trident.ts"]);
    await lab.runUntilMatch(["results", "word-count"], totalsPattern("counts", 8, /\d+/));
    assert.equal(await lab.run([...call.split(" "), args]), `${answer}\n`);
    await lab.run(["kill", "word-count", "-w", "0"]);

    await lab.run(["submit", "driver.ts"]);
    await lab.runUntilMatch(["results", "wordcount2"], /got storm/);
    await lab.run(["kill", "wordcount2", "-w", "0"]);

    await lab.run(["blobstore", "create", "stop-words", "-f", "words.txt"]);
    await lab.run(["submit", "blobs.ts"]);
    await lab.runUntilMatch(["results", "example"], /stop of and/);

    const [command = "", ...shown] = getExample("Results 2").trimEnd().split("\n");
    await lab.run(["submit", "first.mjs"]);
    // The page shows this output in English.
    const isComplete = inOrder(
      textPattern(resultsTexts.inAll, { count: 3 }, "en"),
      textPattern(resultsTexts.printedBy, {}, "en"),
    );
    const actual = await lab.runUntilMatch([...command.split(" ").slice(2), "--lang", "en"], isComplete);
    assert.deepEqual(new Set(actual.trimEnd().split("\n").map(toShape)), new Set(shown.map(toShape)));
  });
});
