import assert from "node:assert/strict";
import { test } from "node:test";
import {
  bundledTextTotals,
  bundledTextUrl,
  computeDigest,
  countWords,
  countWordsOfFile,
} from "../../kit/word-count.ts";

test("the independent count agrees with the totals that other programs computed", () => {
  const { lines, words, counts } = countWordsOfFile(bundledTextUrl);
  assert.equal(lines, bundledTextTotals.lines);
  assert.equal(words, bundledTextTotals.words);
  assert.equal(counts.size, bundledTextTotals.distinctWords);
  assert.equal(computeDigest(counts), bundledTextTotals.sha256);
});

test("words are split only at spaces and line ends, and keep their case and punctuation", () => {
  const getCounts = (text: string) => Object.fromEntries(countWords(Buffer.from(text)).counts);
  assert.deepEqual(getCounts(""), {});
  assert.deepEqual(getCounts(" a  b "), { a: 1, b: 1 });
  assert.deepEqual(getCounts("a\r\nA a,\r"), { a: 1, A: 1, "a,": 1 });
  assert.deepEqual(getCounts("a\r\r\nb\rc\td"), { "a\r": 1, "b\rc\td": 1 });
  assert.deepEqual(getCounts("道\u3000可 道\n"), { "道\u3000可": 1, 道: 1 });
  const invalid = countWords(Buffer.from("\xff \xfe", "latin1"));
  assert.deepEqual([...invalid.counts], [["\ufffd", 2]]);
});

test("lines are counted whether or not the last one ends with a newline", () => {
  const countLines = (text: string) => countWords(Buffer.from(text)).lines;
  assert.deepEqual(["", "\n", "a", "a\n", "a\nb", "\r\n\r\n"].map(countLines), [0, 1, 1, 1, 2, 2]);
});
