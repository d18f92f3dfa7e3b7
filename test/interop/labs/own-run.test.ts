/** Tests a lab check that runs while the student's own Java program is running. */

import assert from "node:assert/strict";
import { readdir, writeFile } from "node:fs/promises";
import { it } from "node:test";
import { exitCodes } from "../../../src/platform/base/index.ts";
import { stepMessages } from "../../../src/teaching/lab-engine/index.ts";
import { createClusterHome } from "../../e2e/cluster-processes.ts";
import { eventually, inOrder, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";
import { readSolution, writeFiles } from "./java-labs.ts";

/** This program never submits a topology, so `check` keeps running for two minutes. */
const waiting = `public class Waiting {
  public static void main(String[] args) throws Exception {
    new java.util.concurrent.CountDownLatch(1).await();
  }
}`;

const misspelt = `package org.example;
public class FirstTopology {
  public static void main(String[] args) { missing(); }
}`;

it("a lab checks only after the student's own Java run or check has ended", { skip: interopSkipped }, async () => {
  await using lab = await createClusterHome();
  await warmHome(lab.home);
  await lab.up("--zookeeper", "1");
  const folder = lab.directory.join("work");
  await lab.run(["lab", "start", "word-count", "--in", "java", "--folder", folder]);
  await writeFiles(await readSolution("word-count"), folder);
  await writeFile(`${folder}/Waiting.java`, waiting);
  for (const args of [
    ["local", "--until", "ctrl-c", ".", "FirstTopology"],
    ["check", "Waiting.java"],
  ]) {
    await using own = lab.startIn(folder, args);
    const findRecord = async () => (await readdir(lab.home)).find((name) => name === `local-run-${own.pid}`);
    // `check` does not show what the program prints.
    if (args[0] === "local") await own.waitForLine(/got: /, timeouts.cluster);
    else await eventually(findRecord, timeouts.process, "the record of the check");
    await using check = lab.start(["lab", "check"]);
    await check.assertExit(exitCodes.labNotMet, timeouts.command);
    assert.match(check.stdout, inOrder(textPattern(stepMessages.waiting), "storm-lab local"));
    own.signal("SIGINT");
    await own.exit(timeouts.command);
  }
  assert.match(await lab.run(["lab", "check"]), /HELLO STORM/);
  await using own = lab.startIn(folder, ["local", ".", "FirstTopology", "--lang", "zh"]);
  await own.assertExit(exitCodes.done, timeouts.cluster);
  // The check's own run would have printed English.
  const { runs } = JSON.parse(await lab.run(["lab", "check", "-o", "json", "--lang", "en"]));
  assert.match(runs[0].output.en, /got: HELLO STORM.*\p{Script=Han}/su);
  await writeFile(`${folder}/src/main/java/org/example/FirstTopology.java`, misspelt);
  await using broken = lab.start(["lab", "check"]);
  await broken.assertExit(exitCodes.labNotMet, timeouts.cluster);
  assert.match(broken.stdout, /FirstTopology\.java:3[:：].*missing\(\)/s);
});
