/**
 * Types the commands that docs/book prints, in an empty folder, and compares the output with the texts beside this file. The lines below a
 * command are its standard input. `npm test -- --kinds scenarios --rewrite` writes the new output, and `npm run docs` takes it to the book.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, it } from "node:test";
import { type Block, replayGolden } from "../../../kit/golden-text.ts";
import { createTemporaryDirectory, startStormLab, timeouts, waitForOutput } from "../../../kit/index.ts";

const texts = readdirSync(import.meta.dirname).filter((name) => name.endsWith(".txt"));
const rewrites = process.env.STORM_LAB_REWRITE === "1";

describe("a run of the book", { concurrency: 2 }, () => {
  for (const name of texts) {
    it(name, async () => {
      await using folder = await createTemporaryDirectory();
      const file = new URL(name, import.meta.url);
      const golden = readFileSync(file, "utf8");
      const actual = await replayGolden(golden, folder.path, { "storm-lab": runCommand });
      if (rewrites) writeFileSync(file, actual);
      else assert.equal(actual, golden);
    });
  }
});

function runCommand(cwd: string, { args, input }: Block): Promise<string> {
  const words = [...args.join(" ").matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
  const env = { STORM_LAB_LANG: "en", NO_COLOR: "1" };
  return waitForOutput(startStormLab(words, { cwd, env, input: input.join("\n") }), timeouts.command);
}
