/**
 * Tests the bytes of requests against those of a Java client, and requests that are refused before anything is sent.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { encodeRequest, JuteReader, readReply } from "../../../../src/platform/wire/zookeeper/index.ts";
import { countRequestBytes, requestBytesMax } from "../../../../src/zookeeper/client/request-rules.ts";

const open = [{ perms: 31, scheme: "world", id: "anyone" }] as const;
const toHex = (bytes: Buffer) => bytes.toString("hex");

describe("the client's wire format", () => {
  it("encodes requests byte for byte like the Java client", () => {
    const body = "00000002 2f61 00000001 78 00000001 0000001f 00000005 776f726c64 00000006 616e796f6e65 00000000";
    const create = encodeRequest(1, { op: "create", path: "/a", data: Buffer.from("x"), acl: open, flags: 0 });
    assert.equal(toHex(create), `00000032 00000001 00000001${body}`.replaceAll(" ", ""));
    const set = encodeRequest(5, { op: "setData", path: "/a", data: Buffer.from("yy"), version: -1 });
    assert.equal(toHex(set), "00000018 00000005 00000005 00000002 2f61 00000002 7979 ffffffff".replaceAll(" ", ""));
    assert.equal(toHex(encodeRequest(6, { op: "sync", path: "/a" })), "0000000e0000000600000009000000022f61");
    assert.equal(toHex(encodeRequest(-2, { op: "ping" })), "00000008fffffffe0000000b");
    assert.equal(toHex(encodeRequest(8, { op: "closeSession" })), "0000000800000008fffffff5");
  });

  it("ends a multi with a terminating header", () => {
    const multi = encodeRequest(1, { op: "multi", operations: [{ op: "check", path: "/a", version: 2 }] });
    const expected = "0000002400000001 0000000e 0000000d00ffffffff 000000022f61 00000002 ffffffff01ffffffff";
    assert.equal(toHex(multi), expected.replaceAll(" ", ""));
  });

  it("rejects a multi result of an unknown operation", () => {
    const bytes = Buffer.from("0000006300ffffffff", "hex");
    assert.throws(() => readReply("multi", new JuteReader(bytes)), /unknown operation 99/);
  });
});

describe("the estimated size of a request", () => {
  it("is within 40 bytes of the encoded size", () => {
    const data = Buffer.alloc(5000);
    for (const request of [
      { op: "setData", path: "/词", data, version: 0 },
      {
        op: "multi",
        operations: [
          { op: "setData", path: "/a", data, version: 0 },
          { op: "delete", path: "/b", version: 1 },
        ],
      },
    ] as const) {
      const sent = encodeRequest(1, request).length - 4;
      assert.ok(Math.abs(countRequestBytes(request) - sent) < 40, `${countRequestBytes(request)} for ${sent}`);
    }
    assert.ok(
      countRequestBytes({ op: "setData", path: "/a", data: Buffer.alloc(requestBytesMax), version: 0 }) >
        requestBytesMax,
    );
  });
});
