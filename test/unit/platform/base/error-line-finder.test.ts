import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ErrorLineFinder } from "../../../../src/platform/base/index.ts";

function getLastOutput(...texts: readonly string[]): string {
  const tail = new ErrorLineFinder();
  for (const text of texts) tail.add(text);
  return tail.text;
}

describe("the error line in a dead process's output", () => {
  const cases: ReadonlyArray<readonly [what: string, said: string, told: string]> = [
    [
      "Python's traceback",
      'Traceback (most recent call last):\n  File "a.py", line 1, in f\n    g()\njson.decoder.JSONDecodeError: Expecting value',
      "json.decoder.JSONDecodeError: Expecting value",
    ],
    [
      "Node's stack, and its version behind it",
      "/a.js:1\nthrow x;\n^\n\nTypeError: no words\n    at f (/a.js:1:7) {\n  code: 'E'\n}\n\nNode.js v24.21.0",
      "TypeError: no words",
    ],
    [
      "Ruby's, which begins with it",
      "a.rb:1:in `f': no words (RuntimeError)\n\tfrom a.rb:2:in `<main>'",
      "a.rb:1:in `f': no words (RuntimeError)",
    ],
    ["what names no error", "warming up\nout of money", "out of money"],
    ["nothing", "", ""],
  ];
  for (const [what, output, expected] of cases) {
    it(`is extracted from ${what}`, () => {
      assert.equal(getLastOutput(output), expected);
      assert.equal(getLastOutput(...output.split("\n")), expected);
    });
  }

  it("is the last line when the only error is far back in the output", () => {
    assert.equal(
      getLastOutput("IOError: try again", ...Array.from({ length: 40 }, (_, index) => `line ${index}`)),
      "line 39",
    );
  });
});
