/** Checks every rule in every file. It also checks that each rule finds what it forbids. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { codeFiles, parseSourceFile, type SourceFile, textFiles } from "./repository.ts";
import type { Rule } from "./rule.ts";
import { bannedTextRules } from "./rules/banned-text.ts";
import { commandLineRules } from "./rules/command-line.ts";
import { entryPointRules } from "./rules/entry-points.ts";
import { fileErrorRules } from "./rules/file-errors.ts";
import { languageRules } from "./rules/language.ts";
import { nameRules } from "./rules/names.ts";
import { outsideWorldRules } from "./rules/outside-world.ts";
import { siteRules } from "./rules/site.ts";
import { sizeRules } from "./rules/size.ts";
import { systemRules } from "./rules/systems.ts";
import { testRules } from "./rules/tests.ts";

const codeRules = [
  ...entryPointRules,
  ...commandLineRules,
  ...sizeRules,
  ...outsideWorldRules,
  ...fileErrorRules,
  ...languageRules,
  ...nameRules,
  ...testRules,
  ...siteRules,
  ...systemRules,
];

describe("every code file", () => {
  checkRules(codeRules, codeFiles);
});

describe("every text file", () => {
  checkRules(bannedTextRules, textFiles);
});

describe("the rule that every file", () => {
  for (const { name, check, bad, good } of [...codeRules, ...bannedTextRules]) {
    it(`${name}, flags its bad examples and passes its good ones`, () => {
      assert.ok(bad.length > 0 && good.length > 0);
      for (const [path, text] of bad) assert.notDeepEqual(check(parseSourceFile(path, text)), [], `${path}: ${text}`);
      for (const [path, text] of good) assert.deepEqual(check(parseSourceFile(path, text)), [], `${path}: ${text}`);
    });
  }
});

function checkRules(rules: readonly Rule[], files: readonly SourceFile[]): void {
  it("is collected for the checks: more than 20 are found", () =>
    assert.ok(files.length > 20, `${files.length} files`));
  for (const { name, check } of rules) {
    it(name, () => {
      const findings = files.flatMap((file) => check(file).map((finding) => `${file.path}: ${finding}`));
      assert.deepEqual(findings, []);
    });
  }
}
