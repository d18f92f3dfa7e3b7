/** Tests the labs whose commands differ on Windows. `test:all` has test/e2e/labs/commands.test.ts instead. */

import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../src/cli/index.ts";
import { fillText } from "../../src/platform/i18n/index.ts";
import { parseLabText, selectLabText } from "../../src/teaching/lab-engine/index.ts";
import { dashboardMessages } from "../../src/tui/dashboard/index.ts";
import { repositoryRoot, testLanguage, timeouts } from "../kit/index.ts";
import { startWindows, stormLabCommand, type Windows, waitForPrintedText, windowsSkipped } from "./windows.ts";

describe("the labs on Windows", { skip: windowsSkipped }, () => {
  let windows: Windows;
  before(async () => {
    windows = await startWindows({ hasPython: true });
  });
  after(() => windows?.[Symbol.asyncDispose]());

  for (const lab of ["zeromq", "simulated", "python"])
    it(`verifies lab ${lab}`, async () => {
      await windows.stormLab("lab", "verify", lab);
      assert.deepEqual(await windows.listLeftovers(), []);
    });

  it("makes the files of lab 7 with the commands of its text", async () => {
    await windows.stormLab("lab", "start", "zookeeper");
    const cwd = join(windows.home, "lab-7-zookeeper");
    const text = readFileSync(join(repositoryRoot, "labs/zookeeper/en.md"), "utf8");
    const { steps } = parseLabText(selectLabText(text, "windows"));
    const typed = [steps.get("one")?.body, ...(steps.get("files")?.hints ?? [])].join("\n");
    writeFileSync(join(cwd, "typed.cmd"), typed.match(/^ {4}(?!storm-lab).+/gm)?.join("\r\n") ?? "");
    await windows.run(["cmd", "/c", "typed.cmd"], { cwd });
    assert.ok(existsSync(join(cwd, "zoo.cfg")));
    assert.equal(readFileSync(join(cwd, "zk-data/8001/data/myid"), "utf8").trim(), "1");
  });

  // Wine's console gives no Ctrl-C to a program that reads single keys, so that key cannot be tested here.
  it("opens Notepad from the dashboard, and runs a command meanwhile", async () => {
    await windows.stormLab("up", "--yes", "--ports", "free", "--zookeeper", "1", "--supervisors", "1");
    await using dashboard = windows.openTerminal("dashboard");
    await waitForPrintedText(dashboard, dashboardMessages.overview[testLanguage]);
    dashboard.type("7:lab start acker\re");
    await waitForPrintedText(
      dashboard,
      fillText(dashboardMessages.inEditor, { file: "acker.ts", editor: "notepad" })[testLanguage],
    );
    dashboard.type(":results none --watch\r");
    await waitForPrintedText(
      dashboard,
      fillText(commandTexts.resultsAwaited, { name: "none" })[testLanguage].slice(0, 24),
    );
    dashboard.type("q");
    assert.equal(await dashboard.exit(), 0);
    await windows.stormLab("down", "--yes");
  });

  it("refuses lab three-hosts, and suggests WSL 2", async () => {
    await using started = windows.start([...stormLabCommand, "lab", "start", "three-hosts"]);
    await started.assertExit(3, timeouts.command);
    assert.match(started.stdout, /SL-LAB-\S+ .*\d+ .*Windows.*\n.*\n.*WSL 2/);
  });
});
