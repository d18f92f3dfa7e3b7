/** Tests the lists of partly correct answers, and the rules that only the built-in labs must follow. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { describe, it } from "node:test";
import { languages } from "../../../../src/platform/i18n/index.ts";
import { listVariants, parseLabText, selectLabText } from "../../../../src/teaching/lab-engine/index.ts";
import { hintsPerStep } from "../../../../src/teaching/lab-engine/session.ts";
import { validateLabs } from "../../../../src/teaching/lab-engine/verify.ts";
import { assertEvery } from "../../../kit/index.ts";
import { builtInLabs } from "../../../kit/labs.ts";

const labsWithCode = builtInLabs.filter(({ folder }) => existsSync(`${folder}/lab.ts`)).flatMap(listVariants);

describe("a built-in lab with code", () => {
  it("has a partly correct answer for each step with a check, or a reason for having none", () => {
    assertEvery(labsWithCode, ({ steps, mistakes }) =>
      steps.every(({ id, check }) => {
        const entry = mistakes[id] ?? [];
        return check === undefined || ("none" in entry ? entry.none : entry).length > 0;
      }),
    );
  });

  it("has all hints for each step, in English and Chinese", () => {
    for (const lab of labsWithCode)
      for (const language of languages) {
        const markdown = readFileSync(`${lab.folder}/${language}.md`, "utf8");
        for (const [id, { hints }] of parseLabText(selectLabText(markdown, "posix", lab.in)).steps)
          assert.equal(hints.filter((hint) => hint !== "").length, hintsPerStep, `${lab.id}/${language}.md: ${id}`);
      }
  });
});

describe("the mistakes of any lab", () => {
  it("must belong to a step with a check", () => {
    const lab = builtInLabs[0] ?? assert.fail("there is a lab");
    const faults = validateLabs([{ ...lab, mistakes: { ...lab.mistakes, guess: [] } }], new Map());
    assert.ok(faults.includes('five-minutes: mistakes refers to "guess", which is not a step with a check'));
  });
});
