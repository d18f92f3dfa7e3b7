/** Tests the generators of hidden inputs. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { generateInputs } from "../../../../src/teaching/homework/generated-inputs.ts";
import type { InputRandom } from "../../../../src/teaching/lab-engine/index.ts";
import { assertEvery } from "../../../kit/index.ts";

function listLines(generate: (random: InputRandom) => string[]): string[] {
  const text = generateInputs("a", { seeds: [1], generate })?.get("a-1.txt") ?? "";
  return text.split("\n").slice(0, -1);
}

describe("a generator", () => {
  it("gives an input for each seed, and the same one for the same seed", () => {
    const generate = (random: InputRandom) => random.shuffle([..."abcdefgh"]);
    const [first, second, third] = generateInputs("a", { seeds: [7, 8, 7], generate })?.values() ?? [];
    assert.equal(first, third);
    assert.notEqual(first, second);
  });

  it("is refused without seeds or lines", () => {
    assert.equal(generateInputs("a", { seeds: [], generate: () => ["a"] }), null);
    assert.equal(generateInputs("a", { seeds: [1], generate: () => "a" }), null);
  });

  it("never gets an id twice, even if the prefix has no lowercase letter", () => {
    assert.equal(new Set(listLines((random) => Array.from({ length: 99 }, () => random.createId("A")))).size, 99);
  });

  it("gets no valid line among the damaged ones", () => {
    const lines = listLines((random) => random.damage(() => "p1;tea;450", ";"));
    assertEvery(lines, (line) => !/^\w+;\w+;\d+$/.test(line));
  });

  it("can repeat early lines at the end", () => {
    assert.match(listLines((random) => random.repeatLate([..."abcd"], 2)).join(""), /^abcd(ab|ba)$/);
  });
});
