/** Rules for tests: they take their time limits from one table, and their assertions can fail. */

import ts from "typescript";
import type { SourceFile } from "../repository.ts";
import { getLineNumber, type Rule, walk } from "../rule.ts";

/** The maximum timeout that a test may define itself, usually one that it expects to expire. */
const ownLimitMaxMs = 9999;

/** The index of the limit among the arguments of each function and method that waits in real time. */
const functions: Readonly<Record<string, number>> = { withDeadline: 1, eventually: 1, waitForOutput: 1 };
const methods: Readonly<Record<string, number>> = {
  waitForLine: 1,
  exit: 0,
  assertExit: 1,
  timeout: 0,
  setDefaultTimeout: 0,
};

export const testRules: readonly Rule[] = [
  {
    name: "takes its time limits from test/kit/timeouts.ts, if it is a test",
    check: (file) => (file.path.startsWith("test/") ? findOwnLimits(file) : []),
    bad: [
      ["test/e2e/a.test.ts", 'withDeadline(done, 10_000, "the end");'],
      ["test/e2e/a.test.ts", "const stepMs = 60_000;\nchild.assertExit(0, 2 * stepMs);"],
      ["test/e2e/a.test.ts", 'it("x", { timeout: seconds * 1000 + 300_000 }, f);'],
      ["test/e2e/a.test.ts", "child.exit(2 * timeouts.command);"],
    ],
    good: [
      ["test/e2e/a.test.ts", 'withDeadline(done, timeouts.command, "the end");\nwithDeadline(never, 50, "nothing");'],
      ["test/e2e/a.test.ts", 'it("x", { timeout: seconds * 1000 + timeouts.job }, f);'],
      ["test/sim/storm/nimbus/a.test.ts", 'stage.eventually(isGone, 10_000, "virtual time");'],
    ],
  },
  {
    name: "has no assertion that holds for every empty list, or compares a thing with itself",
    check: findEmptyAssertions,
    bad: [
      ["test/unit/a.test.ts", "assert.ok(rows.every(isRight), text);"],
      ["test/unit/a.test.ts", "assert.deepEqual(rows.first, rows.first);"],
    ],
    good: [["test/unit/a.test.ts", "assertEvery(rows, isRight);\nassert.equal(draw(7), draw(7));"]],
  },
];

function findEmptyAssertions(file: SourceFile): string[] {
  const found: string[] = [];
  walk(file.tree, (node) => {
    if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return;
    if (!ts.isIdentifier(node.expression.expression) || node.expression.expression.text !== "assert") return;
    const [actual, expected] = node.arguments;
    const isEvery =
      actual !== undefined && ts.isCallExpression(actual) && actual.expression.getText(file.tree).endsWith(".every");
    if (isEvery && node.expression.name.text === "ok")
      found.push(`line ${getLineNumber(file, node)}: use assertEvery of test/kit`);
    const text = actual?.getText(file.tree) ?? "(";
    if (!text.includes("(") && text === expected?.getText(file.tree))
      found.push(`line ${getLineNumber(file, node)}: both sides are ${text}`);
  });
  return found;
}

function findOwnLimits(file: SourceFile): string[] {
  const constants = new Set<string>();
  const limits: ts.Node[] = [];
  walk(file.tree, (node) => {
    if (ts.isVariableDeclaration(node) && node.initializer !== undefined && isLong(node.initializer))
      constants.add(node.name.getText(file.tree));
    const limit = findLimit(node);
    if (limit !== undefined) limits.push(limit);
  });
  return limits.flatMap((limit) => {
    let isOwn = /\* timeouts\.|timeouts\.\w+ \*/.test(limit.getText(file.tree));
    walk(limit, (part) => {
      isOwn ||= isLong(part) || (ts.isIdentifier(part) && constants.has(part.text));
    });
    return isOwn
      ? [`line ${getLineNumber(file, limit)}: take a row of \`timeouts\` instead of ${limit.getText(file.tree)}`]
      : [];
  });
}

function findLimit(node: ts.Node): ts.Node | undefined {
  if (ts.isPropertyAssignment(node) && ts.isIdentifier(node.name) && node.name.text === "timeout")
    return node.initializer;
  if (!ts.isCallExpression(node)) return undefined;
  const callee = node.expression;
  if (ts.isIdentifier(callee)) return node.arguments[functions[callee.text] ?? -1];
  return ts.isPropertyAccessExpression(callee) ? node.arguments[methods[callee.name.text] ?? -1] : undefined;
}

function isLong(node: ts.Node): boolean {
  return ts.isNumericLiteral(node) && Number(node.text) > ownLimitMaxMs;
}
