/** Tests which language is chosen, and what is printed in it. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { detectLanguage, displayWidth, unwrapLines, wrapText } from "../../../../src/platform/i18n/index.ts";

it("the language is the requested one, else that of the locale, else English", () => {
  assert.equal(detectLanguage("zh", { LANG: "en_GB.UTF-8" }), "zh");
  assert.equal(detectLanguage(undefined, { LANG: "zh_CN.UTF-8" }), "zh");
  assert.equal(detectLanguage(undefined, { LANG: "zh_CN.UTF-8", LC_ALL: "C" }), "en");
  assert.equal(detectLanguage(undefined, { LC_ALL: "", LC_MESSAGES: "zh_TW", LANG: "en_US" }), "zh");
  assert.equal(detectLanguage(undefined, { STORM_LAB_LANG: "en", LANG: "zh_CN" }), "en");
  assert.equal(detectLanguage(undefined, { LANG: "zha_CN" }), "en");
  assert.equal(detectLanguage(undefined, {}), "en");
});

it("Chinese text wraps between characters, never before closing punctuation, at two columns each", () => {
  assert.equal(displayWidth("a中文"), 5);
  // These are the widths of wcwidth in glibc 2.36.
  assert.deepEqual(["✅", "🌡", "，", "─", "e\u0301"].map(displayWidth), [2, 1, 2, 1, 1]);
  assert.deepEqual(wrapText("中文字 and words", 7), ["中文字", "and", "words"]);
  assert.deepEqual(wrapText("中文字符", 4), ["中文", "字符"]);
  assert.deepEqual(wrapText("中文字，符", 6), ["中文", "字，符"]);
});

it("lines are joined with a space, except between Chinese characters", () => {
  assert.equal(unwrapLines(["two", "words"]), "two words");
  assert.equal(unwrapLines(["中文", "中文，", "中文"]), "中文中文，中文");
  assert.equal(unwrapLines(["订单 7", "失败了，", "`fail`", "会被调用"]), "订单 7 失败了，`fail` 会被调用");
  assert.equal(unwrapLines(["这是", "“引号”", "里的"]), "这是“引号”里的");
});
