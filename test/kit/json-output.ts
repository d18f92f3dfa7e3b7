/** Reads a command's result or error as JSON, which is the same in each language and survives a rewording. */
import assert from "node:assert/strict";
import type { RunningProcess } from "./process.ts";
import { timeouts } from "./timeouts.ts";

/** A place where storm-lab runs, such as a home folder or a student's laptop. */
export interface CommandStarter {
  start(args: readonly string[]): RunningProcess;
}

export interface ReportedError {
  readonly code: string;
  readonly message: string;
  readonly why: string;
  readonly hints: readonly { readonly text: string; readonly commands: readonly string[] }[];
  readonly details?: Readonly<Record<string, string>>;
}

/** Runs the command with `-o json`, and returns what it printed. */
export async function runJson<Result>(place: CommandStarter, args: readonly string[], exitCode = 0): Promise<Result> {
  await using child = place.start([...args, "-o", "json"]);
  await child.assertExit(exitCode, timeouts.largeCluster);
  return JSON.parse(child.stdout) as Result;
}

/** Runs the command with `-o json`. It must fail with the error `code`, whose details include `details`. */
export async function assertFails(
  place: CommandStarter,
  args: readonly string[],
  code: string,
  details: Readonly<Record<string, string>> = {},
): Promise<ReportedError> {
  await using child = place.start([...args, "-o", "json"]);
  const ended = await child.exit(timeouts.largeCluster);
  const line = child.stderr.split("\n").findLast((text) => text.startsWith('{"error":'));
  assert.ok(line !== undefined && ended.code !== 0, `${args.join(" ")} did not fail:\n${child.stdout}${child.stderr}`);
  const { error } = JSON.parse(line) as { error: ReportedError };
  assert.partialDeepStrictEqual({ details: {}, ...error }, { code, details }, line);
  return error;
}
