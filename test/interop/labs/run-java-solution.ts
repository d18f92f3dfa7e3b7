/** Submits a solution of a Java lab to a cluster, and compares its result with the table. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { eventually, timeouts } from "../../kit/index.ts";
import { type Files, writeFiles } from "./java-labs.ts";
import type { JavaSolution } from "./java-solution-table.ts";

export interface Student {
  /** The folder in which the lab's folder is made. */
  readonly folder: string;
  /** STORM_LAB_HOME, with one cluster that runs. */
  readonly home: string;
  /** Runs a command of storm-lab in a folder, and returns its output. It must succeed. */
  run(cwd: string, args: readonly string[]): Promise<string>;
}

export async function assertJavaSolution(student: Student, solution: JavaSolution, files: Files): Promise<void> {
  const { topology, args, read, expected } = solution;
  const cwd = join(student.folder, `lab-${topology}`);
  await writeFiles(files, cwd);
  await student.run(cwd, ["submit", ".", ...args]);
  try {
    if (typeof read === "function") await assertEventuallyEqual(() => read(readLogs(student.home, topology)), expected);
    else {
      const answer = await student.run(cwd, ["drpc", "call", ...read, "--timeout", `${timeouts.cluster / 1000}`]);
      assert.equal(answer.trim(), expected);
    }
  } finally {
    await student.run(cwd, ["kill", topology, "-w", "0"]);
  }
  // Check again, because a count that is still growing may have had the right value only briefly.
  if (typeof read === "function") assert.deepEqual(read(readLogs(student.home, topology)), expected);
}

/** Waits until the value equals `expected`. On timeout, shows how the last value differs. */
export async function assertEventuallyEqual(read: () => unknown, expected: unknown): Promise<void> {
  try {
    await eventually(async () => isDeepStrictEqual(await read(), expected) || undefined, timeouts.job, "the result");
  } catch (error) {
    assert.deepEqual(await read(), expected);
    throw error;
  }
}

/**
 * The files are read directly, since a command for each poll would keep a core busy. A worker may move to another port.
 */
function readLogs(home: string, topology: string): string {
  const files = globSync(`clusters/*/*/logs/workers-artifacts/${topology}-*/*/worker.log`, { cwd: home });
  const lines = files.flatMap((file) => readFileSync(join(home, file), "utf8").split(/\r?\n/));
  // A line begins with its time.
  const getTime = (line: string) => line.slice(0, "2026-01-01 00:00:00.000".length);
  return lines.sort((a, b) => getTime(a).localeCompare(getTime(b))).join("\n");
}
