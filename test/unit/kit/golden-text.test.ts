/** Tests golden texts: blocks are found among prose, compared and rewritten. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { type Block, parseParts, replayGolden } from "../../kit/golden-text.ts";

const spell = (_stage: null, { args, input }: Block) => {
  const letters = [...input.join("")].join(" ");
  return args.includes("loudly") ? letters.toUpperCase() : letters;
};
const text = `# Spelling

A verb may start a sentence, too:
spell is one.

spell loudly
storm
----
S T O R M

spell
ab
cd
----
a b c d

The end.
`;

describe("a golden text", () => {
  it("is parsed into blocks of verb, args, input and output among prose", () => {
    assert.deepEqual(
      parseParts(text).filter((part) => typeof part !== "string"),
      [
        { line: 6, verb: "spell", args: ["loudly"], input: ["storm"], output: "S T O R M" },
        { line: 11, verb: "spell", args: [], input: ["ab", "cd"], output: "a b c d" },
      ],
    );
  });

  it("is unchanged when its outputs match, and is rewritten with the actual outputs otherwise", async () => {
    assert.equal(await replayGolden(text, null, { spell }), text);
    assert.equal(await replayGolden(text.replace("S T O R M", "S T O R N\nand more"), null, { spell }), text);
    assert.equal(
      await replayGolden(text, null, { spell: () => "" }),
      text.replace("S T O R M\n", "").replace("a b c d\n", ""),
    );
  });

  it("drops empty lines from an output, since they would end its block", async () => {
    const spaced = await replayGolden(text, null, { spell: () => "a  \n\n\nb\n" });
    assert.equal(await replayGolden(spaced, null, { spell: () => "a  \n\n\nb\n" }), spaced);
    assert.ok(spaced.includes("----\na\nb\n"));
  });

  it("rejects an unknown verb, and names its line", async () => {
    await assert.rejects(replayGolden(text, null, { toString: spell }), /line 6: no verb spell; there are toString/);
    await assert.rejects(replayGolden("constructor\n----\n", null, {}), /no verb constructor/);
  });
});
