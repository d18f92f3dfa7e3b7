/** Runs `storm-lab dev` without a cluster, and saves files as a user does. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { devTexts } from "../../src/cli/index.ts";
import { isWindows } from "../../src/platform/base/index.ts";
import { createTemporaryDirectory, eventually, startStormLab, textPattern, timeouts } from "../kit/index.ts";
import { writeText, writeTopology } from "./dev-project.ts";

describe("storm-lab dev", () => {
  it("reruns on each save of an imported file, even after an error and after code that never returns", async () => {
    await using directory = await createTemporaryDirectory();
    const save = (text: string) => writeFile(directory.join("text.mjs"), text);
    await writeFile(directory.join("topology.mjs"), writeTopology("mine", directory.join("state.db")));
    await using dev = startStormLab(["dev", "topology.mjs"], { cwd: directory.path });
    await dev.waitForLine(/SL-TOPOLOGY-LOAD .*text\.mjs/, timeouts.command);
    await dev.waitForLine(textPattern(devTexts.failed), timeouts.command);
    await save(writeText("first"));
    await dev.waitForLine(textPattern(devTexts.ended), timeouts.command);
    await save(
      'import { writeSync } from "node:fs"; export let text; writeSync(1, "blocked " + process.pid + "\\n"); for (;;);',
    );
    const [, pid] = await dev.waitForLine(/^blocked (\d+)/, timeouts.command);
    await save(writeText("second"));
    await dev.waitForLine(/^acked second/, timeouts.command);
    assert.throws(() => process.kill(Number(pid), 0), { code: "ESRCH" });
    assert.deepEqual(dev.stdout.match(/^(first|second) \d+$/gm), ["first 1", "second 1"]);
    assert.equal(dev.stdout.match(new RegExp(textPattern(devTexts.changed, { files: "text.mjs" }), "g"))?.length, 3);
    dev.signal("SIGINT");
    await dev.assertExit(130, timeouts.command);
  });

  it("watches what a YAML topology includes, and leaves no process behind after kill -9", async () => {
    await using directory = await createTemporaryDirectory();
    await writeFile(directory.join("topology.yaml"), "name: mine\nincludes:\n  - file: part.yaml\n");
    await writeFile(directory.join("part.yaml"), "spouts: 1\n");
    await using dev = startStormLab(["dev", "topology.yaml"], { cwd: directory.path });
    await dev.waitForLine(textPattern(devTexts.failed), timeouts.command);
    await writeFile(directory.join("part.yaml"), "bolts: 1\n");
    await eventually(() => /part\.yaml.*bolts/.test(dev.stderr) || undefined, timeouts.command, "the second error");
    // dev is starting its next process. Under Wine, a kill now would orphan that process before any of our code runs in
    // it.
    dev.signal(isWindows ? "SIGINT" : "SIGKILL");
    // The output is closed only when every process that shares it has ended.
    await dev.exit(timeouts.response);
  });

  it("rejects a missing file, and cluster options without a cluster", async () => {
    for (const [args, error] of [
      [["missing.ts"], /SL-FILE-MISSING/],
      [["missing.ts", "--replace"], /✗ SL-\S+ --replace /],
    ] as const) {
      await using dev = startStormLab(["dev", ...args]);
      await dev.assertExit(2, timeouts.process);
      assert.match(dev.stderr, error);
    }
  });
});
