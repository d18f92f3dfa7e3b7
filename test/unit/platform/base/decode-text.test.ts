import assert from "node:assert/strict";
import { it } from "node:test";
import { convertToUtf8, decodeDamagedText, decodeText, splitInputLines } from "../../../../src/platform/base/index.ts";
import { encodeDoubleBytes, encodeGbk, savedForms } from "../../../kit/saved-text.ts";

async function readStream(chunks: readonly Uint8Array[]): Promise<string[]> {
  async function* stream() {
    yield* chunks;
  }
  let text = "";
  for await (const lines of convertToUtf8(stream(), "input")) text += lines.toString();
  return text.split(/\r?\n/);
}

it("a text is the same however it was saved", () => {
  const long = "word\n".repeat(100_000);
  for (const text of [
    "plain text\n",
    "南京市 联通\n",
    `${long}北京\n`,
    "北京\n".repeat(50_000),
    "MZ001,张三\nMZ002,李四\n",
    "北京 上海\n".repeat(50_000),
    "red 北京\n",
    "// 单词\n",
    "// 诀窍\n",
    "number,name\n1,张三\n2,李四\n",
  ])
    for (const [form, bytes] of savedForms(text))
      assert.ok(decodeText(bytes, "a.txt").replaceAll("\r\n", "\n") === text, `${form}: ${text.slice(-9)}`);
  for (const text of ["", "a", "a\0b c d e f g h i j k l m n o p q r s t u v w x y z 1 2 3 4\n"])
    assert.equal(decodeText(Buffer.from(text), "a.txt"), text);
  for (const text of ["王", "联通", "小小北"]) assert.equal(decodeText(encodeGbk(text), "a.txt"), text);
  assert.equal(decodeText(Buffer.from("no mark in UTF-16\n", "utf16le"), "a.txt"), "no mark in UTF-16\n");
});

it("Big5 and Korean are told from GBK, as a whole and as a stream", async () => {
  for (const [encoding, text] of [
    ["big5", "今天天氣很好，我們去公園散步。"],
    ["big5", "學號,姓名\n2027001,陳志豪\n2027002,林雅婷"],
    ["euc-kr", "오늘은 날씨가 좋아서 공원에 갔습니다."],
    ["euc-kr", "학번,이름\n2027001,김민준\n2027002,이서연"],
  ] as const) {
    const bytes = encodeDoubleBytes(`${text}\n`, encoding);
    assert.equal(decodeText(bytes, "a.txt"), `${text}\n`);
    assert.equal((await readStream([bytes])).join("\n"), `${text}\n`);
  }
});

it("a stated encoding wins, also for bytes that are valid UTF-8", () => {
  assert.equal(decodeText(encodeGbk("学习"), "a.txt", "gbk"), "学习");
});

it("a damaged, mixed or Western text is refused with its file and line, but can be shown", () => {
  const cut = Buffer.from("北京 1\n北").subarray(0, -1);
  const mixed = Buffer.concat([Buffer.from("北京\n"), encodeGbk("上海\n")]);
  for (const bytes of [cut, mixed, Buffer.from("a\nM\xfcller\n", "latin1")])
    assert.throws(() => decodeText(bytes, "a.txt"), {
      code: "SL-TEXT-ENCODING",
      details: { file: "a.txt", line: "2", encoding: "utf-8" },
    });
  assert.equal(decodeDamagedText(cut), "北京 1\n\uFFFD");
});

it("a stream gives the same lines wherever its chunks end", async () => {
  for (const [form, bytes] of savedForms("first line\n北京 上海\n学习\nlast"))
    for (let cut = 0; cut < bytes.length; cut++)
      assert.deepEqual(
        await readStream([bytes.subarray(0, cut), bytes.subarray(cut)]),
        ["first line", "北京 上海", "学习", "last"],
        `${form} at ${cut}`,
      );
});

it("a stream that changes its encoding is refused", async () => {
  const lines = [encodeGbk("北京\n"), Buffer.from("上海\n")];
  for (const chunks of [lines, lines.toReversed()])
    await assert.rejects(readStream(chunks), { code: "SL-TEXT-ENCODING" });
});

it("a stream with an endless line is refused", async () => {
  await assert.rejects(readStream(new Array<Buffer>(257).fill(Buffer.alloc(1024 * 1024, "x"))), RangeError);
});

it("input is split at a lone CR only if its first line ends with one", () => {
  assert.deepEqual(splitInputLines("a\rb\r\nc\nd"), ["a", "b", "c", "d"]);
  assert.deepEqual(splitInputLines("a\r\nb\rc\nd"), ["a", "b\rc", "d"]);
});
