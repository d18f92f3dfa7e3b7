/** Tests the client's error messages for nimbus's exceptions. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import {
  applicationError,
  InvalidTopologyException,
  KeyNotFoundException,
  NotAliveException,
} from "../../../../src/platform/wire/thrift/index.ts";
import { translateException } from "../../../../src/storm/client/nimbus-exceptions.ts";

it("reports a missing blob in a full sentence, and keeps the wire value", () => {
  const error = translateException(KeyNotFoundException.error({ msg: "nope" }), "beginBlobDownload", { key: "nope" });
  assert.ok(KeyNotFoundException.is(error));
  assert.deepEqual(error.messages.what, { en: 'blob "nope" does not exist', zh: "blob“nope”不存在" });
  assert.deepEqual(KeyNotFoundException.toValue(error), { msg: "nope" });
});

it("an action that the topology's status rules out is no server failure", () => {
  const refusal = applicationError(
    "INTERNAL_ERROR",
    "No transition for event: ACTIVATE, status: REBALANCING storm-id: wc-1-1",
  );
  assert.equal((translateException(refusal, "activate", { name: "wc" }) as StormLabError).code, "SL-TOPOLOGY-BUSY");
  const failure = applicationError("INTERNAL_ERROR", "Internal error processing activate");
  assert.equal(translateException(failure, "activate", { name: "wc" }), failure);
});

it("quotes nimbus's reason after a Chinese sentence", () => {
  const error = translateException(InvalidTopologyException.error({ msg: "no such bolt" }), "rebalance", {
    name: "wc",
  });
  assert.ok(InvalidTopologyException.is(error));
  assert.deepEqual(error.messages.what, {
    en: "no such bolt",
    zh: "nimbus 拒绝了 topology“wc”的设置（nimbus 返回：no such bolt）",
  });
});

it("a topology's id in place of its name gets the name as advice", () => {
  const translate = (name: string) =>
    translateException(NotAliveException.error({ msg: `${name} is not alive` }), "rebalance", {
      name,
    }) as StormLabError;
  assert.match(translate("dots-1-1767225600").messages.hint.en, /\bdots$/);
  assert.doesNotMatch(translate("dots").messages.hint.en, /dots/);
});
