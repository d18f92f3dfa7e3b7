/** Finds import cycles, exports that nobody uses, and packages that several files import. */
import ts from "typescript";
import { canImportInternals, findModule, isEntryPoint } from "./module-lookup.ts";
import type { SourceFile } from "./repository.ts";
import { type Import, listImports, walk } from "./rule.ts";

/** Returns the import cycles between files, each as the list of its files. Type-only and lazy imports count too. */
export function findImportCycles(files: readonly SourceFile[]): string[][] {
  const listTargets = (file: SourceFile) => listImports(file).flatMap(({ target }) => target ?? []);
  return findCycles(new Map(files.map((file) => [file.path, listTargets(file)])));
}

/** Returns the import cycles between a module's folders. Type-only imports count too. */
export function findFolderCycles(files: readonly SourceFile[], modulePath: string): string[][] {
  const findFolder = (path: string) => new RegExp(`^${modulePath}/[^/]+(?=/)`).exec(path)?.[0];
  const edges = new Map<string, string[]>();
  for (const file of files) {
    const from = findFolder(file.path);
    if (from === undefined) continue;
    const to = listImports(file).flatMap(({ target = "" }) => findFolder(target) ?? []);
    edges.set(from, [...(edges.get(from) ?? []), ...to.filter((folder) => folder !== from)]);
  }
  return findCycles(edges);
}

function findCycles(edges: ReadonlyMap<string, readonly string[]>): string[][] {
  const circles: string[][] = [];
  const done = new Set<string>();
  const visit = (path: string, trail: readonly string[]): void => {
    const start = trail.indexOf(path);
    if (start >= 0) {
      circles.push([...trail.slice(start), path]);
      return;
    }
    if (done.has(path)) return;
    for (const next of edges.get(path) ?? []) visit(next, [...trail, path]);
    done.add(path);
  };
  for (const path of edges.keys()) visit(path, []);
  return circles;
}

/**
 * Returns every file that is loaded with this one, and the file itself. Lazy imports and imports of types do not count.
 */
export function listLoadedFiles(files: readonly SourceFile[], path: string): string[] {
  const edges = new Map(files.map((file) => [file.path, listEagerImports(file)]));
  const found = new Set([path]);
  for (const each of found) for (const next of edges.get(each) ?? []) found.add(next);
  return [...found];
}

/**
 * Returns unused exports as `path: name`, and files that nothing imports or starts. A test's import counts as a use
 * only if it goes through another module's entry point, or targets a test folder. Files in `free` are exempt, because
 * they are public or started by path.
 */
export function findUnusedExports(files: readonly SourceFile[], free: readonly string[]): string[] {
  const edges = new Map(files.map((file) => [file.path, listImports(file)]));
  const exported = new Map(files.map((file) => [file.path, listExportedNames(file)]));
  const listAllExports = (path: string): string[] => [
    ...(exported.get(path) ?? []),
    ...(edges.get(path) ?? []).flatMap(({ passedOn, names, target }) =>
      passedOn === true && names === undefined && target !== undefined ? listAllExports(target) : [],
    ),
  ];
  const used = new Map<string, Set<string>>();
  const use = (path: string, name: string): void => {
    const names = used.get(path) ?? new Set();
    used.set(path, names);
    if (names.has(name)) return;
    names.add(name);
    for (const edge of edges.get(path) ?? []) {
      const isSource = edge.passedOn === true && (edge.names === undefined || edge.names.includes(name));
      if (isSource && edge.target !== undefined) use(edge.target, name);
    }
  };
  for (const [path, imports] of edges) {
    if (isFree(path, free)) for (const name of listAllExports(path)) use(path, name);
    for (const { target, names, passedOn } of imports) {
      if (target === undefined || passedOn === true || isOnlyTested(path, target)) continue;
      for (const name of ["", ...(names ?? listAllExports(target))]) use(target, name);
    }
  }
  return files.flatMap((file) => {
    const uses = used.get(file.path);
    if (isFree(file.path, free)) return [];
    if (uses === undefined) return [`${file.path}: nothing imports it`];
    return (exported.get(file.path) ?? [])
      .filter((name) => !uses.has(name) && !isPartOfSignature(file, name))
      .map((name) => `${file.path}: ${name}`);
  });
}

/** Returns the files that import each package. */
export function mapPackageUsers(files: readonly SourceFile[]): Map<string, string[]> {
  const importers = new Map<string, string[]>();
  for (const file of files) {
    for (const name of new Set(listImports(file).flatMap(getPackageName))) {
      importers.set(name, [...(importers.get(name) ?? []), file.path]);
    }
  }
  return importers;
}

function listEagerImports(file: SourceFile): string[] {
  return listImports(file).flatMap(({ target, typeOnly, lazy }) =>
    target === undefined || typeOnly || lazy ? [] : [target],
  );
}

function isFree(path: string, free: readonly string[]): boolean {
  return free.some((pattern) => (pattern.endsWith("/") ? path.startsWith(pattern) : path.endsWith(pattern)));
}

function isOnlyTested(user: string, target: string): boolean {
  const module = findModule(target);
  return (
    module !== undefined &&
    user.startsWith("test/") &&
    (!isEntryPoint(module, target) || canImportInternals(user, module))
  );
}

function listExportedNames(file: SourceFile): string[] {
  return file.tree.statements.flatMap((statement) => {
    if (ts.isExportDeclaration(statement)) {
      const clause = statement.exportClause;
      return clause !== undefined && ts.isNamedExports(clause) ? clause.elements.map(({ name }) => name.text) : [];
    }
    const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined;
    if (modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword) !== true) return [];
    if (ts.isVariableStatement(statement)) {
      return statement.declarationList.declarations.flatMap(({ name }) => (ts.isIdentifier(name) ? [name.text] : []));
    }
    return "name" in statement && ts.isIdentifier(statement.name as ts.Node)
      ? [(statement.name as ts.Identifier).text]
      : [];
  });
}

/** Returns whether `name` is a type that its own file uses. Such a type may be exported without being imported. */
function isPartOfSignature(file: SourceFile, name: string): boolean {
  const declaration = file.tree.statements.find(
    (statement) =>
      (ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement)) && statement.name.text === name,
  );
  if (declaration === undefined) return false;
  let uses = 0;
  walk(file.tree, (node) => {
    if (ts.isIdentifier(node) && node.text === name) uses += 1;
  });
  return uses > 1;
}

function getPackageName({ specifier }: Import): string[] {
  if (specifier.startsWith(".") || specifier.startsWith("node:")) return [];
  const parts = specifier.split("/");
  return [specifier.startsWith("@") ? parts.slice(0, 2).join("/") : (parts[0] ?? specifier)];
}
