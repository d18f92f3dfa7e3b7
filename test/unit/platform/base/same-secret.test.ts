import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { isSameSecret } from "../../../../src/platform/base/index.ts";

describe("isSameSecret", () => {
  it("accepts equal strings and equal bytes", () => {
    assert.equal(isSameSecret("令牌 1", "令牌 1"), true);
    assert.equal(isSameSecret(Uint8Array.of(1, 2), Uint8Array.of(1, 2)), true);
  });

  it("rejects other values of any length without throwing", () => {
    for (const received of ["", "toke", "tokem", "token\0", "tokeñ"])
      assert.equal(isSameSecret(received, "token"), false, received);
    assert.equal(isSameSecret("\ud800", "\ufffd"), false);
    assert.equal(isSameSecret(new Uint8Array(0), new Uint8Array(16)), false);
  });
});
