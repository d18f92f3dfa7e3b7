/** A program that Wine starts in a terminal is alone in its console, as after a double click. */
import assert from "node:assert/strict";
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { it } from "node:test";
import { repositoryRoot } from "../kit/index.ts";
import { startWindows, waitForPrintedText, windowsSkipped } from "./windows.ts";

it("a double click opens the wizard or the dashboard, and an error stays", { skip: windowsSkipped }, async () => {
  await using windows = await startWindows({ executable: "./storm-lab.exe" });
  copyFileSync(join(repositoryRoot, "dist", "storm-lab.exe"), join(windows.home, "storm-lab.exe"));
  await using wizard = windows.openTerminal();
  await waitForPrintedText(wizard, "Where does it run");
  // Ctrl-D, because Wine does not deliver Ctrl-C to a program that reads single keys.
  wizard.type("\u0004");
  await waitForPrintedText(wizard, "Press Enter to close");
  wizard.type("\r");
  await wizard.exit();

  await windows.stormLab("up", "--yes", "--ports", "free", "--zookeeper", "1", "--supervisors", "1");
  await using dashboard = windows.openTerminal();
  await waitForPrintedText(dashboard, "node1");
  dashboard.type("q");
  assert.equal(await dashboard.exit(), 0);

  writeFileSync(join(windows.home, ".storm-lab/clusters/classroom/cluster.yaml"), "target: nowhere\n");
  await using failed = windows.openTerminal();
  await waitForPrintedText(failed, "Press Enter to close");
  assert.match(failed.text, /SL-/);
  failed.type("\r");
  assert.notEqual(await failed.exit(), 0);
});
