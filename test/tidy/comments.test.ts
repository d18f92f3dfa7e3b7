/** Checks that comments begin with their subject. The number of sentences that do not may only fall. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import ts from "typescript";
import { codeFiles, parseSourceFile, type SourceFile } from "./repository.ts";
import { lateStart, walk } from "./rule.ts";

/** Lower this number when comments were improved. Never raise it. */
const lateSentencesMax = 0;

describe("comments", () => {
  it("begin with their subject: say who does what, not Of …, By …, As …, Its …", () => {
    const found = codeFiles.flatMap((file) => findLateSentences(file).map((sentence) => `${file.path}: ${sentence}`));
    assert.ok(found.length <= lateSentencesMax, `${found.length} of ${lateSentencesMax}:\n${found.join("\n")}`);
  });

  it("are distinguished from strings by the check, which reads each of their sentences", () => {
    const countViolations = (text: string) => findLateSentences(parseSourceFile("src/platform/base/a.ts", text)).length;
    assert.equal(countViolations("/**\n * Of a file. It\n * is there. As it was.\n */\nconst a = 1; // Its size"), 3);
    assert.equal(countViolations("const a = '/* Of a */ As b'; const c = `// By c`; // It is of use as it is."), 0);
  });
});

function findLateSentences(file: SourceFile): string[] {
  // Most files have no such word at all, and need not be parsed.
  if (file.text.search(lateStart) < 0) return [];
  return listComments(file).flatMap((comment) =>
    [...comment.matchAll(lateStart)].map(({ index }) => comment.slice(index, index + 60).replaceAll(/\s+/g, " ")),
  );
}

/** Returns the comments. Strings are removed first, since they may contain text that looks like a comment. */
function listComments({ text, tree }: SourceFile): string[] {
  let code = "";
  let from = 0;
  walk(tree, (node) => {
    if (node.kind < ts.SyntaxKind.FirstLiteralToken || node.kind > ts.SyntaxKind.LastTemplateToken) return;
    code += `${text.slice(from, node.getStart(tree))}""`;
    from = node.end;
  });
  return (code + text.slice(from)).match(/\/\*[\s\S]*?\*\/|\/\/.*/g) ?? [];
}
