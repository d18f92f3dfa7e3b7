/** The rule that code must inspect a read error before using a default, because unreadable does not mean missing. */
import ts from "typescript";
import type { SourceFile } from "../repository.ts";
import { getLineNumber, type Rule, walk } from "../rule.ts";

const fileSystem = /(^|[.#])fs$|FileSystem$/;
const readingMethods = ["list", "open", "readFile", "realPath", "stat"];
const advice = 'use readTextIfExists, listFolderIfExists or ignoreMissing, or say why after "// Best effort:"';

export const fileErrorRules: readonly Rule[] = [
  {
    name: "takes a default for a file only if it is not found",
    check: (file) => (/^(src|provision|labs)\//.test(file.path) ? findSwallowedErrors(file) : []),
    bad: [
      ["src/a.ts", "await fs.stat(path).catch(() => null);"],
      ["src/a.ts", "await this.#fs.list(path).then(count, () => 0);"],
      ["provision/a.ts", 'await readTextIfExists(runtime.fs, path).catch(() => "");'],
      ["labs/a.ts", "try { parse(await realFileSystem.readFile(path)); } catch {}"],
      ["src/a.ts", "// Best effort: a hint.\nf();\nawait fs.stat(path).catch(() => null);"],
    ],
    good: [
      ["src/a.ts", 'await fs.open(path, "read").catch((error) => ignoreMissing(error, null));'],
      ["src/a.ts", "// Best effort: it is only a hint.\nconst stat = await fs.stat(path).catch(() => null);"],
      ["src/a.ts", "try { await fs.readFile(path); } catch { throw unreadableError(path); }"],
      ["src/a.ts", "await fs.remove(path).catch(() => {});"],
    ],
  },
];

function findSwallowedErrors(file: SourceFile): string[] {
  const found: string[] = [];
  walk(file.tree, (node) => {
    const guarded = findGuardedCode(node);
    if (guarded === undefined || !contains(guarded, isRead)) return;
    const statement = ts.findAncestor(node, ts.isStatement) ?? node;
    if (!/\/\/ Best effort: \S/.test(file.text.slice(statement.pos, statement.getStart())))
      found.push(`line ${getLineNumber(file, node)}: ${advice}`);
  });
  return found;
}

/** Returns the code whose errors this node drops without looking at them. */
function findGuardedCode(node: ts.Node): ts.Node | undefined {
  if (ts.isTryStatement(node) && node.catchClause !== undefined) {
    const { variableDeclaration, block } = node.catchClause;
    return variableDeclaration !== undefined || contains(block, ts.isThrowStatement) ? undefined : node.tryBlock;
  }
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return undefined;
  const { name, expression } = node.expression;
  if (name.text !== "catch" && name.text !== "then") return undefined;
  const handler = node.arguments[name.text === "catch" ? 0 : 1];
  if (handler === undefined || !ts.isArrowFunction(handler)) return undefined;
  return handler.parameters.length > 0 || contains(handler, ts.isThrowStatement) ? undefined : expression;
}

/** A function that is given the file system counts as a read. */
function isRead(node: ts.Node): boolean {
  if (!ts.isCallExpression(node)) return false;
  const callee = node.expression;
  const isMethod = ts.isPropertyAccessExpression(callee) && readingMethods.includes(callee.name.text);
  return [...(isMethod ? [callee.expression] : []), ...node.arguments].some((each) => fileSystem.test(each.getText()));
}

function contains(node: ts.Node, matches: (node: ts.Node) => boolean): boolean {
  return matches(node) || node.forEachChild((child) => contains(child, matches)) === true;
}
