/** Runs the old programs of this folder on Storm 1.1.1 with JDK 8, and stores their answers. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildOldJar, fetchStorm1, runOnJdk8 } from "../../interop/client/old-storm/old-jars.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { computeDigest } from "../recording.ts";

const concurrentJvms = 4;
const recordingPath = join(import.meta.dirname, "../recorded/storm-1.txt");
const sources = readdirSync(import.meta.dirname)
  .filter((name) => name.endsWith(".java"))
  .sort()
  .map((name) => join(import.meta.dirname, name));
const digest = computeDigest(sources.map((path) => readFileSync(path, "utf8").split(/\r?\n/)));
const heading = `Storm 1.1.1 on JDK 8, for the sources ${digest}`;

/** Builds `FOLDER.jar`, whose main class is `OldPrograms`. */
export async function buildOldPrograms(folder: string): Promise<string> {
  return buildOldJar(folder, await fetchStorm1(), sources);
}

/** Returns the line that each program has printed. */
export function listAnswers(output: string): string[] {
  return output.match(/\banswer [\w-]+: .*/g) ?? [];
}

/** Throws if a program has changed since the recording. */
export function readStorm1Answers(): string[] {
  const text = readFileSync(recordingPath, "utf8");
  assert.ok(text.startsWith(heading), "the programs have changed; run: npm run differential -- storm-1 --record");
  return listAnswers(text);
}

/** Gives each program its own JVM, so that no answer depends on how Storm 1 has stopped the previous topology. */
export async function recordStorm1Answers(): Promise<void> {
  await using directory = await createTemporaryDirectory();
  const jar = await buildOldPrograms(directory.join("programs"));
  const storm = await fetchStorm1();
  const names = (await runOnJdk8(storm, jar, "OldPrograms", "--list")).split(" ");
  const answers: string[] = [];
  while (names.length > 0) {
    const runs = names.splice(0, concurrentJvms).map((name) => runOnJdk8(storm, jar, "OldPrograms", name));
    answers.push(...(await Promise.all(runs)).flatMap(listAnswers));
  }
  writeFileSync(recordingPath, `${[heading, ...answers].join("\n")}\n`);
}
