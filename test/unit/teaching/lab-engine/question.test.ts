/** Answers a lab's question in the ways in which students write files. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { type CheckContext, createQuestionStep, type Text } from "../../../../src/teaching/lab-engine/index.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";

const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
const toText = (en: string) => ({ en, zh: en });

async function answer(bytes: string | Buffer, right: readonly string[] | Text = ["node2:6700", "0x1f"]) {
  await using folder = await createTemporaryDirectory();
  const step = createQuestionStep({
    asks: ["the slot", "the session"].map(toText),
    method: toText(""),
    normalize: (value) => value.replace("127.0.0.2", "node2"),
    findAnswer: async () => right,
  });
  const context = { runtime, folder: folder.path } as CheckContext;
  await writeFile(folder.join("answer.txt"), bytes);
  await step.baseline?.(context);
  const evidence = await step.check?.(context);
  return evidence?.met || evidence?.seen.en;
}

describe("the answer to a question", () => {
  const files = {
    Notepad: "\ufeffnode2:6700\r\n0x1F",
    "Notepad in GBK": Buffer.from("node2\xa3\xba6700\xa3\xac0x1f", "latin1"),
    PowerShell: Buffer.from("\ufeffnode2:6700\r\n0x1f\r\n", "utf16le"),
    cmd: '"node2:6700 0x1f" \r\n',
  };
  for (const [program, bytes] of Object.entries(files))
    it(`may be written by ${program}`, async () => assert.equal(await answer(bytes), true));

  it("may use another correct spelling", async () => assert.equal(await answer("127.0.0.2:6700 0x1f"), true));

  it("is refused with its reason, but without the right value", async () => {
    assert.equal(await answer("node2:6700 0x1"), '"0x1" is not the session');
    assert.equal(await answer("node2:6700 0x1f 0x20"), "answer.txt contains 3 values (expected 2)");
    assert.equal(await answer("node2:6700 0x1f", toText("nothing runs")), "nothing runs");
  });
});
