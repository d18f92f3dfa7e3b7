/** Lists the declarations that the package publishes, as the compiler sees them. */

import ts from "typescript";
import { join, relative } from "../../src/platform/base/paths.ts";

export interface PublishedDeclaration {
  /** For example `TopologyBuilder.setBolt`. */
  readonly name: string;
  readonly entryPoint: string;
  /** Relative to the repository. */
  readonly path: string;
  readonly line: number;
  /** The text that an editor shows. It may be inherited. */
  readonly documentation: string;
  /** The code of each `@example`. */
  readonly examples: readonly string[];
}

const root = join(import.meta.dirname, "..", "..");

/** Every export of the entry points, with its public members and the options that its signatures spell out. */
export function listPublished(program: ts.Program, entryPoints: readonly string[]): PublishedDeclaration[] {
  const checker = program.getTypeChecker();
  const found = new Map<ts.Declaration, PublishedDeclaration>();
  const visit = (symbol: ts.Symbol, name: string, entryPoint: string): void => {
    const declaration = symbol.declarations?.[0];
    if (declaration === undefined || found.has(declaration) || !isPublic(declaration)) return;
    const file = declaration.getSourceFile();
    found.set(declaration, {
      name,
      entryPoint,
      path: relative(root, file.fileName),
      line: file.getLineAndCharacterOfPosition(declaration.getStart()).line + 1,
      documentation: ts.displayPartsToString(symbol.getDocumentationComment(checker)),
      examples: (symbol.declarations ?? [])
        .flatMap((overload) => ts.getJSDocTags(overload))
        .filter((tag) => tag.tagName.text === "example")
        .map((tag) => ts.getTextOfJSDocComment(tag.comment) ?? ""),
    });
    const constructorSymbol = symbol.members?.get(ts.InternalSymbolName.Constructor);
    if (constructorSymbol !== undefined) visit(constructorSymbol, `${name}.constructor`, entryPoint);
    for (const member of listMembers(checker, symbol, declaration)) visit(member, `${name}.${member.name}`, entryPoint);
  };
  for (const path of entryPoints) {
    const file = program.getSourceFile(path);
    const module = file && checker.getSymbolAtLocation(file);
    if (module === undefined) throw new Error(`${path} is not a module`);
    for (const exported of checker.getExportsOfModule(module)) {
      visit(exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported, exported.name, path);
    }
  }
  return [...found.values()];
}

function isPublic(declaration: ts.Declaration): boolean {
  const name = ts.getNameOfDeclaration(declaration);
  if (name !== undefined && ts.isPrivateIdentifier(name)) return false;
  if (relative(root, declaration.getSourceFile().fileName).includes("node_modules")) return false;
  if (ts.getJSDocTags(declaration).some((tag) => tag.tagName.text === "internal")) return false;
  return (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private) === 0;
}

function listMembers(checker: ts.TypeChecker, symbol: ts.Symbol, declaration: ts.Declaration): ts.Symbol[] {
  const types: ts.Type[] = [];
  if (symbol.flags & ts.SymbolFlags.Type) types.push(checker.getDeclaredTypeOfSymbol(symbol));
  if (symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Variable)) types.push(checker.getTypeOfSymbol(symbol));
  const signatures = ts.isClassDeclaration(declaration)
    ? declaration.members.filter(ts.isConstructorDeclaration)
    : [declaration];
  for (const { type } of signatures.filter(ts.isFunctionLike).flatMap((signature) => [...signature.parameters])) {
    if (type !== undefined && ts.isTypeLiteralNode(type)) types.push(checker.getTypeFromTypeNode(type));
  }
  return types.flatMap((type) => (type.isUnion() ? type.types : [type])).flatMap((type) => type.getProperties());
}
