/** Checks that texts for users begin with their subject and are plain. The number of those that are not may only fall. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import ts from "typescript";
import { codeFiles, parseSourceFile, type SourceFile, textFiles } from "./repository.ts";
import { lateStart, walk } from "./rule.ts";

/** Lower this number when texts were improved. Never raise it. */
const unclearMax = 0;

/** Phrases that readers of Storm's manual did not understand. */
const unclearPhrases =
  /nothing comes of|cannot be had|be called so|lived so long|is acted|word is missing|told nothing|[Ii]n earnest|stands behind|您|为它提交/g;

/** Phrases that were replaced by the terms of docs/glossary.md, or by plain English. */
const replacedPhrases = [
  /join WORD|join word|[Ii]t shows a word|the new word|word on the teacher|word of a class|teacher's word/,
  /no more come|leads no more|has another token|the same of\b|network doors|\ba seat\b|Picture:/,
  /^a text$|\b(is|be|not) a text\b(?! file)|list of texts|(data|JSON): texts,|names (another|no) place/,
  /\b(is|was|clients are) told\b|said nothing|tells what works|is no (key|JSON|number|string|file|answer|request) ?(of|object|$)/,
];
const phrases = new RegExp([unclearPhrases, ...replacedPhrases].map(({ source }) => source).join("|"), "g");

/** The help of an option or argument, such as "of the topology", that needs the word before it. */
const fragment = /^of (?!type)/g;

/** Pages that people write. The others are made from texts in the code, or are printed by commands. */
const pages =
  /^(README.*|labs\/[^/]+\/(java\.)?(en|zh)|docs\/(?!commands|dashboard|engines|errors|soak|storm-yaml)[^/]+|docs\/topologies\/[^/]+)\.md$/;

describe("texts for users", () => {
  it("begin with their subject, not with Of …, By …, As …, Its …, and are plain", () => {
    const files = [...codeFiles, ...textFiles.filter(({ path }) => pages.test(path))];
    const found = files.flatMap((file) => findUnclearTexts(file).map((text) => `${file.path}: ${text}`));
    assert.ok(found.length <= unclearMax, `${found.length} of ${unclearMax}:\n${found.join("\n")}`);
  });

  it("are distinguished from code, comments and headings by the check", () => {
    const countViolations = (path: string, text: string) => findUnclearTexts(parseSourceFile(path, text)).length;
    assert.equal(
      countViolations("src/a.ts", "const a = { en: 'of a jar', b: `It is. Its \\n is acted.` }; // Of b"),
      3,
    );
    assert.equal(countViolations("docs/a.md", "## By hand\n\nAs it was.\n\n```\nOf code\n```\n\n    Of code\n"), 1);
    assert.equal(countViolations("test/a.ts", "const a = 'Of a';"), 0);
  });
});

function findUnclearTexts(file: SourceFile): string[] {
  return listTexts(file).flatMap((text) =>
    [lateStart, phrases, fragment].flatMap((pattern) =>
      [...text.matchAll(pattern)].map(({ index }) => text.slice(index, index + 60).replaceAll(/\s+/g, " ")),
    ),
  );
}

function listTexts(file: SourceFile): string[] {
  if (file.path.endsWith(".md")) return [file.text.replaceAll(/^(#| {4}|!\[).*$|^```[\s\S]*?^```$/gm, "")];
  // Most files have no such word at all, and need not be parsed.
  const isSuspect = file.text.search(phrases) >= 0 || /\b(Of|By|As|Its)\s|["'`]of /.test(file.text);
  if (!isSuspect || !/^(src|provision|labs)\//.test(file.path)) return [];
  const texts: string[] = [];
  walk(file.tree, (node) => {
    if (ts.isStringLiteralLike(node) || ts.isTemplateHead(node) || ts.isTemplateMiddleOrTemplateTail(node))
      texts.push(node.text);
  });
  return texts;
}
