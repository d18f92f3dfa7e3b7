/** Completes a lab in the dashboard, by editing files and running only the highlighted commands. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { commandTexts } from "../../src/cli/index.ts";
import { must } from "../../src/platform/base/index.ts";
import { createTranslator, type Language } from "../../src/platform/i18n/index.ts";
import {
  defaultEnvironment,
  type LabLanguage,
  parseLabText,
  selectLabText,
} from "../../src/teaching/lab-engine/index.ts";
import { dashboardMessages } from "../../src/tui/dashboard/index.ts";
import { repositoryRoot, testLanguage, textPattern, timeouts } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { saveSolution } from "../tui/student-edits.ts";
import type { TestTerminal } from "../tui/terminal.ts";
import { findSpout } from "./find-spout.ts";
import type { Target } from "./student-machine.ts";

export interface Student {
  readonly terminal: TestTerminal;
  readonly home: string;
  readonly target: Target | "processes";
  readonly language: LabLanguage;
  /** Returns the output of a storm-lab command, which may be too long for the screen. */
  readonly run: (...args: string[]) => Promise<string>;
  /** The dashboard's language. Default: that of the test file. */
  readonly reads?: Language;
  /** Called at the beginning and at the end of each step. */
  readonly onScreen?: () => Promise<void>;
}

const enter = "\r";
const down = "\u001b[B";

/** What the screen shows after the commands of a step: their output, or the graph. */
const expectedScreens: Readonly<Record<string, RegExp>> = {
  "five-minutes up": /supervisor2 +node3 +\S+ +\d+/,
  "five-minutes count": /sentences \(1\).*split \(2\).*count \(2\).*▇/s,
  "word-count missing": /readfilesspout \(2\).*splitbolt \(4\).*wordcountbolt \(2\)/s,
  "word-count once": /the +7 +▇/,
  "drpc client": /baidu\.com -> 8340/,
  "drpc parts": /PartialUniquer \(4\).*ReturnResults \(1\)/s,
  "drpc once": /→ 8340 /,
  "drpc exercise": /→ li=2 /,
  "pipeline send": /\w+,\d/,
  "pipeline chart": /(Wuhan|Chengdu) .*\d/,
};

/** Long-running commands, each with the output after which the next command may start. */
const lastingCommands: readonly (readonly [string, RegExp])[] = [
  ["drpc call exclamation", /\$ storm-lab drpc call exclamation hello/],
  ["drpc bench", textPattern(commandTexts.answers, { name: "reach" })],
  ["kafka send orders tuesday.txt --rate", /--rate 2 {2}\S.* Kafka/],
  ["results exact --watch", new RegExp(`--watch {2}${textPattern(dashboardMessages.running).source}`)],
];

/** Completes a lab, starting and finishing in the list of labs. */
export async function doLab(student: Student, id: string): Promise<void> {
  const { terminal, home, target, language, reads = testLanguage, onScreen } = student;
  const t = createTranslator(dashboardMessages, reads);
  const { lab, texts, folder } = readLab(id, language, target);
  await chooseLab(student, lab.number);
  for (const [index, step] of lab.steps.entries()) {
    const key = `${id} ${step.id}`;
    const { body, why } = must(texts.get(step.id), key);
    await terminal.waitFor(new RegExp(t("step", { step: index + 1, steps: lab.steps.length })));
    await onScreen?.();
    // This optional last step would need the cluster's own ports in the Java solution.
    if (key === "access-log apache" && language === "java") return terminal.type("s");
    await saveSolution(join(home, folder), id, step);
    await runCommands(student, body);
    if (key === "five-minutes exercise") await findSpout(join(home, folder), student.run);
    if (step.kind === "predict") terminal.type("b");
    if (step.kind !== "read")
      await terminal.waitFor(new RegExp(`${t("stepDone")}|${t("stepDoneButCommand")}`), timeouts.largeCluster);
    const expected = expectedScreens[key];
    if (expected !== undefined) await terminal.waitFor(expected);
    await onScreen?.();
    if (body.includes("--watch")) {
      terminal.type("\u0003");
      await terminal.waitFor(new RegExp(t("interrupted")));
    }
    await runCommands(student, why);
    terminal.type("n");
  }
  await terminal.waitFor(new RegExp(` ${lab.number}  .*✓ ${t("finished")}`));
}

/** Returns a lab, the texts of its steps, and the name of the student's folder. */
export function readLab(id: string, language: LabLanguage, target: Student["target"]) {
  const listed = must(
    builtInLabs.find((each) => each.id === id),
    `lab ${id}`,
  );
  const lab = language === "java" ? (listed.java ?? listed) : listed;
  const markdown = readFileSync(join(repositoryRoot, "labs", lab.id, "en.md"), "utf8");
  const values = { ...defaultEnvironment.values, "drpc.host": "node1", "drpc.port": 3772, "drpc.http.port": 3774 };
  const texts = parseLabText(selectLabText(markdown, "posix", lab.in, { screen: "dashboard", target, values })).steps;
  return { lab, texts, folder: `lab-${lab.number}-${lab.id}${lab.in === "java" ? "-java" : ""}` };
}

async function chooseLab({ terminal, language, reads = testLanguage }: Student, number: number): Promise<void> {
  const t = createTranslator(dashboardMessages, reads);
  await terminal.waitFor(new RegExp(t("chooseLab")));
  terminal.type(down.repeat(number - Number(/▸ (\d+) /.exec(terminal.text)?.[1])));
  terminal.type(enter);
  // The first lab that has two languages asks for one.
  await terminal.waitFor(new RegExp(`▸ Java|› ${number} `), timeouts.largeCluster);
  if (terminal.text.includes("▸ Java")) terminal.type(language === "java" ? enter : down + enter);
  await terminal.waitFor(new RegExp(`› ${number} `), timeouts.largeCluster);
}

/** Runs the commands in `text`. The dashboard must highlight each in turn. */
async function runCommands(student: Student, text: string): Promise<void> {
  const { terminal } = student;
  for (const [, command = ""] of text.matchAll(/^ {4}storm-lab (.*)$/gm)) {
    const [verb = "", name = ""] = command.split(" ");
    await terminal.waitFor(new RegExp(`▸ +storm-lab ${verb} *${name}`));
    terminal.type(command.endsWith("--replace") ? "u" : enter + enter);
    const [, begun] = lastingCommands.find(([start]) => command.startsWith(start)) ?? [];
    await (begun === undefined ? waitForEnd(student, `${verb} *${name}`) : terminal.waitFor(begun));
  }
}

async function waitForEnd({ terminal, reads = testLanguage }: Student, command: string): Promise<void> {
  const exited = createTranslator(dashboardMessages, reads)("exited", { code: "(\\d+)" });
  const end = new RegExp(`^\\$ storm-lab ${command}.* ${exited}`, "m");
  await terminal.waitFor(end, timeouts.largeCluster);
  if (end.exec(terminal.text)?.[1] !== "0") throw new Error(`${command} has failed on\n${terminal.text}`);
}
