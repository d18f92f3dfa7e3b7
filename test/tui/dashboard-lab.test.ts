/** Works on labs only in the dashboard, in a real terminal with a real cluster. */

import assert from "node:assert/strict";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { describe, it } from "node:test";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { openDashboard } from "./dashboard-terminal.ts";
import { tuiSkipped } from "./terminal.ts";

const ctrlC = "\u0003";
const down = "\u001b[B";

describe("a lab in the dashboard", { skip: tuiSkipped }, () => {
  it("is started, done and checked without another terminal", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    await using terminal = openDashboard(lab);
    const waitForEnd = (command: string) => terminal.waitFor(new RegExp(`\\$ storm-lab ${command}.* exit code 0`));
    await terminal.waitFor(/● live/);
    terminal.type("7");
    await terminal.waitFor(/▸ 1 {2}Storm in five minutes +5 {2}○ not started/);
    terminal.type("\r");
    await terminal.waitFor(/▸ Java/);
    terminal.type(`${down}\r`);
    await terminal.waitFor(/step 1 of 6[\s\S]*✓ Passed/);
    terminal.type("nhh");
    await terminal.waitFor(/▸ +storm-lab submit topology\.ts.*Hint 2 of 3.*topology "five-minutes" is not running/s);
    terminal.type("n");
    await terminal.waitFor(/step 2 of 6.*The check has not passed yet/s);
    terminal.type(":submit topology.ts\r1");
    await waitForEnd("submit");
    await terminal.waitFor(/ 7✓lab/);
    terminal.type("7");
    await terminal.waitFor(/✓ Passed.*\n.*seen +the topology has 2 workers/);
    await terminal.waitFor(/counts: \w+ \d+/);
    assert.doesNotMatch(terminal.text, /storm-lab results/, "submit gives no advice for a shell");
    terminal.type("nc");
    await terminal.waitFor(/Your prediction: \w+ \w+/);
    terminal.type(":results --watch\r");
    await terminal.waitFor(/┌ output/);
    terminal.type(ctrlC);
    await terminal.waitFor(/--watch {2}stopped by Ctrl-C/);
    terminal.type("!");
    await terminal.waitFor(/What do you think will happen.*Type exit to return/s);
    assert.deepEqual([terminal.isAlternate, terminal.hasMouse], [false, false]);
    terminal.type("storm='a shell'; echo in $storm; ls\r");
    await terminal.waitFor(/in a shell[\s\S]*topology\.ts/);
    terminal.type("exit\r");
    await terminal.waitFor(/step 3 of 6/);
    assert.deepEqual([terminal.isAlternate, terminal.hasMouse], [true, true]);
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
  });

  it("opens the editor, checks each new version, and survives code that exits or never returns", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    const editor = lab.directory.join("my editor", "vi");
    const script = 'for file; do :; done; echo "editing $(basename "$file") $1"; read -r line; echo "$line" > "$file"';
    await mkdir(dirname(editor));
    await writeFile(editor, `#!/bin/sh\n${script}`, { mode: 0o755 });
    await using terminal = openDashboard(lab, [], { env: { VISUAL: `"${editor}"` } });
    const edit = async (file: string, code: string) => {
      terminal.type("e");
      await terminal.waitFor(new RegExp(`editing ${file}`));
      terminal.type(`${code}\r`);
      await terminal.waitFor(/step 1 of/);
    };
    await terminal.waitFor(/● live/);
    // The checks of this lab run in a thread, and those of the next lab below run in a process.
    terminal.type("7:lab start acker\r");
    await edit("acker.ts", "process.exit(3);");
    terminal.type("n");
    await terminal.waitFor(/seen .*exit/);
    terminal.type(":lab start 17 --in typescript\rn");
    await terminal.waitFor(/Press e to create views\.ts/);
    terminal.type("e");
    await terminal.waitFor(/editing views\.ts/);
    assert.equal(await readFile(lab.directory.join("lab-17-access-log", "views.ts"), "utf8"), "");
    terminal.type("\r");
    await terminal.waitFor(/e edit views\.ts/);
    terminal.type(":lab start 6 --in typescript\r");
    await edit("exclaim-bolt.ts", "export class {{");
    await terminal.waitFor(/e edit exclaim-bolt\.ts:\d/);
    await edit("exclaim-bolt.ts \\+\\d", 'export class ExclaimBolt {}; console.log("loop" + "ing"); for (;;);');
    terminal.type("\r\r");
    await terminal.waitFor(/looping/);
    terminal.type(ctrlC + ctrlC);
    await terminal.waitFor(/stopped by Ctrl-C/);
    terminal.type("h");
    await terminal.waitFor(/Hint 1 of 3/);
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
  });
});
