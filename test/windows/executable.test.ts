/** Tests what only storm-lab.exe does: it unpacks itself, stands in for Node, and can be double-clicked. */

import assert from "node:assert/strict";
import { copyFileSync, globSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { closeWindowText } from "../../src/cli/index.ts";
import { getQuestionStart } from "../hosts/wizard-questions.ts";
import { repositoryRoot, testLanguage, timeouts } from "../kit/index.ts";
import { startWindows, type Windows, waitForPrintedText, windowsSkipped } from "./windows.ts";

const built = join(repositoryRoot, "dist", "storm-lab.exe");

describe("storm-lab.exe", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ executable: "./storm-lab.exe" });
    copyFileSync(built, join(windows.home, "storm-lab.exe"));
  });
  after(() => windows?.[Symbol.asyncDispose]());
  const run = (...args: string[]) => windows.stormLab(...args);

  it("says that an incomplete copy is damaged", async () => {
    copyFileSync(built, join(windows.home, "cut.exe"));
    truncateSync(join(windows.home, "cut.exe"), statSync(built).size - 1000);
    await using cut = windows.start(["./cut.exe", "version"]);
    await cut.assertExit(3, timeouts.command);
    assert.match(cut.stdout, /^✗ SL-EXECUTABLE-DAMAGED /);
  });

  it("works with two first starts at once, and after a cleaner", async () => {
    for (const output of await Promise.all([run("version"), run("version")])) assert.match(output, /win32 x64/);
    const chunks = globSync(`${windows.home}/AppData/Local/storm-lab/program/*/dist/chunk-[A-M]*`);
    assert.notEqual(chunks.length, 0);
    for (const chunk of chunks) rmSync(chunk);
    assert.match(await run("lab", "list"), /DRPC/);
  });

  it("runs a topology in two workers, and a program that forks", async () => {
    await run("new", "typescript", "words");
    assert.match(await run("local", "words\\topology.ts", "--workers", "2", "--output", "json"), /"acked":[1-9]/);
    writeFileSync(join(windows.home, "parent.ts"), 'import { fork } from "node:child_process"; fork("child.ts");');
    writeFileSync(join(windows.home, "child.ts"), 'import { Push } from "storm-lab/zeromq"; console.log(Push.name);');
    assert.equal(await run("run", "parent.ts"), "Push\n");
  });

  // A program that Wine starts in a terminal is alone in its console, as after a double click.
  it("opens the wizard or the dashboard on a double click, and keeps an error on the screen", async () => {
    await using wizard = windows.openTerminal();
    await waitForPrintedText(wizard, getQuestionStart("targetAsk"));
    // Ctrl-D, because Wine does not deliver Ctrl-C to a program that reads single keys.
    wizard.type("\u0004");
    await waitForPrintedText(wizard, closeWindowText[testLanguage]);
    wizard.type("\r");
    await wizard.exit();

    await windows.stormLab("up", "--yes", "--ports", "free", "--zookeeper", "1", "--supervisors", "1");
    await using dashboard = windows.openTerminal();
    await waitForPrintedText(dashboard, "node1");
    dashboard.type("q");
    assert.equal(await dashboard.exit(), 0);

    writeFileSync(join(windows.home, ".storm-lab/clusters/classroom/cluster.yaml"), "target: nowhere\n");
    await using failed = windows.openTerminal();
    await waitForPrintedText(failed, closeWindowText[testLanguage]);
    assert.match(failed.text, /SL-/);
    failed.type("\r");
    assert.notEqual(await failed.exit(), 0);
  });
});
