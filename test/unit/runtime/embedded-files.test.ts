/** Checks that embedded files are read back from the executable unchanged. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { joinFiles, splitFiles } from "../../../src/runtime/real/embedded-files.ts";

it("files that are joined for the executable are read back unchanged and in order", () => {
  const files = new Map([
    ["b/汉字.md", Buffer.from("汉字\n\n")],
    ["7", Buffer.alloc(0)],
    ["a", Buffer.from([0x0a, 0xff, 0])],
  ]);
  assert.deepEqual([...splitFiles(joinFiles(files))], [...files]);
  assert.deepEqual([...splitFiles(joinFiles(new Map()))], []);
});
