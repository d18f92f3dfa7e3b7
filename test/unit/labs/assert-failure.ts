/** Asserts why a check has failed, without depending on its wording. */
import assert from "node:assert/strict";
import { listReasons, matchesFailure, type Observation } from "../../../src/teaching/lab-engine/index.ts";

/** The message must have all of the reasons, and contain the values in this order. */
export function assertFailure(
  seen: Observation | undefined,
  reason: string | readonly string[],
  ...values: readonly (string | number)[]
): void {
  assert.ok(seen !== undefined, `expected the failure ${reason}, but there was none`);
  const message = `expected ${JSON.stringify({ reason, values })}, got [${listReasons(seen)}] ${seen.en}`;
  assert.ok(matchesFailure(seen, { reason, values }), message);
}
