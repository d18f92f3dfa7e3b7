/**
 * Simulates a new user's first hour, from `npm start` to the end of lab 2, in two terminals. The commands are read from
 * the screen. The student's own edits and answers are scripted. docs/first-hour.md describes the same steps.
 */

import assert from "node:assert/strict";
import { join } from "node:path";
import { describe, it } from "node:test";
import { type Catalogue, createTranslator, type Language, type Translator } from "../../src/platform/i18n/index.ts";
import { findLab } from "../../src/teaching/lab-engine/index.ts";
import { wizardTexts } from "../../src/tui/wizard/index.ts";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { repositoryRoot, textPattern } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { saveSolution } from "./student-edits.ts";
import { TestTerminal, tuiSkipped } from "./terminal.ts";

/** The terminal is so large that all output stays on the screen and no line wraps. */
const size = { columns: 600, rows: 700 };
const prompt = "$ ";
const enter = "\r";

/** Patterns for what the screen says. */
const screenTexts = {
  path: { en: "to your PATH\\? \\[Y/n\\]", zh: "加入 PATH？ ?\\[Y/n\\]" },
  language: { en: "Which language\\?", zh: "用哪种语言？" },
  step: { en: "step {step} of 12", zh: "第 {step} 步，共 12 步" },
  predicted: { en: "Your prediction: [^✓]*Enter next", zh: "你的预测：[^✓]*回车 下一步" },
  done: { en: "✓ done[^\\0]*Enter next", zh: "✓ 完成[^\\0]*回车 下一步" },
  quit: { en: "q quit", zh: "q 退出" },
  right: { en: "Your prediction was right: ", zh: "你的预测正确：" },
  outdated: { en: "older version of your code[^✓]*Press u to", zh: "旧代码[^✓]*按 u 提交" },
  finished: { en: "Lab 2 is complete", zh: "实验 2 已完成" },
} as const satisfies Catalogue;

describe("a newcomer", { skip: tuiSkipped }, () => {
  it("gets from npm start to the end of lab 2 by following the instructions on the screen", () => playFirstHour("en"));
});

async function playFirstHour(language: Language): Promise<void> {
  const t = createTranslator(screenTexts, language);
  await using home = await createClusterHome();
  const first = await openShell(home.directory.path, home.home, language);
  await using left = first;
  left.type(`cd ${repositoryRoot}${enter}npm start${enter}`);
  for (const question of ["nameAsk", "sizesAsk", "paceAsk", "portsAsk", "extrasAsk", "endingAsk"] as const) {
    await left.waitFor(textPattern(wizardTexts[question], {}, language));
    left.type(enter);
  }
  await left.waitFor(new RegExp(t("path")));
  left.type(enter);
  await left.waitFor(/1,131,840[\s\S]*storm-lab lab start 2[\s\S]*\n\$ *\n/);
  const began = left.text.length;
  const setPath = findCommand(left.text, /^ +(export PATH=.*)$/gm);
  left.type(`cd${enter}${setPath}${enter}${findCommand(left.text, /^ +(storm-lab lab start 2)/gm)}${enter}`);
  await left.waitFor(new RegExp(t("language")));
  left.type(`2${enter}`);
  await left.waitFor(new RegExp(t("step", { step: 1 })));
  await using right = await openShell(home.directory.path, home.home, language);
  // Source ~/.bashrc explicitly, because this test's shells read no startup file.
  right.type(`${findCommand(left.text, /^ +(cd .*lab-2-word-count)$/gm)}${enter}. ~/.bashrc${enter}`);

  const lab = { left, right, t, folder: join(home.directory.path, "lab-2-word-count") };
  await doStep(lab, 1);
  await predict(lab, "2");
  await doStep(lab, 3);
  // A worker must start before it can fail, so the command may need to be repeated.
  right.type(`${findCommand(right.text, /^\$ (storm-lab get-errors .*)$/gm)}${enter}`);
  await right.waitFor(/ENOENT[^\0]*^\$ *$/m);
  await doStep(lab, 4);
  await predict(lab, "2");
  for (let step = 6; step <= 12; step++) await doStep(lab, step);
  await left.waitFor(new RegExp(t("finished")));
  const text = left.text;
  assert.equal(text.match(new RegExp(t("right"), "g"))?.length, 2, text.slice(began));
}

interface LabTerminals {
  /** The terminal that shows the lab. The other one is for commands. */
  readonly left: TestTerminal;
  readonly right: TestTerminal;
  readonly t: Translator<typeof screenTexts>;
  readonly folder: string;
}

async function openShell(cwd: string, home: string, language: Language): Promise<TestTerminal> {
  const env = { STORM_LAB_HOME: home, HOME: cwd, PS1: prompt, STORM_LAB_LANG: language, STORM_LAB_CLUSTER: "", CI: "" };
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
function findCommand(text: string, pattern: RegExp): string {
  const found = [...text.matchAll(pattern)].at(-1)?.[1];
  assert.ok(found, `${pattern} on\n${text}`);
  return found.trim();
}

async function predict({ left, t }: LabTerminals, answer: string): Promise<void> {
  left.type(answer);
  await left.waitFor(new RegExp(t("predicted")));
  left.type(enter);
}

/** Makes the edits, and then runs the commands in the step's text and in its explanation. */
async function doStep(lab: LabTerminals, step: number): Promise<void> {
  const { left, t, folder } = lab;
  await left.waitFor(new RegExp(t("step", { step })));
  const definition = findLab(builtInLabs, "word-count").steps[step - 1] ?? assert.fail(`no step ${step}`);
  await saveSolution(folder, "word-count", definition);
  const readParts = () =>
    left.text
      .split(t("step", { step }))
      .at(-1)
      ?.split(/✓ (?:done|完成)/) ?? [];
  await left.waitFor(new RegExp(`${t("step", { step })}[^\\0]*${t("quit")}`));
  await runCommands(lab, readParts()[0]);
  await left.waitFor(new RegExp(`${t("step", { step })}[^\\0]*${t("done")}`));
  await runCommands(lab, readParts()[1]);
  left.type(enter);
}

async function runCommands({ left, right, t }: LabTerminals, text = ""): Promise<void> {
  const commands = [...text.matchAll(/^ {4}(storm-lab .*)$/gm)].map(([, line = ""]) => line.trim());
  for (const line of commands) {
    if (line.endsWith("--replace")) {
      await left.waitFor(new RegExp(t("outdated")));
      left.type("u");
      continue;
    }
    const done = right.text.split(`${prompt}storm-lab`).length;
    right.type(`${line}${enter}`);
    await right.waitFor(new RegExp(`(?:^\\$ storm-lab[^\\0]*?){${done}}^\\$ *$`, "m"));
  }
}
