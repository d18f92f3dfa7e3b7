/**
 * Runs programs that were built against storm-core 0.9.7 and JStorm, unchanged, on Apache Storm 2.8.3. `test:all` has
 * test/interop/client/storm-1-programs.test.ts instead.
 */

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { promisify } from "node:util";
import { fetchBareMavenJars } from "../../../scripts/interop/maven-jars.ts";
import { commandTexts } from "../../../src/cli/index.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { buildOldJar, fetchOldStorm } from "./old-storm/old-jars.ts";

const counts = /counts: \{a=2, b=1\}$/m;
const getSource = (name: string) => join(import.meta.dirname, "old-storm", name);

describe("a program for Storm 0.9.7", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  before(async () => {
    lab = await createClusterHome();
    await warmHome(lab.home);
    const storm = await fetchOldStorm("0.9.7", ["storm-core"]);
    const classes = lab.directory.join("app");
    await buildOldJar(classes, storm, [getSource("storm-0.java")]);
    const fat = lab.directory.join("fat.jar");
    await copyFile(join(storm, "storm-core-0.9.7.jar"), fat);
    await promisify(execFile)("jar", ["-u", "-M", "-0", "-f", fat, "."], { cwd: classes, timeout: timeouts.command });
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("gets the current names of Storm's classes, and keeps its own names and other strings", async () => {
    const output = await lab.run(["local", "app.jar", "storm.trident.lesson.Names"]);
    assert.match(output, /^org\.apache\.storm\.tuple\.Fields org\.apache\.storm\.thrift\.TException$/m);
    assert.match(output, /^storm\.trident\.lesson\.Words com\.example\.storm\.trident\.Own$/m);
    assert.match(output, /^storm\.trident\.batch\.size 7$/m);
  });

  it("counts words in its own LocalCluster, from a jar that contains Storm", async () => {
    const output = await lab.run(["local", "fat.jar", "storm.trident.lesson.Words"]);
    assert.match(output, counts);
    assert.match(output, textPattern(commandTexts.runsHere, { name: "some words" }));
  });

  it("answers a Trident query", async () => {
    assert.match(await lab.run(["local", "app.jar", "storm.trident.lesson.Query"]), /^answer: \[\["a",2\]\]$/m);
  });

  it("counts words on a cluster, under a name with Chinese characters and a space", async () => {
    await writeFile(lab.directory.join("small.yaml"), "zookeeper: { servers: 1 }\nsupervisors: { count: 1 }\n");
    await lab.up("--file", "small.yaml");
    await lab.run(["submit", "app.jar", "storm.trident.lesson.Words", "词频 one"]);
    await lab.runUntilMatch(["logs"], counts);
  });

  it("runs if it was built against JStorm instead", async () => {
    const artifact = { group: "com.alibaba.jstorm", artifact: "jstorm-core", version: "2.2.1" };
    const jstorm = await fetchBareMavenJars("jstorm-core-2.2.1", [artifact]);
    await buildOldJar(lab.directory.join("jstorm"), jstorm, [getSource("jstorm.java")]);
    assert.match(await lab.run(["local", "jstorm.jar", "Strings"]), /^values: \[a, b\]$/m);
  });
});
