/** Tests who may change something through the ui daemon. `test/unit/http/guard.test.ts` tests who may send requests at all. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { type GuardSettings, refusal } from "../../../src/ui/guard.ts";
import { httpRequest } from "../../kit/http-request.ts";

const closed: GuardSettings = { actionsEnabled: true, isOpen: false, token: null };

function status(settings: GuardSettings, method: string, headers: Record<string, string>): number | null {
  return refusal(httpRequest(method, headers), settings)?.status ?? null;
}

it("the ui daemon rejects POST with 403 when actions are disabled", () => {
  assert.equal(status(closed, "POST", {}), null);
  assert.equal(status({ ...closed, actionsEnabled: false }, "POST", {}), 403);
  assert.equal(status({ ...closed, actionsEnabled: false }, "GET", {}), null);
});

it("the ui daemon requires a token for POST when other machines can reach it", () => {
  const open = { ...closed, isOpen: true };
  assert.equal(status(open, "GET", {}), null);
  assert.equal(status(open, "POST", { authorization: "Bearer " }), 403, "none is set");
  const withToken = { ...open, token: "secret" };
  assert.equal(status(withToken, "POST", { authorization: "Bearer secret" }), null);
  for (const authorization of ["", "secret", "Bearer secre", "Bearer secrets", "Bearer Secret", "Basic secret"])
    assert.equal(status(withToken, "POST", { authorization }), 401, authorization);
});
