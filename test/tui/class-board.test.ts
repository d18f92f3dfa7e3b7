/**
 * Tests the board of a class in a real terminal: a student joins, the server dies, a message is sent,
 * and the terminal is restored.
 */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { classMessages, labMessages } from "../../src/cli/index.ts";
import { createTranslator } from "../../src/platform/i18n/index.ts";
import { deliveryMessages } from "../../src/teaching/classroom/index.ts";
import { getBoardTranslator } from "../../src/tui/class/index.ts";
import { dashboardMessages as texts } from "../../src/tui/dashboard/index.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { problemPattern } from "../e2e/output-patterns.ts";
import {
  eventually,
  findFreePort,
  getStormLabCommand,
  pattern,
  startStormLab,
  testLanguage,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { large, openDashboard } from "./dashboard-terminal.ts";
import { TestTerminal, tuiSkipped } from "./terminal.ts";

const boardText = getBoardTranslator(testLanguage);
const classText = createTranslator(classMessages, testLanguage);

describe("the class board", { skip: tuiSkipped }, () => {
  it("shows a student's progress, sends a message, reports a dead server, and restores the terminal", async () => {
    await using lab = await createClusterHome();
    const serve = ["class", "serve", "--address", "127.0.0.1", "--port", String(await findFreePort()), "-o", "json"];
    await using server = lab.start(serve);
    const [, joinCode = ""] = await server.waitForLine(/"class-open","joinCode":"([^"]+)"/, timeouts.command);
    const commandLine = [...getStormLabCommand(), "class", "board"];
    await using terminal = new TestTerminal(commandLine, { STORM_LAB_HOME: lab.home });
    await terminal.waitFor(textPattern(boardText("nobody", { word: joinCode })));
    const env = { STORM_LAB_HOME: lab.directory.join("anna"), STORM_LAB_PIN: "246810" };
    const runCommand = async (...typed: string[]): Promise<string> => {
      await using command = startStormLab(typed, { env, cwd: lab.directory.path });
      await command.assertExit(0, timeouts.command);
      return command.stderr;
    };
    await runCommand("class", "join", joinCode, "--number", "7", "--name", "Anna", "--yes");
    await runCommand("lab", "start", "five-minutes", "--manual");
    // Lab commands wait only briefly for the teacher's server. The next command exchanges the remaining data.
    const isSeen = async () => {
      await runCommand("lab", "show");
      return /▸ Anna +◐ +·/.test(terminal.text) || undefined;
    };
    await eventually(isSeen, timeouts.command, "Anna's first step on the board");
    terminal.type("b\rOpen port 6700\r");
    await terminal.waitFor(textPattern(boardText("sent")));
    const hasReceivedNote = async () =>
      textPattern(labMessages.teacherNow, { text: "Open port 6700" }).test(await runCommand("lab", "show")) ||
      undefined;
    await eventually(hasReceivedNote, timeouts.command, "the teacher's message");
    await server.kill();
    await terminal.waitFor(textPattern(boardText("notServed")));
    terminal.type("q");
    assert.equal(await terminal.exit(), 0);
    assert.ok(!terminal.isAlternate && !terminal.hasMouse);
  });

  it("shows a student who joins in the dashboard, and her cluster's worst problem until she has fixed it", async () => {
    await using teacher = await createClusterHome();
    await using anna = await createClusterHome();
    const port = String(await findFreePort());
    await using server = teacher.start(["class", "serve", "--address", "127.0.0.1", "--port", port, "-o", "json"]);
    const [, joinCode = ""] = await server.waitForLine(/"class-open","joinCode":"([^"]+)"/, timeouts.command);
    const env = { STORM_LAB_HOME: teacher.home, STORM_LAB_LANG: "zh" };
    await using board = new TestTerminal([...getStormLabCommand(), "class", "board"], env, large);
    await anna.up("--zookeeper", "1");
    await anna.run(["lab", "start", "five-minutes", "--manual"]);
    await anna.run(["fault", "kill", "drpc1"]);
    await using dashboard = openDashboard(anna);
    await dashboard.waitFor(/✗ DRPC/);
    dashboard.type("J");
    const answers = {
      [classText("askCode")]: joinCode,
      [classText("askNumber")]: "7",
      [classText("askName")]: "Anna",
      [classText("askConsent")]: "y",
      [classText("askNewPin", { length: "{length}" })]: "246810",
      [classText("askPinAgain")]: "246810",
      [classText("askFaults")]: "n",
      [classText("askOwnComputer")]: "n",
      [classText("askOwnWork")]: "y",
      [texts.enterToReturn[testLanguage]]: "",
    };
    for (const [question, answer] of Object.entries(answers)) {
      await dashboard.waitFor(textPattern(question));
      assert.doesNotMatch(dashboard.text, /246810/);
      dashboard.type(`${answer}\r`);
    }
    await dashboard.waitFor(pattern`✓ ${textPattern(deliveryMessages.complete, { who: "7 Anna" })}`);
    await board.waitFor(
      pattern`Anna .*✗ ${problemPattern("SL-DOCTOR-STOPPED", { process: "drpc1", node: "node1" }, "zh")}`,
    );
    await anna.run(["start"]);
    await board.waitFor(/Anna [^✗\n]*\n/);
    await teacher.run(["class", "broadcast", "--dismiss"]);
    // The dashboard shortens the sentence to fit its line.
    await dashboard.waitFor(textPattern(deliveryMessages.nobody[testLanguage].slice(0, 20)));
  });
});
