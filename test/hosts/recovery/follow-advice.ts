/** Plays a user who follows only what storm-lab prints, until the cluster works again. */

import assert from "node:assert/strict";
import { commandTexts } from "../../../src/cli/index.ts";
import { displayWidth } from "../../../src/platform/i18n/index.ts";
import { type RunningProcess, testLanguage, textPattern, timeouts } from "../../kit/index.ts";

/** Starts storm-lab without a terminal, on the machine where the user types. */
export type StartCommand = (...args: string[]) => RunningProcess;

export interface Situation {
  /** Breaks the cluster. */
  readonly cause: () => Promise<unknown>;
  /** The command that the user types first. It must fail. Default: `status --exit-code`. */
  readonly firstCommand?: readonly string[];
  /** What that command must print. */
  readonly expected: RegExp;
  /** Does what `advice` asks for besides running a command, such as editing a file. It gets each piece of advice. */
  readonly applyByHand?: (advice: string) => Promise<unknown>;
}

/** Matches a `status` whose only error is `problem`, followed by `advice`. */
export function onlyProblem(problem: RegExp, advice: RegExp): RegExp {
  const heading = textPattern(commandTexts.cluster, { name: "three" });
  return new RegExp(`^${heading.source}\n✗ ${problem.source}.*\n {2}${advice.source}.*\n(?:\n|$)`);
}

export const upAdvice = /\S*storm-lab up --cluster three/;

const screen = { columns: 80, rows: 24 };
const status = ["status", "--exit-code"];
const stepsMax = 6;
/** A printed command ends with its line, with a backtick, or with the three spaces before an explanation. */
const printedCommand = /(?:^ {2}|[:：] *| {2}|(?=`))\S*storm-lab ([a-z][^`;；，。]*?)(?:`| {3}|$)/m;

export async function runCommand(start: StartCommand, args: readonly string[]) {
  await using command = start(...args);
  const { code } = await command.exit(timeouts.largeCluster);
  return { isOk: code === 0, stdout: command.stdout, output: `${command.stdout}${command.stderr}` };
}

/**
 * Causes the situation, checks the first message in both languages, and follows the advice until `status` is healthy.
 * Fails if a message suggests no command, or if the same advice comes back.
 */
export async function recover(start: StartCommand, situation: Situation): Promise<void> {
  const { cause, firstCommand = status, expected, applyByHand } = situation;
  await cause();
  const first = await runCommand(start, firstCommand);
  assert.ok(!first.isOk, first.output);
  assert.match(first.output, expected);
  assertFitsScreen(first.output);
  const other = await runCommand(start, ["--lang", testLanguage === "zh" ? "en" : "zh", ...firstCommand]);
  assert.match((testLanguage === "zh" ? first : other).output, /\p{Script=Han}/u);
  assertFitsScreen(other.output);
  const followed: string[] = [];
  for (let output: string | null = first.output; output !== null;) {
    const advice = findAdvice(output);
    assert.ok(!followed.includes(advice) && followed.length < stepsMax, [...followed, advice].join("\nthen:\n"));
    followed.push(advice);
    await applyByHand?.(advice);
    const result = await runPrintedCommand(start, advice);
    const next = result.isOk ? await runCommand(start, status) : result;
    output = next.isOk ? null : next.output;
  }
}

/** Returns the first error with its indented lines. */
function findAdvice(output: string): string {
  return /^[✗?] .*(?:\n {2}.*)+/m.exec(output)?.[0] ?? assert.fail(`there is no advice in:\n${output}`);
}

/** Runs the first command in `advice`. A question is answered with `--yes`, because there is no terminal. */
async function runPrintedCommand(start: StartCommand, advice: string) {
  const args = (printedCommand.exec(advice)?.[1] ?? assert.fail(`there is no command in:\n${advice}`)).split(" ");
  const result = await runCommand(start, args);
  return result.output.includes("SL-CONFIRM") ? runCommand(start, [...args, "--yes"]) : result;
}

/** The cause and the next action must still be on the screen when the command has ended. */
function assertFitsScreen(output: string): void {
  const lines = output.slice(output.indexOf(findAdvice(output))).split("\n");
  const rows = lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(displayWidth(line) / screen.columns)), 0);
  assert.ok(rows <= screen.rows, `this needs ${rows} rows:\n${output}`);
}
