import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { displayWidth } from "../../../../../src/platform/i18n/index.ts";
import { type Run, renderDiagram, toAsciiDiagram } from "../../../../../src/teaching/lab-engine/parts/index.ts";
import { renderSvg } from "../../../../../src/teaching/lab-engine/parts/svg-diagram.ts";

const long = { en: "a <b> & ".repeat(20), zh: "很长的一句话，".repeat(20) };
const run: Run = {
  processes: ["a", "b", "c"],
  rows: [
    { kind: "message", from: "a", to: "c", text: "one" },
    { kind: "death", at: "b", text: "dies" },
    { kind: "lost", from: "c", to: "a", text: "two", printed: ["hi"] },
    { kind: "start", at: "b", text: "starts" },
  ],
  broken: { promise: "any", at: "c", sentence: long },
};

describe("the diagram of a run", () => {
  it("shows messages, lost messages, a gap while a process is dead, and the violated invariant", () => {
    assert.deepEqual(renderDiagram(run, "no loss", "en").flat().map(toAsciiDiagram), [
      "    a     b     c",
      "  1  +---------->|    one",
      "  2  |     X     |    dies",
      "  3  | X---------+    lost: two",
      "     |           |    printed: hi",
      "  4  |     o     |    starts",
      " !!  |     |     !    violated: no loss",
    ]);
  });

  it("fits 79 columns with seven long names and long texts, in both languages", () => {
    const processes = ["a", "supervisor1", "监督者的第二个节点", "d", "e", "f", "c"];
    const wide: Run = { ...run, processes, rows: [{ kind: "message", from: "c", to: "a", text: long }] };
    for (const language of ["en", "zh"] as const) {
      const widest = Math.max(...renderDiagram(wide, long[language], language).flat().map(displayWidth));
      assert.ok(widest > 70 && widest <= 79, `${widest} columns`);
    }
  });

  it("escapes a student's text in SVG", () => {
    assert.match(renderSvg(run, "no loss", "en"), /<title>a &#60;b&#62; &#38; /);
    assert.doesNotMatch(renderSvg(run, "<b>", "en"), /<b>/);
  });
});
