import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ZeromqMeter } from "../../../src/runtime/real/zeromq-meter.ts";

/** The bytes that a PUSH socket of libzmq 4.3 has sent for the messages "one", ["a", "bb", 300 times "c"] and "end". */
const greeting = `ff00000000000000017f0301${Buffer.from("NULL").toString("hex")}${"00".repeat(48)}`;
const ready = `041a05${Buffer.from("READY").toString("hex")}0b${Buffer.from("Socket-Type").toString("hex")}0000000450555348`;
const parts = ["00036f6e65", "010161", "01026262", `02000000000000012c${"63".repeat(300)}`, "0003656e64"];
const bytes = Buffer.from([greeting, ready, ...parts].join(""), "hex");

describe("the meter of incoming ZeroMQ traffic", () => {
  it("parses bytes however they are split, and counts only an incomplete message as buffered", () => {
    for (const step of [1, 2, 7, 64, 100, bytes.length]) {
      const meter = new ZeromqMeter(600);
      for (let at = 0; at < bytes.length; at += step) assert.equal(meter.take(bytes.subarray(at, at + step)), null);
      assert.equal(meter.heldBytes, 0);
    }
    const meter = new ZeromqMeter(600);
    meter.take(Buffer.from([greeting, ready, ...parts.slice(0, 3)].join(""), "hex"));
    assert.equal(meter.heldBytes, 64 + 1 + 64 + 2);
  });

  it("reports the first part of each message however the bytes are split, and skips commands", () => {
    for (const step of [1, 2, 7, bytes.length]) {
      let seen = "";
      const meter = new ZeromqMeter(600, {
        onFirstPart: (piece) => (seen += Buffer.from(piece).toString()),
        onMessageEnd: () => (seen += ";"),
      });
      for (let at = 0; at < bytes.length; at += step) meter.take(bytes.subarray(at, at + step));
      assert.equal(seen, "one;a;end;");
    }
  });

  it("rejects a multipart message whose parts together exceed the limit", () => {
    assert.match(new ZeromqMeter(400).take(bytes) ?? "", /sends a message of more than 400 bytes/);
  });

  it("rejects bytes of another protocol", () => {
    for (const other of ["GET / HTTP/1.1\r\n\r\n", "\xff\0\0\0\0\0\0\0\x01\x7f\x01"])
      assert.match(new ZeromqMeter(400).take(Buffer.from(other, "latin1")) ?? "", /does not speak ZeroMQ's protocol/);
  });
});
