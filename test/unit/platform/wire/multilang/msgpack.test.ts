import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { MalformedMessageError } from "../../../../../src/platform/wire/multilang/index.ts";
import { msgpackCodec } from "../../../../../src/platform/wire/multilang/msgpack.ts";

const messages = [
  { pid: 7 },
  [3, 4],
  { command: "emit", tuple: ["é", 1.5, null, [true], { a: -3 }, 9007199254740993n], need_task_ids: false },
  { "task->component": { "1": "spout" } },
];

describe("multilang MessagePack", () => {
  it("round-trips messages however the bytes are chunked", () => {
    const writer = msgpackCodec.createWriter();
    for (const message of messages) writer.write(message);
    const bytes = writer.take();
    for (let piece = 1; piece < bytes.length; piece++) {
      const reader = msgpackCodec.createReader();
      const read: unknown[] = [];
      for (let at = 0; at < bytes.length; at += piece) {
        reader.push(bytes.subarray(at, at + piece));
        for (let message = reader.next(); message !== undefined; message = reader.next()) read.push(message);
      }
      assert.deepEqual(read, messages, `pieces of ${piece}`);
    }
  });

  it("writes plain maps with string keys, without msgpackr's extensions, for Python's msgpack", () => {
    const writer = msgpackCodec.createWriter();
    writer.write({ "1": "a" });
    // A fixmap or map 16 with one pair, then fixstr "1" and
    // fixstr "a": https://github.com/msgpack/msgpack/blob/master/spec.md
    const bytes = [...writer.take()];
    assert.deepEqual(bytes.slice(-4), [0xa1, 0x31, 0xa1, 0x61]);
    assert.deepEqual(bytes.slice(0, -4), [0x81]);
  });

  it("throws on bytes that are not a message", () => {
    const reader = msgpackCodec.createReader();
    assert.throws(
      () => {
        reader.push(Buffer.from("hello"));
        reader.next();
      },
      (thrown) => thrown instanceof MalformedMessageError,
    );
  });
});
