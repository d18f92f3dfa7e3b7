/**
 * Extracts the explanation of each error code from the calls of `defineError`, so that `explain` loads none of
 * the modules that throw.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { compareText, suggest, suggestCommand } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { problemTexts } from "../../src/storm/health/index.ts";
import { externalErrors } from "./external-errors.ts";

export interface Explanation {
  readonly code: string;
  readonly meaning: Text;
  readonly hint: Text;
}

/** Returns the explanations of all errors and of the doctor's findings, sorted by code. */
export function readExplanations(root: string): Explanation[] {
  const defined = globSync("{src,provision}/**/*.ts", { cwd: root }).flatMap((path) =>
    extractExplanations(path, readFileSync(join(root, path), "utf8")),
  );
  const findings = Object.entries(problemTexts).map(([code, { what, why, hint }]) => ({
    code,
    meaning: explainFinding(what, why),
    hint: toSentence(hint.en === hint.zh ? { en: `run \`${hint.en}\``, zh: `运行 \`${hint.zh}\`` } : hint),
  }));
  return [...defined, ...findings, ...externalErrors].sort((a, b) => compareText(a.code, b.code));
}

/** Joins a finding's message and its cause. A message that is only a placeholder adds nothing, so it is omitted. */
function explainFinding(what: Text, why: Text): Text {
  const cause = toSentence(why);
  if (/^\{\w+\}$/.test(what.en)) return cause;
  const message = toSentence({ en: showPlaceholders(what.en), zh: showPlaceholders(what.zh) });
  return { en: `${message.en} ${cause.en}`, zh: `${message.zh}${cause.zh}` };
}

/** Replaces `{host}` with "HOST", and `{count|time}` with "N times". A leading `{place}` is an optional prefix. */
function showPlaceholders(template: string): string {
  return template
    .replace(/^\{place\}(?![ 的])/, "")
    .replaceAll(/\{(\w+)(?:\|([^|}]+)(?:\|([^}]+))?)?\}/g, (_, name: string, one?: string, many?: string) =>
      one === undefined ? name.replaceAll(/(?=[A-Z])/g, "_").toUpperCase() : `N ${many ?? `${one}s`}`,
    );
}

/** Returns the explanations of the errors that one source file defines. */
export function extractExplanations(path: string, source: string): Explanation[] {
  if (!source.includes("defineError")) return [];
  const explanations: Explanation[] = [];
  const visit = (node: ts.Node): void => {
    if (isCallOf(node, "defineError")) {
      const [definition = node] = node.arguments;
      explanations.push({
        code: readString(getProperty(definition, "code")),
        meaning: readText(getProperty(definition, "meaning")),
        hint: toSentence(readHint(getProperty(definition, "hint"))),
      });
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, source, ts.ScriptTarget.Latest, true));
  return explanations;
}

/** Reads a hint, and puts backticks around commands, which terminal output sets off with three spaces. */
function readHint(node: ts.Node): Text {
  const quote = (command: ts.Node) => `\`${readString(command)}\``;
  if (isCallOf(node, "suggestCommand")) return suggestCommand(quote(node.arguments[0] ?? node));
  if (!isCallOf(node, "suggest")) return readText(node);
  const [text = node, ...commands] = node.arguments;
  const { en, zh } = readText(text);
  const toRunningText = (template: string) => template.replaceAll("   ", " ").replaceAll(/`(\{\d\})`/g, "$1");
  return suggest({ en: toRunningText(en), zh: toRunningText(zh) }, ...commands.map(quote));
}

/** Most hints follow the label "fix", and have no capital and no full stop. */
function toSentence({ en, zh }: Text): Text {
  return {
    en: en.endsWith(".")
      ? en
      : `${en.replace(/^(?!myid|firewalld)[a-z](?=[a-z]*[ ,;])/, (letter) => letter.toUpperCase())}.`,
    zh: zh.endsWith("。") ? zh : `${zh}。`,
  };
}

function readText(node: ts.Node): Text {
  return { en: readString(getProperty(node, "en")), zh: readString(getProperty(node, "zh")) };
}

function readString(node: ts.Node): string {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken)
    return readString(node.left) + readString(node.right);
  throw notLiteralError(node);
}

function getProperty(node: ts.Node, name: string): ts.Node {
  const properties = ts.isObjectLiteralExpression(node) ? node.properties.filter(ts.isPropertyAssignment) : [];
  const property = properties.find((candidate) => candidate.name.getText() === name);
  if (property === undefined) throw notLiteralError(node);
  return property.initializer;
}

function isCallOf(node: ts.Node, name: string): node is ts.CallExpression {
  return ts.isCallExpression(node) && ts.isIdentifier(node.expression) && node.expression.text === name;
}

function notLiteralError(node: ts.Node): Error {
  const file = node.getSourceFile();
  const line = file.getLineAndCharacterOfPosition(node.getStart()).line + 1;
  return new Error(
    `${file.fileName}:${line}: code, meaning and hint must be literals; return a hint with values from describe`,
  );
}
