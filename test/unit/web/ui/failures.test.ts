/** Tests how a command's errors are reworded for the page. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { exitCodes, StormLabError, suggestCommand, verbatim } from "../../../../src/platform/base/index.ts";
import type { HttpRequest } from "../../../../src/platform/wire/http/index.ts";
import { applicationError } from "../../../../src/platform/wire/thrift/index.ts";
import { toFailureResponse } from "../../../../src/web/ui/rest/failures.ts";

function respond(error: StormLabError) {
  const request = { headers: new Map([["storm-lab-errors", "described"]]) } as unknown as HttpRequest;
  return JSON.parse(String(toFailureResponse(request, error, 500, "").body));
}

it("keeps Thrift's internal error out of the page's headline, but not out of Storm's reply", () => {
  const { failure, errorMessage } = respond(applicationError("INTERNAL_ERROR", "Internal error processing getLeader"));
  assert.doesNotMatch(failure.what.en + failure.what.zh, /INTERNAL_ERROR/);
  assert.match(errorMessage, /INTERNAL_ERROR/);
  assert.match(respond(applicationError("INTERNAL_ERROR", "too large")).failure.what.en, /too large/);
});

it("doesn't advise a page's user to create a cluster", () => {
  const error = new StormLabError({
    code: "SL-NIMBUS-LEADER-NOT-FOUND",
    what: verbatim("no leader"),
    why: verbatim("no seed responds"),
    hint: suggestCommand("storm-lab up"),
    exitCode: exitCodes.noCluster,
  });
  assert.deepEqual(respond(error).failure.hint.commands, ["storm-lab status"]);
});
