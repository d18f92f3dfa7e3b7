/**
 * Tests what a newcomer with Java types first: `storm-lab new java`, Maven, and `storm-lab local` in Apache
 * Storm's own local mode.
 */

import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import {
  createTemporaryDirectory,
  startProcess,
  startStormLab,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { exhaustedEnd } from "../output-patterns.ts";

describe("a new Java project", { skip: interopSkipped }, () => {
  let directory: TemporaryDirectory;
  before(async () => {
    directory = await createTemporaryDirectory();
  });
  after(() => directory?.[Symbol.asyncDispose]());
  const getEnv = () => ({ STORM_LAB_HOME: directory.join("home"), TMPDIR: directory.path });
  const startLocal = (...args: readonly string[]) =>
    startStormLab(["local", "target/counting.jar", ...args], { cwd: directory.join("counting"), env: getEnv() });

  it("passes its own test, and builds a jar", async () => {
    await waitForOutput(
      startStormLab(["new", "java", "counting"], { cwd: directory.path, env: getEnv() }),
      timeouts.largeCluster,
    );
    const maven = startProcess("mvn", ["--batch-mode", "package"], { cwd: directory.join("counting") });
    assert.match(await waitForOutput(maven, timeouts.largeCluster), /Tests run: 1, Failures: 0, Errors: 0/);
  });

  it("counts words in local mode without Storm's log lines, and exits by itself", async () => {
    await using run = startLocal("org.example.WordCountTopology", "--output", "json");
    await run.assertExit(0, timeouts.largeCluster);
    const { components } = JSON.parse(run.stdout);
    const { readfilesspout: spout, splitbolt: split, wordcountbolt: count } = components;
    assert.deepEqual([spout.acked, spout.failed, split.emitted, count.executed, count.tasks], [5, 0, 32, 32, 2]);
    assert.match(run.stderr, /^\{.*\bthe=4\b.*\}$/m);
    assert.match(run.stderr, exhaustedEnd, "it ends without a wait");
    assert.doesNotMatch(run.stderr, /\[(INFO|WARN|ERROR)\]/);
    assert.deepEqual((await readdir(directory.path)).sort(), ["counting", "home"], "nothing is left behind");
  });

  it("gets the fully qualified class name suggested when the package is omitted", async () => {
    await using wrong = startLocal("WordCountTopology");
    await wrong.assertExit(2, timeouts.largeCluster);
    assert.match(wrong.stderr, /storm-lab local target\/counting\.jar org\.example\.WordCountTopology$/m);
  });
});
