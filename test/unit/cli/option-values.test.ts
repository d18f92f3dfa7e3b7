/** Tests the Chinese error message for an invalid option value. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { badOptionError } from "../../../src/cli/commands/shared/option-values.ts";

it("a Chinese option error has a space before a Latin word, but not before a Chinese word", () => {
  const explain = (zh: string) => badOptionError("-l", "x", { en: "", zh }).messages.why.zh;
  assert.equal(explain("LOGGER=LEVEL"), "-l 必须是 LOGGER=LEVEL");
  assert.equal(explain("整数"), "-l 必须是整数");
});
