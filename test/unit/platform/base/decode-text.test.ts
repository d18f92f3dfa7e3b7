import assert from "node:assert/strict";
import { it } from "node:test";
import { decodeText } from "../../../../src/platform/base/index.ts";

it("truncated UTF-8 text loses only its last character", () => {
  assert.equal(decodeText(Buffer.from("北京 订单 1\n北").subarray(0, -1)), "北京 订单 1\n\uFFFD");
});

it("GBK text is decoded as GBK, even if some of its bytes are valid UTF-8", () => {
  assert.equal(decodeText(Buffer.from("c1aacda8b1b1bea9", "hex")), "联通北京");
  assert.equal(decodeText(Buffer.from("d0a1d0a1b1b1", "hex")), "小小北");
});
