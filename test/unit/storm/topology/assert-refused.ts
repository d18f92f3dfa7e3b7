/** Checks the four parts of an error: its code, what, why and hint, as people read them. */
import assert from "node:assert/strict";
import { exitCodes, StormLabError } from "../../../../src/platform/base/index.ts";

export interface Refusal {
  readonly code: string;
  readonly what: string | RegExp;
  readonly why: string | RegExp;
  readonly hint: string | RegExp;
}

export function assertRefused(action: () => unknown, expected: Refusal): void {
  let thrown: unknown;
  try {
    action();
  } catch (error) {
    thrown = error;
  }
  assert.ok(thrown instanceof StormLabError, `expected ${expected.code}, got ${String(thrown)}`);
  assert.equal(thrown.code, expected.code);
  assertText(thrown.message, expected.what);
  assertText(thrown.why, expected.why);
  assertText(thrown.hint, expected.hint);
  assert.equal(thrown.exitCode, exitCodes.usage);
}

function assertText(actual: string, expected: string | RegExp): void {
  if (typeof expected === "string") assert.equal(actual, expected);
  else assert.match(actual, expected);
}
