/** Finds the small faults that can be planted in a source file. */
import ts from "typescript";

/** One fault: the characters from `start` up to `end` become `replacement`. */
export interface Mutant {
  readonly start: number;
  readonly end: number;
  readonly replacement: string;
  /** Counts from 1. */
  readonly line: number;
}

const operators: Readonly<Record<string, string>> = {
  ...{ "<": "<=", "<=": "<", ">": ">=", ">=": ">", "===": "!==", "!==": "===" },
  ...{ "&&": "||", "||": "&&", "+": "-", "-": "+", "+=": "-=", "-=": "+=" },
};

/** Returns all mutants: changed operators and booleans, conditions forced to false, and removed calls. */
export function findMutants(source: string): Mutant[] {
  const tree = ts.createSourceFile("source.ts", source, ts.ScriptTarget.Latest, true);
  const mutants: Mutant[] = [];
  const add = (node: ts.Node, replacement: string): void => {
    const start = node.getStart();
    mutants.push({ start, end: node.end, replacement, line: tree.getLineAndCharacterOfPosition(start).line + 1 });
  };
  const visit = (node: ts.Node): void => {
    // Skip types and assertions, because mutating them does not affect a correct run.
    if (ts.isTypeNode(node) || (ts.isExpressionStatement(node) && /^(assert|super)/.test(node.getText()))) return;
    const operator = ts.isBinaryExpression(node) ? operators[node.operatorToken.getText()] : undefined;
    if (ts.isBinaryExpression(node) && operator !== undefined) add(node.operatorToken, operator);
    if (node.kind === ts.SyntaxKind.TrueKeyword) add(node, "false");
    if (node.kind === ts.SyntaxKind.FalseKeyword) add(node, "true");
    if (ts.isIfStatement(node)) add(node.expression, "false");
    if (ts.isExpressionStatement(node) && isCall(node.expression)) add(node, ";");
    node.forEachChild(visit);
  };
  visit(tree);
  return mutants;
}

export function applyMutant(source: string, { start, end, replacement }: Mutant): string {
  return source.slice(0, start) + replacement + source.slice(end);
}

function isCall(node: ts.Expression): boolean {
  return ts.isCallExpression(ts.isAwaitExpression(node) ? node.expression : node);
}
