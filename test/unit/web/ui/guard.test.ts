/**
 * Tests who may change something through the ui daemon.
 * `test/unit/network/http/guard.test.ts` tests who may send requests at all.
 */
import assert from "node:assert/strict";
import { it } from "node:test";
import { checkRequest, type GuardSettings } from "../../../../src/web/ui/guard.ts";
import { createHttpRequest } from "../../../kit/http-request.ts";

const closed: GuardSettings = { actionsEnabled: true, isOpen: false, token: null };

function getStatus(settings: GuardSettings, method: string, headers: Record<string, string>): number | null {
  return checkRequest(createHttpRequest(method, headers), settings)?.status ?? null;
}

it("the ui daemon rejects POST with 403 when actions are disabled", () => {
  assert.equal(getStatus(closed, "POST", {}), null);
  assert.equal(getStatus({ ...closed, actionsEnabled: false }, "POST", {}), 403);
  assert.equal(getStatus({ ...closed, actionsEnabled: false }, "GET", {}), null);
});

it("the ui daemon requires a token for POST when other machines can reach it", () => {
  const open = { ...closed, isOpen: true };
  assert.equal(getStatus(open, "GET", {}), null);
  assert.equal(getStatus(open, "POST", { authorization: "Bearer " }), 403, "none is set");
  const withToken = { ...open, token: "secret" };
  assert.equal(getStatus(withToken, "POST", { authorization: "Bearer secret" }), null);
  for (const authorization of ["", "secret", "Bearer secre", "Bearer secrets", "Bearer Secret", "Basic secret"])
    assert.equal(getStatus(withToken, "POST", { authorization }), 401, authorization);
});

it("the owner needs no token, and the page gets the code of a refusal", () => {
  const open = { ...closed, isOpen: true };
  const request = createHttpRequest("POST", { "storm-lab-errors": "described" });
  assert.equal(checkRequest({ ...request, isOwner: true }, open), null);
  const getCode = (isOwner: boolean, settings: GuardSettings) =>
    JSON.parse(String(checkRequest({ ...request, isOwner }, settings)?.body)).failure.code;
  assert.equal(getCode(false, open), "SL-UI-READ-ONLY");
  assert.equal(getCode(true, { ...open, actionsEnabled: false }), "SL-UI-DISABLED");
});
