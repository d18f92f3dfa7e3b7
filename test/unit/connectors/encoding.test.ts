/** Tests that no byte of a record or a line is changed unnoticed. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { RecordDecoder } from "../../../src/connectors/index.ts";
import { FileSpout, KafkaSpout } from "../../../src/index.ts";
import { readPayload } from "../../../src/platform/base/index.ts";

const read = (hex: string) => readPayload(Buffer.from(`00${hex}ff`, "hex"), 1, 1 + hex.length / 2);
const decode = (decoder: RecordDecoder, key: string, value: string) =>
  decoder.toValues({ topic: "t", partition: 0 }, { offset: 7, key: read(key), value: read(value) }).slice(3);

it("binary keys are left unchanged", () => {
  const decoder = new RecordDecoder(undefined, "bytes");
  for (const key of ["", "efbbbf41", ...Array.from({ length: 1000 }, (_, id) => id.toString(16).padStart(16, "0"))])
    assert.deepEqual(decode(decoder, key, "efbfbd"), [Buffer.from(key, "hex"), "\uFFFD"]);
});

it("GBK is decoded, also where it happens to be valid UTF-8", () => {
  assert.deepEqual(decode(new RecordDecoder("gbk"), "d2bb", "c4e3bac3"), ["一", "你好"]);
});

it("a record that does not fit the encoding is reported", () => {
  assert.throws(() => decode(new RecordDecoder(), "80", "41"), /the key at offset 7 of t-0 is not valid utf-8/);
  assert.throws(() => decode(new RecordDecoder("gbk"), "41", "c4"), /the value at offset 7 of t-0 is not valid gbk/);
});

it("an unsupported encoding is rejected immediately", () => {
  const config = { bootstrapServers: "none", topics: ["t"], groupId: "g", keyEncoding: "long" };
  assert.throws(() => new KafkaSpout(config), { code: "SL-ENCODING-NAME" });
  assert.throws(() => new FileSpout("none", { encoding: "long" }), { code: "SL-ENCODING-NAME" });
});
