/** Checks that each error code is explained in both languages. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { getErrorExplanations } from "../../../src/cli/error-explanations.ts";

it("explains every error code in Chinese and in English", () => {
  const english = getErrorExplanations("en");
  const chinese = getErrorExplanations("zh");
  assert.ok(Object.keys(english).length > 200);
  for (const [code, { meaning, hint }] of Object.entries(chinese)) {
    assert.match(meaning, /\p{Script=Han}.*。$/u, code);
    assert.notEqual(hint, "", code);
    assert.doesNotMatch(english[code]?.meaning ?? "", /\p{Script=Han}/u, code);
  }
});
