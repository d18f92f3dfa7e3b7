import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { extractExplanations } from "../../../scripts/docs/error-definitions.ts";

const extract = (hint: string) =>
  extractExplanations(
    "a.ts",
    `defineError({ code: "SL-A", meaning: { en: "It " + "broke.", zh: "坏了。" },\nhint: ${hint} });`,
  );

describe("the explanation of a defined error", () => {
  it("has the hint as a sentence, with its commands in backticks", () => {
    assert.deepEqual(extract('suggest({ en: "wait; {0}   shows it", zh: "{0}   列出它" }, "storm-lab ps")'), [
      {
        code: "SL-A",
        meaning: { en: "It broke.", zh: "坏了。" },
        hint: { en: "Wait; `storm-lab ps` shows it.", zh: "`storm-lab ps` 列出它。" },
      },
    ]);
  });

  it("reports the line of a text that is not a literal", () => {
    assert.throws(() => extract("usualHint"), /a\.ts:2: /);
  });
});
