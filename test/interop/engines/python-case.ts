/** Runs the splitter of lab 18, a Python program, and kills it with kill -9. */

import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { resultsTexts } from "../../../src/storm/results/index.ts";
import { eventually, type RunningProcess, repositoryRoot, textPattern, timeouts } from "../../kit/index.ts";
import { type Engine, killHard, listLogLines } from "./engine.ts";

const lab = join(repositoryRoot, "labs", "python");
const name = "python";
/** The words of the two sentences that the lab emits in turn. Each is reported at every twentieth occurrence. */
const words = ["a", "an", "apple", "away", "cow", "day", "doctor", "jumped", "keeps", "moon", "over", "the"];

export async function checkPythonSplit(engine: Engine): Promise<void> {
  const folder = engine.getPath("lab-python");
  // Overlay the solution on the starter files, as `storm-lab lab solution` does.
  for (const part of ["starter", "solution"]) await cp(join(lab, part), folder, { recursive: true });
  await using logs = engine.tailLogs("splitting in process|times$");
  await engine.run(["submit", "--no-wait", join(folder, "topology.ts")]);
  const [first] = await waitForCounts(logs, 1);
  assert.match(
    await engine.run(["results", name]),
    new RegExp(
      `^${textPattern(resultsTexts.printedBy, { task: /split\S*/ }).source}\\n?(?: {2}.*\\n)*? {2}splitting in process`,
      "m",
    ),
  );
  const { the = 0, cow = 0 } = Object.fromEntries(first?.counts ?? []);
  assert.ok(the >= 2 * cow, `"the" is there three times as often as "cow": ${the}, ${cow}`);
  killHard(first?.pid);
  const [, second] = await waitForCounts(logs, 2);
  assert.notEqual(second?.pid, first?.pid);
  await engine.killTopologies(name);
}

interface Life {
  readonly pid: number;
  /** The highest reported count of each word. */
  readonly counts: Map<string, number>;
}

/**
 * Waits until this number of processes has split sentences, and the last one has split enough for a
 * report of each word.
 */
async function waitForCounts(logs: RunningProcess, processes: number): Promise<Life[]> {
  let lives: Life[] = [];
  const isReported = () => {
    lives = parseLives(listLogLines(logs, name).map(({ text }) => text));
    return (lives.length === processes && lives.at(-1)?.counts.size === words.length) || undefined;
  };
  await eventually(isReported, timeouts.largeCluster, `${processes} splitters`).catch((error: Error) =>
    assert.fail(`${error.message}: ${JSON.stringify(lives.map(({ pid, counts }) => [pid, ...counts]))}`),
  );
  const { counts } = lives.at(-1) as Life;
  assert.deepEqual([...counts.keys()].sort(), words);
  return lives;
}

function parseLives(lines: readonly string[]): Life[] {
  const lives: Life[] = [];
  for (const line of lines) {
    const [, pid] = /splitting in process (\d+)/.exec(line) ?? [];
    if (pid !== undefined) lives.push({ pid: Number(pid), counts: new Map() });
    const [, word = "", count] = /"([^"]*)" (\d+) times/.exec(line) ?? [];
    if (count !== undefined) lives.at(-1)?.counts.set(word, Number(count));
  }
  return lives;
}
