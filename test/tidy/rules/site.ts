/** The rule that code must not branch on where a cluster runs. It must use `Site` or the target's traits instead. */
import ts from "typescript";
import { getLineNumber, type Rule, walk } from "../rule.ts";

const targets = ["processes", "containers", "ssh"];

/** The files that choose the site, validate cluster.yaml, or prompt for the target. */
const allowed = ["provision/operations/create-site.ts", "provision/cluster/cluster-schema.ts", "src/tui/wizard/"];

export const siteRules: readonly Rule[] = [
  {
    name: "uses the Site or getTraits, and does not compare a cluster's target",
    check: (file) => {
      if (!/^(src|provision|labs)\//.test(file.path) || allowed.some((path) => file.path.startsWith(path))) return [];
      const found: string[] = [];
      walk(file.tree, (node) => {
        if (!ts.isStringLiteralLike(node) || !targets.includes(node.text)) return;
        if (/target/i.test(findComparedValue(node)?.getText(file.tree) ?? ""))
          found.push(`line ${getLineNumber(file, node)}: the target is compared with "${node.text}"`);
      });
      return found;
    },
    bad: [
      ["provision/operations/a.ts", 'if (spec.target === "ssh") f();'],
      ["src/cli/a.ts", 'const x = "processes" !== last?.target;'],
      ["provision/doctor/a.ts", 'switch (target) { case "containers": break; }'],
      ["src/teaching/lab-engine/a.ts", 'const x = ["ssh", "containers"].includes(spec.target);'],
    ],
    good: [
      ["provision/operations/create-site.ts", 'if (spec.target === "processes") f();'],
      ["provision/operations/a.ts", 'const spec = { target: "ssh" }; if (getTraits(spec).isShared) f();'],
      ["src/cli/a.ts", 'if (command === "ssh" || target === null) f();'],
    ],
  },
];

/**
 * Returns what a literal is compared with: by an operator, as a case of a switch, or as a member of a
 * list that is searched.
 */
function findComparedValue(literal: ts.Node): ts.Node | undefined {
  const { parent } = literal;
  if (ts.isCaseClause(parent)) return parent.parent.parent.expression;
  if (ts.isBinaryExpression(parent) && /^[!=]==?$/.test(ts.tokenToString(parent.operatorToken.kind) ?? ""))
    return parent.left === literal ? parent.right : parent.left;
  const isSearched = ts.isArrayLiteralExpression(parent) && ts.isPropertyAccessExpression(parent.parent);
  return isSearched && ts.isCallExpression(parent.parent.parent) ? parent.parent.parent.arguments[0] : undefined;
}
