/** Checks that a clone on Windows builds itself and verifies its labs. */

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { timeouts, waitForOutput } from "../kit/index.ts";
import { startWindows, stormLabCommand, type Windows, windowsNode, windowsSkipped } from "./windows.ts";

/** A lab in Java starts Maven and Java dozens of times, which is slow under Wine. */
const labTimeoutMs = 3 * timeouts.test;

describe("a clone on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ hasJava: true });
  });
  after(() => windows?.[Symbol.asyncDispose]());
  const runScript = (...args: string[]) =>
    windows.run([windowsNode, "scripts/run.mjs", ...args], { cwd: join(windows.drive, "storm-lab") });

  it("builds itself, and counts a million words on a cluster", async () => {
    assert.match(
      await runScript("bin/storm-lab.mjs", "quickstart", "--yes"),
      /counts: 1,131,840 in all, 57,406 different/,
    );
    assert.ok(readdirSync(join(windows.drive, "storm-lab/node_modules/.bin")).includes("storm-lab.cmd"));
    assert.deepEqual(await windows.listLeftovers(), []);
  });

  for (const [lab = "", language = "typescript"] of [["1"], ["2"], ["2", "java"], ["6"], ["6", "java"], ["7"]])
    it(`verifies lab ${lab} in ${language}`, { timeout: labTimeoutMs }, async () => {
      await waitForOutput(windows.start([...stormLabCommand, "lab", "verify", lab, "--in", language]), labTimeoutMs);
      assert.deepEqual(await windows.listLeftovers(), []);
    });
});
