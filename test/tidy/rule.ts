/** Defines the interface of a tidy rule, and helpers for inspecting a syntax tree. */
import { posix } from "node:path";
import ts from "typescript";
import type { SourceFile } from "./repository.ts";

export interface Rule {
  /** A text that completes the sentence "Every file …". */
  readonly name: string;
  /** Returns what is wrong in this file, with the line if there is one. */
  check(file: SourceFile): string[];
  /** Examples that the rule must refuse, since a rule that finds nothing is useless. */
  readonly bad: readonly Example[];
  /** Similar examples that the rule must accept. */
  readonly good: readonly Example[];
}

export type Example = readonly [path: string, text: string];

export interface Import {
  /** The module name in the source. */
  readonly specifier: string;
  /** The root-relative file that a relative specifier resolves to. Undefined for a package. */
  readonly target: string | undefined;
  /** Whether the import disappears when the types are removed. */
  readonly typeOnly: boolean;
  /** Whether the module is loaded only when the statement runs. */
  readonly lazy: boolean;
  /** The imported names, or undefined for the whole module. */
  readonly names: readonly string[] | undefined;
  /** Whether the file only re-exports the names. */
  readonly passedOn?: boolean;
  readonly line: number;
}

const importsOfFiles = new WeakMap<SourceFile, readonly Import[]>();

/** Returns static imports, re-exports, and dynamic imports with a literal name. */
export function listImports(file: SourceFile): readonly Import[] {
  const imports = importsOfFiles.get(file) ?? findImports(file);
  importsOfFiles.set(file, imports);
  return imports;
}

function findImports(file: SourceFile): Import[] {
  const found: Import[] = [];
  walk(file.tree, (node) => {
    if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
      if (node.moduleSpecifier === undefined || !ts.isStringLiteral(node.moduleSpecifier)) return;
      found.push(parseStaticImport(file, node, node.moduleSpecifier.text));
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      const [specifier] = node.arguments;
      if (specifier !== undefined && ts.isStringLiteral(specifier)) {
        found.push(
          createImport(file, node, specifier.text, { typeOnly: false, lazy: true, names: findImportedNames(node) }),
        );
      }
    } else if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) {
      const { literal } = node.argument;
      if (!ts.isStringLiteral(literal)) return;
      const names = node.qualifier === undefined ? undefined : [node.qualifier.getText(file.tree)];
      found.push(createImport(file, node, literal.text, { typeOnly: true, lazy: false, names }));
    }
  });
  return found;
}

export function walk(node: ts.Node, visit: (node: ts.Node) => void): void {
  visit(node);
  node.forEachChild((child) => walk(child, visit));
}

export function getLineNumber(file: SourceFile, node: ts.Node): number {
  return file.tree.getLineAndCharacterOfPosition(node.getStart(file.tree)).line + 1;
}

type Shape = Pick<Import, "typeOnly" | "lazy" | "names" | "passedOn">;

/** Returns `a` for `const { a } = await import(…)` and for `(await import(…)).a`. */
function findImportedNames(call: ts.CallExpression): string[] | undefined {
  if (!ts.isAwaitExpression(call.parent)) return undefined;
  const taker = call.parent.parent;
  if (ts.isVariableDeclaration(taker) && ts.isObjectBindingPattern(taker.name)) {
    return taker.name.elements.map(({ propertyName, name }) => (propertyName ?? name).getText());
  }
  const isAccess = ts.isParenthesizedExpression(taker) && ts.isPropertyAccessExpression(taker.parent);
  return isAccess ? [(taker.parent as ts.PropertyAccessExpression).name.text] : undefined;
}

function parseStaticImport(
  file: SourceFile,
  node: ts.ImportDeclaration | ts.ExportDeclaration,
  specifier: string,
): Import {
  if (ts.isExportDeclaration(node)) {
    const clause = node.exportClause;
    const names =
      clause !== undefined && ts.isNamedExports(clause)
        ? clause.elements.map((element) => (element.propertyName ?? element.name).text)
        : undefined;
    return createImport(file, node, specifier, { typeOnly: node.isTypeOnly, lazy: false, names, passedOn: true });
  }
  const clause = node.importClause;
  const bindings = clause?.namedBindings;
  const names: string[] = clause?.name === undefined ? [] : ["default"];
  if (bindings !== undefined && ts.isNamedImports(bindings)) {
    names.push(...bindings.elements.map((element) => (element.propertyName ?? element.name).text));
  }
  const isNamespace = bindings !== undefined && ts.isNamespaceImport(bindings);
  const typeOnly = clause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
  return createImport(file, node, specifier, { typeOnly, lazy: false, names: isNamespace ? undefined : names });
}

function createImport(file: SourceFile, node: ts.Node, specifier: string, shape: Shape): Import {
  const target = specifier.startsWith(".") ? posix.join(posix.dirname(file.path), specifier) : undefined;
  return { specifier, target, line: getLineNumber(file, node), ...shape };
}
