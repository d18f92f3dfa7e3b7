/**
 * Plays a new user's first hour, from `npm start` to the end of lab 2, in two terminals. The commands are read from the screen. What the
 * lab leaves to the student is written below. `STORM_LAB_TRANSCRIPT=1 npm run tui -- first-hour` writes docs/first-hour.md again.
 */
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { createClusterHome } from "../e2e/cluster-processes.ts";
import { repositoryRoot } from "../kit/index.ts";
import { TestTerminal, tuiSkipped } from "./terminal.ts";

/** The terminal is so large that all output stays on the screen and no line wraps. */
const size = { columns: 400, rows: 700 };
/** The first outputs of the counters are enough. */
const printsKept = 2;
const prompt = "$ ";
const enter = "\r";

/** A text that appears once in a file of the lab's folder, and the student's new text. */
type Edit = readonly [file: string, from: string, to: string];

const readOnce: readonly Edit[] = [["topology.ts", "new ReadFileSpout(path), 2)", "new ReadFileSpout(path), 1)"]];
const together: readonly Edit[] = [
  ["topology.ts", '.shuffleGrouping("splitbolt")', '.fieldsGrouping("splitbolt", ["word"])'],
];
const acked: readonly Edit[] = [
  ["read-file-spout.ts", "emit(new Values(line))", "emit(new Values(line), line)"],
  [
    "split-bolt.ts",
    'emit(new Values(word, "1"));\n    }',
    'emit(tuple, new Values(word, "1"));\n    }\n    this.collector.ack(tuple);',
  ],
  [
    "word-count-bolt.ts",
    "new Map<string, number>();",
    "new Map<string, number>();\n  private collector!: OutputCollector;",
  ],
  [
    "word-count-bolt.ts",
    "_collector: OutputCollector): void {",
    "collector: OutputCollector): void {\n    this.collector = collector;",
  ],
  ["word-count-bolt.ts", "this.map.set(word,", "this.collector.ack(tuple);\n    this.map.set(word,"],
];

describe("a newcomer", { skip: tuiSkipped }, () => {
  it("gets from npm start to the end of lab 2 by following the instructions on the screen", async () => {
    await using home = await createClusterHome();
    const first = await openShell(home.directory.path, home.home);
    await using left = first;
    left.type(`cd ${repositoryRoot}${enter}npm start${enter}`);
    for (const question of ["called", "How large", "How soon", "Which ports", "What else", "This is the plan"]) {
      await left.waitFor(new RegExp(question));
      left.type(enter);
    }
    await left.waitFor(/on your PATH\? \[Y\/n\]/);
    left.type(enter);
    await left.waitFor(/1,131,840[\s\S]*storm-lab lab start 2[\s\S]*\n\$ *\n/);
    const began = left.text.length;
    const setPath = findCommand(left.text, /^ +(export PATH=.*)$/gm);
    left.type(`cd${enter}${setPath}${enter}${findCommand(left.text, /^ +(storm-lab lab start 2)/gm)}${enter}`);
    await left.waitFor(/step 1 of 9/);
    await using right = await openShell(home.directory.path, home.home);
    // The shells of this test read no startup file by themselves.
    right.type(`${findCommand(left.text, /^ +(cd .*lab-2-word-count)$/gm)}${enter}. ~/.bashrc${enter}`);

    const lab = { left, right, folder: join(home.directory.path, "lab-2-word-count") };
    await predict(lab, "2");
    await doStep(lab, 2, []);
    // A worker must start before it can fail, so a person may have to look twice.
    right.type(`${findCommand(right.text, /^\$ (storm-lab get-errors .*)$/gm)}${enter}`);
    await right.waitFor(/ENOENT/);
    await doStep(lab, 3, []);
    await doStep(lab, 4, []);
    await predict(lab, "2");
    await doStep(lab, 6, readOnce);
    await predict(lab, "3");
    await doStep(lab, 8, together);
    await doStep(lab, 9, acked);
    await left.waitFor(/Lab 2 is finished/);
    const text = left.text;
    assert.equal(text.match(/You predicted (\d)\. The right answer is \1\./g)?.length, 3, text.slice(began));
    await keep(formatTranscript(left, right, home.directory.path));
  });
});

interface LabTerminals {
  /** The terminal that shows the lab. The other one is for commands. */
  readonly left: TestTerminal;
  readonly right: TestTerminal;
  readonly folder: string;
}

async function openShell(cwd: string, home: string): Promise<TestTerminal> {
  const env = { STORM_LAB_HOME: home, HOME: cwd, PS1: prompt, STORM_LAB_LANG: "en", STORM_LAB_CLUSTER: "", CI: "" };
  const terminal = new TestTerminal(["bash", "--norc", "--noprofile"], { ...env, SHELL: "/bin/bash" }, size, cwd);
  await terminal.waitFor(/^\$ *$/m);
  return terminal;
}

/** Returns the newest command on the screen that matches. */
function findCommand(text: string, pattern: RegExp): string {
  const found = [...text.matchAll(pattern)].at(-1)?.[1];
  assert.ok(found, `${pattern} on\n${text}`);
  return found.trim();
}

async function predict({ left }: LabTerminals, answer: string): Promise<void> {
  left.type(answer);
  await left.waitFor(new RegExp(`Your prediction: ${answer}\\..*\\n+Enter next`));
  left.type(enter);
}

/** Makes the edits, and then runs the commands in the step's text. If it has none, the commands of the previous step are used. */
async function doStep({ left, right, folder }: LabTerminals, step: number, edits: readonly Edit[]): Promise<void> {
  await left.waitFor(new RegExp(`step ${step} of 9`));
  for (const [file, from, to] of edits) {
    const path = join(folder, file);
    const text = await readFile(path, "utf8");
    assert.equal(text.split(from).length, 2, `${from} in ${file}`);
    await writeFile(
      path,
      text.replace(from, () => to),
    );
    right.type(`# in an editor, ${file}: ${to.replace(/\s+/g, " ")}${enter}`);
  }
  const parts = left.text.split(/step \d of 9/).map((part) => [...part.matchAll(/^ {4}(storm-lab .*)$/gm)]);
  const commands = parts.findLast((found) => found.length > 0)?.map(([, line = ""]) => line.trim()) ?? [];
  for (const line of commands) {
    const done = right.text.split(`${prompt}storm-lab`).length;
    right.type(`${line}${enter}`);
    await right.waitFor(new RegExp(`(?:^\\$ storm-lab[^\\0]*?){${done}}^\\$ *$`, "m"));
  }
  await left.waitFor(new RegExp(`step ${step} of 9[^\\0]*✓ done[^\\0]*Enter next`));
  left.type(enter);
}

function formatTranscript(left: TestTerminal, right: TestTerminal, home: string): string {
  const formatScreen = (terminal: TestTerminal): string =>
    terminal.text
      .replaceAll(repositoryRoot, "~/storm-lab")
      .replaceAll(home, "~")
      .replace(/\n(npm notice.*\n)+/g, "\n")
      .replace(/(?:.* STDIO .*\n)+/g, (prints) => `${prints.split("\n").slice(0, printsKept).join("\n")}\n…\n`)
      .replace(/\n{3,}/g, "\n\n")
      .replace(/ +$/gm, "")
      .trim();
  return `# The first hour

This page shows two terminals, from \`npm start\` in a fresh checkout to the end of lab 2. A test
(\`npm run tui -- first-hour\`) repeats these steps, and types only what the screen says.

## The terminal where the lab is

\`\`\`
${formatScreen(left)}
\`\`\`

## The terminal for commands

\`\`\`
${formatScreen(right)}
\`\`\`
`;
}

async function keep(text: string): Promise<void> {
  if (process.env.STORM_LAB_TRANSCRIPT === "1") await writeFile(join(repositoryRoot, "docs", "first-hour.md"), text);
}
