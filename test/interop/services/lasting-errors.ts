/** Reads from `status` why the results of a topology may be wrong. */
import assert from "node:assert/strict";
import { type CommandStarter, eventually, runJson, timeouts } from "../../kit/index.ts";

interface Problem {
  readonly code: string;
  readonly severity: string;
  readonly subject: { readonly topology?: string };
  readonly what: string;
  readonly next: { readonly text: string } | null;
}

/** `cause` is an error code, and `value` is a part of its message. */
type Expected = readonly [topology: string, cause: string, value?: string];

export async function listProblems(lab: CommandStarter, ...codes: readonly string[]): Promise<Problem[]> {
  const { problems } = await runJson<{ problems: Problem[] }>(lab, ["status"]);
  return problems.filter(({ code }) => codes.includes(code));
}

/** Waits until one status has all of these errors. */
export async function waitForLastingErrors(lab: CommandStarter, expected: readonly Expected[]): Promise<void> {
  let problems: Problem[] = [];
  const isListed = ([topology, cause, value = ""]: Expected) =>
    problems.some(
      ({ severity, subject, what, next }) =>
        severity === "error" &&
        subject.topology === topology &&
        next?.text.includes(`explain ${cause}`) &&
        what.includes(value),
    );
  const hasAll = async () => {
    problems = await listProblems(lab, "SL-DOCTOR-RESULTS");
    return expected.every(isListed) || undefined;
  };
  await eventually(hasAll, timeouts.cluster, JSON.stringify(expected)).catch((error: Error) =>
    assert.fail(`${error.message}\n${JSON.stringify(problems)}`),
  );
}
