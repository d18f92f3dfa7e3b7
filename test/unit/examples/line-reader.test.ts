import assert from "node:assert/strict";
import { test } from "node:test";
import { LineReader } from "../../../src/examples/word-count/line-reader.ts";

function readTexts(text: string): string[] {
  const reader = new LineReader(0, 1);
  reader.add(Buffer.from(text));
  const lines: string[] = [];
  for (let line = reader.next(); line !== undefined; line = reader.next()) lines.push(line);
  return lines;
}

test("lines end with LF or CR LF, and the last one needs no newline", () => {
  assert.deepEqual(readTexts(""), []);
  assert.deepEqual(readTexts("\n"), [""]);
  assert.deepEqual(readTexts("a\nb\n"), ["a", "b"]);
  assert.deepEqual(readTexts("a\r\n\r\nb\r"), ["a", "", "b"]);
  assert.deepEqual(readTexts("a\r\r\nb\rc"), ["a\r", "b\rc"], "one CR is dropped, and only before the line's end");
  assert.deepEqual(readTexts("a\u2028b\u0085c"), ["a\u2028b\u0085c"], "no other character ends a line");
});
