/** Tests the live table on a real terminal of 80 columns and 24 lines, which `script` of util-linux provides. */

import assert from "node:assert/strict";
import { symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { resultsTexts } from "../../src/storm/results/index.ts";
import {
  createTemporaryDirectory,
  getStormLabCommand,
  repositoryRoot,
  startProcess,
  textPattern,
  timeouts,
} from "../kit/index.ts";
import { plain, writeTopologyFile } from "./local-runs.ts";

const columns = 80;
const rows = 24;
const esc = "\u001b";
const hideCursor = `${esc}[?25l`;
const showCursor = `${esc}[?25h`;
const solution = "src/examples/word-count/topology.ts";
const program = [...getStormLabCommand(), "local"];
const wide = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6]/;

/** Runs the command in a terminal, and returns the raw output. */
async function recordTerminal(args: readonly string[]): Promise<string> {
  const command = [...program, ...args].map((arg) => `'${arg}'`).join(" ");
  const inside = `stty cols ${columns} rows ${rows}; ${command}; echo "exit=$?"`;
  // Without the command on the PATH, hints name the checkout, whose path may have any length.
  await using bin = await createTemporaryDirectory();
  await symlink(join(repositoryRoot, "bin", "storm-lab.mjs"), bin.join("storm-lab"));
  const PATH = `${bin.path}:${process.env.PATH}`;
  await using shell = startProcess("script", ["-qec", inside, "/dev/null"], {
    cwd: repositoryRoot,
    env: { ...plain, PATH, TERM: "xterm-256color", COLUMNS: undefined, LINES: undefined, CI: undefined },
  });
  await shell.assertExit(0, timeouts.command);
  return shell.stdout;
}

/** Returns the lines as they appear on the screen, without escape sequences. */
function splitLines(text: string): string[] {
  const withoutEscapes = text.replaceAll(new RegExp(`${esc}\\[[0-9;?]*[A-Za-z]`, "g"), "");
  return withoutEscapes.split("\n").map((line) => line.slice(line.lastIndexOf("\r", line.length - 2) + 1).trimEnd());
}

function measureWidth(line: string): number {
  return [...line].reduce((sum, character) => sum + (wide.test(character) ? 2 : 1), 0);
}

function assertFits(text: string): void {
  for (const line of splitLines(text))
    assert.ok(measureWidth(line) <= columns, `${measureWidth(line)} columns: ${line}`);
}

/** Returns the output up to the end of the table. Later lines may be longer, because nothing is drawn over them. */
function extractTable(text: string): string {
  return text.slice(0, text.lastIndexOf(showCursor));
}

/** Checks how far the table moves the cursor up to draw itself again. */
function assertStaysOnScreen(text: string): void {
  for (const [, up] of text.matchAll(new RegExp(`${esc}\\[(\\d+)A`, "g")))
    assert.ok(Number(up) < rows, `${up} lines up`);
}

/** Asserts that the output has no control codes other than the table's own cursor movements and colours. */
function assertNoControlCodes(text: string): void {
  const own = new RegExp(`${esc}\\[(\\?25[lh]|\\d+A\r?|J|[0-9;]*m)`, "g");
  const rest = text.replaceAll(own, "").replaceAll(/[\r\n]/g, "");
  assert.doesNotMatch(rest, /[\p{Cc}\u202a-\u202e\u2066-\u2069]/u);
}

function assertCursorIsBack(text: string): void {
  assert.ok(text.includes(hideCursor), "the table hid the cursor");
  assert.ok(text.lastIndexOf(showCursor) > text.lastIndexOf(hideCursor), "and showed it again");
}

describe("the live table on a terminal of 80 by 24", () => {
  for (const workers of ["1", "2"]) {
    it(`fits the screen, and restores the cursor (${workers} worker(s))`, async () => {
      const text = await recordTerminal([solution, "--workers", workers]);
      assert.match(text, /exit=0/);
      assertFits(text);
      assertStaysOnScreen(text);
      assertCursorIsBack(text);
      assert.match(text, textPattern(resultsTexts.inAll, { name: /counts\S*?/, total: "1,131,840" }));
    });
  }

  it("fits with long words and wide characters in what is counted", async () => {
    await using directory = await createTemporaryDirectory();
    const input = directory.join("input.txt");
    const words = ["床前明月光疑是地上霜".repeat(20), "x".repeat(300), "短", `${esc}[31mred${esc}[2J`, "tab\tin\tword"];
    await writeFile(input, `${words.join(" ")}\n`.repeat(20_000));
    const text = await recordTerminal([solution, "--input", input]);
    assert.match(text, /exit=0/);
    assertFits(extractTable(text));
    assertStaysOnScreen(text);
    assertCursorIsBack(text);
  });

  it("escapes terminal control sequences in counted words, errors and printed lines", async () => {
    await using directory = await createTemporaryDirectory();
    const input = directory.join("input.txt");
    await writeFile(input, `${esc}[2J${esc}]0;title\u0007 \u009b31m ${"x".repeat(3)}\u202e\n`.repeat(30_000));
    const counted = await recordTerminal([solution, "--input", input]);
    assert.ok(counted.includes(String.raw`\x1b[2J\x1b]0;title\x07`), counted);
    assertNoControlCodes(counted);

    const bolt = `prepare(_conf, context, out) { this.out = out; context.publish("${esc.replace(esc, "\\x1b")}[5mname", "\\x1bc"); }
      execute(tuple) {
        console.log("\\x1b[32mgreen\\x1b[m\\x1b[2J\\x1b[1;1Hover");
        console.log("\\r[=   ] 1 / 4\\r[====] 4 / 4");
        if (tuple.getValue(0) === 4) throw new Error("\\x1b[2Jwiped");
        this.out.ack(tuple);
      }`;
    for (const workers of ["1", "2"]) {
      const failed = await recordTerminal([await writeTopologyFile(directory, { bolt }), "--workers", workers]);
      assert.match(failed, /exit=11/);
      assert.ok(/Error\W+\\x1b\[2Jwiped/.test(failed), failed);
      assert.ok(failed.includes(`${esc}[32mgreen${esc}[m${String.raw`\x1b[2J\x1b[1;1Hover`}`), failed);
      assert.ok(failed.includes("[====] 4 / 4") && !failed.includes("1 / 4"), "a progress bar shows its last state");
      assertNoControlCodes(failed);
    }
  });

  it("stays intact while user code prints", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = `async execute(tuple) {
        const value = tuple.getValue(0);
        process.stdout.write(\`got \${value}, \`);
        console.log("and the rest of its line");
        console.error("a warning about", value);
        await new Promise((done) => setTimeout(done, 400));
        this.out.ack(tuple);
      }`;
    for (const workers of ["1", "2"]) {
      const text = await recordTerminal([await writeTopologyFile(directory, { bolt }), "--workers", workers]);
      assert.match(text, /exit=0/);
      for (let value = 0; value < 5; value++) {
        assert.ok(splitLines(text).includes(`got ${value}, and the rest of its line`), text);
        assert.ok(splitLines(text).includes(`a warning about ${value}`), text);
      }
      assertCursorIsBack(text);
      assertStaysOnScreen(text);
    }
  });

  it("restores the cursor when user code exits the process", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = "execute(tuple) { setTimeout(() => { console.log('last words'); process.exit(0); }, 1500); }";
    const text = await recordTerminal([await writeTopologyFile(directory, { bolt })]);
    assert.match(text, /exit=11/);
    assert.match(text, /last words/);
    assert.match(text, /SL-WORKER-DIED.* 0\b/);
    assertCursorIsBack(text);
  });

  it("restores the cursor when a component fails", async () => {
    await using directory = await createTemporaryDirectory();
    const bolt = "execute(tuple) { return new Promise((_, fail) => setTimeout(() => fail(new Error('late')), 1500)); }";
    const text = await recordTerminal([await writeTopologyFile(directory, { bolt })]);
    assert.match(text, /exit=11/);
    assert.match(text, /SL-COMPONENT-FAILED/);
    assertCursorIsBack(text);
  });
});
