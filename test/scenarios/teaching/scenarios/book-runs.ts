/** Runs the commands that docs/book prints, and compares their output with golden texts. */
import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, it } from "node:test";
import { type Block, type GoldenBlock, parseParts, replayGolden } from "../../../kit/golden-text.ts";
import {
  createTemporaryDirectory,
  repositoryRoot,
  startStormLab,
  timeouts,
  waitForOutput,
} from "../../../kit/index.ts";

export const programsFolder = join(repositoryRoot, "docs/book/programs");
const rewrites = process.env.STORM_LAB_REWRITE === "1";
/** Matches the status lines of `local`: start, progress and reason for stopping. */
const commandLine = /press Ctrl-C to stop$| local mode$|^ +\d+ s {2}|^ending the run/;
const env = { STORM_LAB_LANG: "en", NO_COLOR: "1" };

/**
 * Defines a test for each golden text in `folder`. Commands run in an empty working folder, and the lines below a
 * command are its standard input.
 */
export function describeRuns(folder: string): void {
  describe("an example run in the book", () => {
    for (const name of readdirSync(folder).filter((each) => each.endsWith(".txt"))) {
      it(name, async () => {
        await using cwd = await createTemporaryDirectory();
        const file = join(folder, name);
        const golden = readFileSync(file, "utf8");
        const actual = await replayGolden(golden, cwd.path, { "storm-lab": runCommand });
        if (rewrites) writeFileSync(file, actual);
        else assert.equal(actual, golden);
      });
    }
  });
}

export function readOutputs(name: "chapters" | "exercises"): GoldenBlock[] {
  const parts = parseParts(readFileSync(join(import.meta.dirname, "programs", `${name}.txt`), "utf8"));
  return parts.filter((part) => typeof part !== "string");
}

/** Runs the programs in TypeScript. Tasks print concurrently, so line order is ignored. */
export async function assertProgramOutputs(blocks: readonly GoldenBlock[]): Promise<void> {
  await using home = await createTemporaryDirectory();
  const homeEnv = { ...env, HOME: home.path, USERPROFILE: home.path };
  for (const { verb, args, input, output } of blocks) {
    // Like a new worker, each run starts in a new folder.
    await using cwd = await createTemporaryDirectory();
    cpSync(programsFolder, cwd.path, { recursive: true });
    const file = cwd.join(args[0] ?? "");
    for (const [old = "", changed = ""] of input.map((line) => line.split(" => "))) {
      const text = readFileSync(file, "utf8");
      assert.ok(text.includes(old), `${verb}: ${old}`);
      writeFileSync(file, text.replace(old, changed));
    }
    const printed = await waitForOutput(
      startStormLab(["local", ...args], { cwd: cwd.path, env: homeEnv }),
      timeouts.command,
    );
    assert.deepEqual(listPrintedLines(printed), output.split("\n").sort(), verb);
  }
}

/** Returns the lines that the program printed before the summary table of `storm-lab local`, sorted. */
export function listPrintedLines(stdout: string): string[] {
  const [own = ""] = stdout.split(/^component /m);
  return own
    .split(/\r?\n/)
    .filter((line) => line !== "" && !commandLine.test(line))
    .sort();
}

function runCommand(cwd: string, { args, input }: Block): Promise<string> {
  const words = [...args.join(" ").matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  return waitForOutput(startStormLab(words, { cwd, env, input: input.join("\n") }), timeouts.command);
}
