/**
 * Checks that each page for students, teachers and installers has a Chinese translation, and that none is
 * older than its original.
 */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findTranslationProblems, recordDigest, renderGeneratedPart } from "../../scripts/docs/translations.ts";
import { textFiles } from "./repository.ts";

describe("the Chinese pages", () => {
  it("all exist, and are up to date with their originals", () => {
    assert.deepEqual(findTranslationProblems(new Map(textFiles.map(({ path, text }) => [path, text]))), []);
  });
});

describe("the check of translations", () => {
  const renderPage = (prose: string, table = "old") => `# A\n\n${prose}\n\n${renderGeneratedPart("keys", table)}\n`;
  const translation = recordDigest("# 甲\n", renderPage("One two."));
  const check = (pages: Readonly<Record<string, string>>) =>
    findTranslationProblems(new Map(Object.entries(pages))).join("\n");
  const checkOriginal = (original: string) => check({ "docs/b/a.md": original, "docs/b/a.zh.md": translation });

  it("names a translation whose original has changed, and the command to run", () => {
    assert.match(
      checkOriginal(renderPage("One three.")),
      /^docs\/b\/a\.zh\.md is older .* npm run translated -- docs\/b\/a\.zh\.md$/,
    );
    assert.match(checkOriginal(`${renderPage("One two.")}More.`), /is older/);
  });

  it("ignores line breaks and generated parts", () => {
    assert.equal(checkOriginal(renderPage("One\ntwo.", "new").replaceAll("\n", "\r\n")), "");
  });

  it("accepts a translation again when its digest is recorded, in one line", () => {
    const recorded = recordDigest(translation, "New.");
    assert.match(recorded, /^<!--.*-->\n# 甲\n$/);
    assert.equal(check({ "README.md": "New.", "README.zh.md": recorded }), "");
  });

  it("names a missing translation, a missing digest and a missing original", () => {
    assert.match(check({ "docs/b/a.md": "" }), /has no translation/);
    assert.match(check({ "README.md": "", "README.zh.md": "" }), /is older/);
    assert.match(check({ "docs/a.zh.md": translation }), /has no original/);
  });

  it("does not require a translation of a maintainers' page", () => {
    assert.equal(check({ "docs/hacking.md": "", "docs/design/a.md": "", "docs/api/a/b.md": "" }), "");
  });
});
