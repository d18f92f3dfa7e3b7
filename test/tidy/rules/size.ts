/** Rules for the size of files, functions and lines, so that a reader can understand each as a whole. */
import ts from "typescript";
import { displayWidth } from "../../../src/platform/i18n/index.ts";
import type { SourceFile } from "../repository.ts";
import { getLineNumber, type Rule, walk } from "../rule.ts";

const fileLines = 450;
const functionLines = 80;
const columns = 140;
/** This is the formatter's width. It wraps code, but no comments. */
const commentColumns = 120;
/** Directive comments, which tools require to be on one line. */
const directive = /^\/\/ (biome-ignore|oxlint-|@ts-|check: )/;

export const sizeRules: readonly Rule[] = [
  {
    name: `has at most ${fileLines} lines besides doc comments`,
    check: (file) => {
      if (file.text.startsWith("/** Made by `npm run docs`")) return [];
      const lines = file.text.trimEnd().split("\n").length - countDocCommentLines(file);
      return lines <= fileLines ? [] : [`${lines} lines`];
    },
    bad: [
      ["src/platform/base/a.ts", "x;\n".repeat(fileLines + 1)],
      ["src/platform/base/a.ts", "/** Text. */ let x;\n".repeat(fileLines + 1)],
      ["src/platform/base/a.ts", `x = \`\n${"/** Text. */\n".repeat(fileLines)}\`;`],
    ],
    good: [
      ["src/platform/base/a.ts", "x;\n".repeat(fileLines)],
      ["src/platform/base/a.ts", "/**\n * Text.\n */\nlet x;\n".repeat(fileLines)],
    ],
  },
  {
    name: `has lines of at most ${columns} characters`,
    check: ({ text }) =>
      text.split("\n").flatMap((line, index) => {
        const length = [...line].length;
        return length <= columns ? [] : [`line ${index + 1}: ${length} characters`];
      }),
    bad: [["src/platform/base/a.ts", `// ${"x".repeat(columns)}`]],
    good: [["src/platform/base/a.ts", "😀".repeat(columns)]],
  },
  {
    name: `has comments within ${commentColumns} columns`,
    check: findWideComments,
    bad: [
      ["src/a.ts", `/**\n * ${"x".repeat(commentColumns - 2)}\n */\nlet x;`],
      ["src/a.ts", `f(); // ${"x".repeat(commentColumns - 7)}`],
      ["src/a.ts", `{\n// ${"字".repeat(commentColumns / 2)}\n}`],
    ],
    good: [
      ["src/a.ts", `// ${"x".repeat(commentColumns - 3)}`],
      ["src/a.ts", `x = \`\n// ${"x".repeat(commentColumns)}\`;`],
      ["src/a.ts", `// biome-ignore ${"x".repeat(commentColumns)}`],
    ],
  },
  {
    name: `has functions of at most ${functionLines} lines`,
    check: findLongFunctions,
    bad: [
      ["src/platform/base/a.ts", `function f() {\n${"x;\n".repeat(functionLines)}}`],
      ["src/platform/base/a.ts", `class C { m() {\n${"x;\n".repeat(functionLines)}} }`],
      ["test/unit/platform/base/a.test.ts", `it("x", () => {\n${"x;\n".repeat(functionLines)}});`],
    ],
    good: [
      ["src/platform/base/a.ts", `function f() {\n${"x;\n".repeat(functionLines - 2)}}`],
      ["src/platform/base/a.ts", `function f() {\nreturn \`${"x\n".repeat(functionLines)}\`;\n}`],
      ["test/unit/platform/base/a.test.ts", `describe("x", () => {\n${"x;\n".repeat(functionLines)}});`],
      ["test/contract/base/suite.ts", `function suite() {\nit("x", f);\n${"x;\n".repeat(functionLines)}}`],
    ],
  },
];

/** Counts the lines that hold nothing but a doc comment, so that documenting a class never forces it to be split. */
function countDocCommentLines({ text, tree }: SourceFile): number {
  const lines = new Map<number, number>();
  walk(tree, (node) => {
    for (const { pos, end } of ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc)) {
      const before = text.slice(text.lastIndexOf("\n", pos) + 1, pos);
      if (before.trim() === "" && text[end] === "\n") lines.set(pos, text.slice(pos, end).split("\n").length);
    }
  });
  return [...lines.values()].reduce((sum, count) => sum + count, 0);
}

function findWideComments({ text, tree }: SourceFile): string[] {
  return [...text.matchAll(/^.*(?:\/\/|\*).*$/gm)].flatMap(({ 0: line, index }) => {
    const width = displayWidth(line);
    if (width <= commentColumns || directive.test(line.trim()) || isInToken(tree, index + line.length - 1)) return [];
    return [`line ${tree.getLineAndCharacterOfPosition(index).line + 1}: a comment of ${width} columns`];
  });
}

/** A character outside all tokens is a space, or belongs to a comment. */
function isInToken(node: ts.Node, position: number): boolean {
  if (position < node.getStart() || position >= node.end) return false;
  return ts.isToken(node) || node.getChildren().some((child) => isInToken(child, position));
}

function findLongFunctions(file: SourceFile): string[] {
  const found: string[] = [];
  walk(file.tree, (node) => {
    if (!ts.isFunctionLike(node) || (file.path.startsWith("test/") && isTestGroup(node))) return;
    const lines = countLines(file, node) - countTextLines(file, node);
    if (lines > functionLines) found.push(`line ${getLineNumber(file, node)}: a function of ${lines} lines`);
  });
  return found;
}

function countLines(file: SourceFile, node: ts.Node): number {
  return file.tree.getLineAndCharacterOfPosition(node.end).line + 2 - getLineNumber(file, node);
}

/** Counts the lines of template literals, which do not count towards a function's length. */
function countTextLines(file: SourceFile, node: ts.Node): number {
  let lines = 0;
  walk(node, (inner) => {
    if (ts.isTemplateExpression(inner) || ts.isNoSubstitutionTemplateLiteral(inner))
      lines += countLines(file, inner) - 1;
  });
  return lines;
}

/** The body of `describe`, and the functions of a contract suite, only list tests. */
function isTestGroup(node: ts.SignatureDeclaration): boolean {
  const body = "body" in node ? node.body : undefined;
  if (body === undefined || !ts.isBlock(body)) return false;
  const { parent } = node;
  if (ts.isCallExpression(parent) && isTestCall(parent, ["describe"])) return true;
  return body.statements.some(
    (statement) => ts.isExpressionStatement(statement) && isTestCall(statement.expression, ["it", "test", "describe"]),
  );
}

function isTestCall(node: ts.Node, names: readonly string[]): boolean {
  return ts.isCallExpression(node) && ts.isIdentifier(node.expression) && names.includes(node.expression.text);
}
