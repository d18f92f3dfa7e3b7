/** Reads the commands of the teacher's guide and the handout, so that tests type what a class types. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { must } from "../../src/platform/base/index.ts";
import { shareDownloads } from "../kit/conda.ts";
import { createTemporaryDirectory, repositoryRoot, startStormLab, timeouts, waitForOutput } from "../kit/index.ts";

const readPage = (name: string) => readFileSync(join(repositoryRoot, "docs", name), "utf8");

/** Returns the block of commands after the handout's paragraph that contains `words`. */
export function readHandoutCommands(words: string): string[] {
  const block = new RegExp(`${words}.*\n\n((?: {4}.+\n)+)`).exec(readPage("class-handout.md"))?.[1];
  return must(block, `the commands after "${words}"`).trim().split(/\n +/);
}

/**
 * Runs the guide's export for these computers from this clone, as a teacher without a working Maven. Returns the name
 * of the bundle in `folder`, and the commands of the handout's first step.
 */
export async function exportAsTeacher(computer: "Linux" | "Windows", folder: string, { java = true } = {}) {
  const row = new RegExp(`^\\| ${computer}.* \\| \`storm-lab (bundle export .*)\``, "m").exec(readPage("class.md"));
  const args = must(row?.[1], `the export for ${computer}`)
    .split(" ")
    .filter((arg) => java || arg !== "--java");
  await using home = await createTemporaryDirectory();
  shareDownloads(home.path);
  const env = { STORM_LAB_HOME: home.path, JAVA_HOME: "/nonexistent" };
  const exporting = startStormLab(args, { cwd: folder, env });
  const output = await waitForOutput(exporting, timeouts.test);
  assert.equal(/\bmvn\b/.test(exporting.stderr), java);
  const commands = readHandoutCommands(`On ${computer}`);
  assert.deepEqual(output.match(/(?<=^ {2}).+/gm), commands.slice(0, -1), "the export advises what the handout says");
  return { file: must(args[2], "the bundle's name"), commands };
}
