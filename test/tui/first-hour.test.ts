/**
 * Simulates a new user's first hour, from `npm start` to the end of lab 2, in two terminals. The commands are read from
 * the screen. The student's own edits and answers are scripted. docs/first-hour.md describes the same steps.
 */

import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, it } from "node:test";
import { labMessages } from "../../src/cli/index.ts";
import { findLab, stepMessages } from "../../src/teaching/lab-engine/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { inOrder, pattern, repositoryRoot, textPattern } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { saveSolution } from "./student-edits.ts";
import { TestTerminal, tuiSkipped } from "./terminal.ts";

/** The terminal is so large that all output stays on the screen and no line wraps. */
const size = { columns: 600, rows: 700 };
const prompt = "$ ";
const enter = "\r";

const atStep = (step: number) => textPattern(labMessages.position, { step, steps: 12 });
const doneMark = pattern`✓ ${stepMessages.met}`;

describe("a newcomer", { skip: tuiSkipped }, () => {
  it("gets from npm start to the end of lab 2 by following the instructions on the screen", playFirstHour);
});

async function playFirstHour(): Promise<void> {
  await using home = await createClusterHome();
  const first = await openShell(home.directory.path, home.home);
  await using left = first;
  left.type(`cd ${repositoryRoot}${enter}npm start${enter}`);
  for (const question of ["nameAsk", "sizesAsk", "paceAsk", "portsAsk", "extrasAsk", "endingAsk"] as const) {
    await left.waitFor(textPattern(wizardTexts[question]));
    left.type(enter);
  }
  await left.waitFor(/PATH. ?\[Y\/n\]/);
  left.type(enter);
  await left.waitFor(/1,131,840[\s\S]*storm-lab lab start 2[\s\S]*\n\$ *\n/);
  const began = left.text.length;
  const setPath = findCommand(left.text, /^ +(export PATH=.*)$/gm);
  left.type(`cd${enter}${setPath}${enter}${findCommand(left.text, /^ +(storm-lab lab start 2)/gm)}${enter}`);
  await left.waitFor(textPattern(labMessages.whichLanguage));
  left.type(`2${enter}`);
  await left.waitFor(atStep(1));
  await using right = await openShell(home.directory.path, home.home);
  // Source ~/.bashrc explicitly, because this test's shells read no startup file.
  right.type(`${findCommand(left.text, /^ +(cd .*lab-2-word-count)$/gm)}${enter}. ~/.bashrc${enter}`);

  const lab = { left, right, folder: join(home.directory.path, "lab-2-word-count") };
  await doStep(lab, 1);
  await predict(lab, "2");
  await doStep(lab, 3);
  // A worker must start before it can fail, so the command may need to be repeated.
  right.type(`${findCommand(right.text, /^\$ (storm-lab get-errors .*)$/gm)}${enter}`);
  await right.waitFor(/ENOENT[^\0]*^\$ *$/m);
  await doStep(lab, 4);
  await predict(lab, "2");
  for (let step = 6; step <= 12; step++) await doStep(lab, step);
  await left.waitFor(textPattern(labMessages.finished, { number: 2 }));
  const text = left.text;
  assert.equal(text.match(new RegExp(textPattern(stepMessages.predictedRight), "g"))?.length, 2, text.slice(began));
}

interface LabTerminals {
  /** The terminal that shows the lab. The other one is for commands. */
  readonly left: TestTerminal;
  readonly right: TestTerminal;
  readonly folder: string;
}

async function openShell(cwd: string, home: string): Promise<TestTerminal> {
  const env = { STORM_LAB_HOME: home, HOME: cwd, PS1: prompt, STORM_LAB_CLUSTER: "", CI: "" };
  const terminal = new TestTerminal(
    ["bash", "--norc", "--noprofile"],
    { ...env, SHELL: "/bin/bash", LC_ALL: "C.UTF-8" },
    size,
    cwd,
  );
  await terminal.waitFor(/^\$ *$/m);
  return terminal;
}

/** Returns the newest command on the screen that matches. */
function findCommand(text: string, command: RegExp): string {
  const found = [...text.matchAll(command)].at(-1)?.[1];
  assert.ok(found, `${command} on\n${text}`);
  return found.trim();
}

async function predict({ left }: LabTerminals, answer: string): Promise<void> {
  left.type(answer);
  await left.waitFor(pattern`${stepMessages.predicted}[^✓]*${labMessages.keysDone}`);
  left.type(enter);
}

/** Makes the edits, and then runs the commands in the step's text and in its explanation. */
async function doStep(lab: LabTerminals, step: number): Promise<void> {
  const { left, folder } = lab;
  await left.waitFor(atStep(step));
  const definition = findLab(builtInLabs, "word-count").steps[step - 1] ?? assert.fail(`no step ${step}`);
  await saveSolution(folder, "word-count", definition);
  const readParts = () => left.text.split(atStep(step)).at(-1)?.split(doneMark) ?? [];
  await left.waitFor(inOrder(atStep(step), / · q /));
  await runCommands(lab, readParts()[0]);
  await left.waitFor(pattern`${atStep(step)}[^]*${doneMark}[^]*${labMessages.keysDone}`);
  await runCommands(lab, readParts()[1]);
  left.type(enter);
}

async function runCommands({ left, right }: LabTerminals, text = ""): Promise<void> {
  const commands = [...text.matchAll(/^ {4}(storm-lab .*)$/gm)].map(([, line = ""]) => line.trim());
  for (const line of commands) {
    if (line.endsWith("--replace")) {
      await left.waitFor(pattern`${stepMessages.outdated}[^✓]*${stepMessages.pressToReplace}`);
      left.type("u");
      continue;
    }
    const done = right.text.split(`${prompt}storm-lab`).length;
    right.type(`${line}${enter}`);
    await right.waitFor(new RegExp(`(?:^\\$ storm-lab[^\\0]*?){${done}}^\\$ *$`, "m"));
  }
}
