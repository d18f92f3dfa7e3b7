/** Works on labs only in the dashboard, in a real terminal with a real cluster. */

import assert from "node:assert/strict";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { describe, it } from "node:test";
import { stepMessages } from "../../src/teaching/lab-engine/index.ts";
import { dashboardMessages as texts } from "../../src/tui/dashboard/index.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { inOrder, pattern, textPattern } from "../kit/index.ts";
import { live, openDashboard } from "./dashboard-terminal.ts";
import { tuiSkipped } from "./terminal.ts";

const ctrlC = "\u0003";
const down = "\u001b[B";
const atStep = (step: number) => textPattern(texts.step, { step, steps: /\d+/ });
const showsHint = (hint: number) => textPattern(stepMessages.hintOf, { hint, hints: 3 });
const passed = pattern`✓ ${texts.checkPassed}`;

describe("a lab in the dashboard", { skip: tuiSkipped }, () => {
  it("is started, done and checked without another terminal", async () => {
    await using lab = await createClusterHome();
    await lab.up();
    await using terminal = openDashboard(lab);
    const waitForEnd = (command: string) =>
      terminal.waitFor(pattern`\$ storm-lab ${command}.* ${textPattern(texts.exited, { code: 0 })}`);
    await terminal.waitFor(live);
    terminal.type("7");
    await terminal.waitFor(pattern`▸ 1 {2}\S.* +5 {2}○ ${texts.new}`);
    terminal.type("\r");
    await terminal.waitFor(/▸ Java/);
    terminal.type(`${down}\r`);
    await terminal.waitFor(inOrder(atStep(1), passed));
    terminal.type("nhh");
    await terminal.waitFor(
      inOrder(/▸ +storm-lab submit topology\.ts/, showsHint(2), pattern`${stepMessages.seen} .*five-minutes`),
    );
    terminal.type("n");
    await terminal.waitFor(inOrder(atStep(2), textPattern(texts.stepOpen)));
    terminal.type(":submit topology.ts\r1");
    await waitForEnd("submit");
    await terminal.waitFor(pattern` 7✓${texts.lab}`);
    terminal.type("7");
    await terminal.waitFor(pattern`${passed}.*\n.*${stepMessages.seen} +.* 2 .*worker`);
    await terminal.waitFor(/counts\W+\w+ \d+/);
    assert.doesNotMatch(terminal.text, /storm-lab results/, "submit gives no advice for a shell");
    terminal.type("nc");
    await terminal.waitFor(textPattern(stepMessages.predicted, { answer: /\S+/ }));
    terminal.type(":results --watch\r");
    await terminal.waitFor(pattern`┌ ${texts.output}`);
    terminal.type(ctrlC);
    await terminal.waitFor(pattern`--watch {2}${texts.interrupted}`);
    terminal.type("!");
    await terminal.waitFor(inOrder(/[?？]/, textPattern(texts.inShell)));
    assert.deepEqual([terminal.isAlternate, terminal.hasMouse], [false, false]);
    terminal.type("storm='a shell'; echo in $storm; ls\r");
    await terminal.waitFor(/in a shell[\s\S]*topology\.ts/);
    terminal.type("exit\r");
    await terminal.waitFor(atStep(3));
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
      await terminal.waitFor(atStep(1));
    };
    await terminal.waitFor(live);
    // The checks of this lab run in a thread, and those of the next lab below run in a process.
    terminal.type("7:lab start acker\r");
    await edit("acker.ts", "process.exit(3);");
    terminal.type("n");
    await terminal.waitFor(pattern`${stepMessages.seen} .*exit`);
    terminal.type(":lab start 17 --in typescript\rn");
    await terminal.waitFor(textPattern(texts.pressToCreate, { file: "views.ts" }));
    terminal.type("e");
    await terminal.waitFor(/editing views\.ts/);
    assert.equal(await readFile(lab.directory.join("lab-17-access-log", "views.ts"), "utf8"), "");
    terminal.type("\r");
    await terminal.waitFor(pattern`e ${texts.edit} views\.ts`);
    terminal.type(":lab start 6 --in typescript\r");
    await edit("exclaim-bolt.ts", "export class {{");
    await terminal.waitFor(pattern`e ${texts.edit} exclaim-bolt\.ts:\d`);
    await edit("exclaim-bolt.ts \\+\\d", 'export class ExclaimBolt {}; console.log("loop" + "ing"); for (;;);');
    terminal.type("\r\r");
    await terminal.waitFor(/looping/);
    terminal.type(ctrlC + ctrlC);
    await terminal.waitFor(textPattern(texts.interrupted));
    terminal.type("h");
    await terminal.waitFor(showsHint(1));
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
  });
});
