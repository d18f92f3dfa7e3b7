/** Solves lab 1 only in the dashboard, in a real terminal with a real cluster. It also opens a shell and comes back. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { openDashboard } from "./dashboard-terminal.ts";
import { tuiSkipped } from "./terminal.ts";

describe("a lab in the dashboard", { skip: tuiSkipped }, () => {
  it("is started, done and checked without another terminal", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    await using terminal = openDashboard(lab);
    // The view may show what a command did before it has ended. Until then, the dashboard runs no other of a lab.
    const waitForEnd = (command: string) => terminal.waitFor(new RegExp(`\\$ storm-lab ${command}.* ended with 0`));
    await terminal.waitFor(/● live/);
    terminal.type("7");
    await terminal.waitFor(/▸ 1 {2}Five minutes +5 {2}○ not begun/);
    terminal.type("\r");
    await waitForEnd("lab start");
    await terminal.waitFor(/step 1 of 6[\s\S]*Done\./);
    terminal.type("n");
    await terminal.waitFor(/▸ {5}storm-lab submit topology\.ts[\s\S]*no topology five-minutes runs/);
    await waitForEnd("lab next");
    terminal.type("h");
    await waitForEnd("lab hint");
    await terminal.waitFor(/Hint 1 of 3/);
    terminal.type(":submit topology.ts\r1");
    await waitForEnd("submit");
    await terminal.waitFor(/ 7✓lab/);
    terminal.type("7");
    await terminal.waitFor(/✓ seen +2 workers, \d+ words counted/);
    terminal.type("n");
    await waitForEnd("lab next");
    await terminal.waitFor(/Press 1 2 3/);
    terminal.type("3");
    await terminal.waitFor(/Your prediction: 3/);
    terminal.type("!");
    await terminal.waitFor(/Type exit to return/);
    assert.deepEqual([terminal.isAlternate, terminal.hasMouse], [false, false]);
    terminal.type("storm='a shell'; echo in $storm; ls\r");
    await terminal.waitFor(/in a shell[\s\S]*topology\.ts/);
    terminal.type("exit\r");
    await terminal.waitFor(/step 3 of 6/);
    assert.deepEqual([terminal.isAlternate, terminal.hasMouse], [true, true]);
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
  });
});
