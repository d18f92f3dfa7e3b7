/** Runs programs that were built against storm-core 1.1.1, unchanged, on Apache Storm 2.8.3. */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { buildFatJar, buildOldJar, fetchStorm1 } from "./old-storm/old-jars.ts";

/** Both spouts read the whole file. */
const counts = /\{a=4, b=2\} from splitbolt$/m;
/** storm-core 1.1.1 itself prints the same values. */
const oldCalls = /^values: \[3023, true, none, 2\.0, 0\.5, \[\], \{\}, 4000\]\nnimbus: true true\nnot alive: null$/m;

describe("a program for Storm 1.1.1", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  let words: string;
  before(async () => {
    lab = await createClusterHome();
    await warmHome(lab.home);
    const classes = lab.directory.join("app");
    await buildOldJar(classes, await fetchStorm1(), [join(import.meta.dirname, "old-storm", "tutorial.java")]);
    await buildFatJar(lab.directory.join("fat.jar"), classes);
    words = lab.directory.join("words.txt");
    await writeFile(words, "a b a\n");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("counts words in its own LocalCluster, and its jar stays as it is", async () => {
    const jar = await readFile(lab.directory.join("app.jar"));
    assert.match(await lab.run(["local", "app.jar", "WordCount", words]), counts);
    assert.deepEqual(await readFile(lab.directory.join("app.jar")), jar);
  });

  it("answers a call through LocalDRPC, also from a jar that contains Storm", async () => {
    assert.match(await lab.run(["local", "fat.jar", "Exclamation"]), /^result: hello!$/m);
  });

  it("reads values and calls nimbus in local mode", async () => {
    assert.match(await lab.run(["local", "app.jar", "OldCalls"]), oldCalls);
  });

  describe("a Storm 1.1.1 program on a cluster", () => {
    before(async () => {
      await writeFile(lab.directory.join("small.yaml"), "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n");
      await lab.up("--file", "small.yaml");
    });

    it("counts words in a worker, from a jar that contains Storm", async () => {
      await lab.run(["submit", "fat.jar", "WordCount", words, "wordcount2"]);
      await lab.runUntilMatch(["logs"], counts);
      await lab.run(["kill", "wordcount2", "-w", "0"]);
    });

    it("answers a remote DRPC call", async () => {
      assert.match(await lab.run(["submit", "app.jar", "Exclamation", "exclamation-drpc"]), /^result: hello!$/m);
    });

    it("reads values and calls nimbus", async () => {
      assert.match(await lab.run(["submit", "app.jar", "OldCalls"]), oldCalls);
    });
  });
});
