import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { defineError, exitCodes, fromErrorData, toErrorData, verbatim } from "../../../../src/platform/base/index.ts";

const meaning = { en: "A shelf is full.", zh: "书架满了。" };
const hint = { en: "take a book out", zh: "拿走一本书" };

// These two codes compile although they are not in the list of error codes.
const shelfError = defineError({ code: "SL-SHELF", meaning, hint, retriable: true });
const shelfFullError = defineError({
  code: "SL-SHELF-FULL",
  meaning,
  hint,
  exitCode: exitCodes.conflict,
  describe: (count: number) => ({ what: { en: `it has ${count} books`, zh: `它有 ${count} 本书` } }),
});

describe("defineError", () => {
  it("makes an error from the definition and the values", () => {
    assert.deepEqual(toErrorData(shelfFullError(7)), {
      code: "SL-SHELF-FULL",
      what: { en: "it has 7 books", zh: "它有 7 本书" },
      why: meaning,
      hint,
      exitCode: exitCodes.conflict,
      retriable: false,
      trace: [],
    });
  });

  it("lets an individual error override parts of the definition, but not the code", () => {
    const parts = { ...toErrorData(shelfFullError(7)), why: verbatim("why"), hint: verbatim("hint") };
    assert.deepEqual(toErrorData(shelfError(parts)), { ...parts, code: "SL-SHELF" });
  });

  it("recognises its errors, also those of another process", () => {
    const received = fromErrorData(toErrorData(shelfFullError(7)));
    assert.equal(shelfFullError.is(received), true);
    assert.equal(shelfError.is(received), false);
  });

  it("lets the compiler refuse wrong values and incomplete definitions", () => {
    // @ts-expect-error the value is missing
    assert.equal(shelfFullError().message, "it has undefined books");
    // @ts-expect-error the value is no number
    shelfFullError("seven");
    // @ts-expect-error the Chinese text is missing
    shelfError({ what: { en: "it is broken" } });
    // @ts-expect-error the meaning is missing
    defineError({ code: "SL-SHELF", hint });
    // @ts-expect-error a code has only capitals
    defineError({ code: "SL-Shelf", meaning, hint });
  });
});
