/**
 * Finds the sources that a program references, so that unrelated files with errors or duplicate class names are not
 * compiled.
 */
import { dirname, join, relative } from "../../platform/base/paths.ts";
import {
  listClassNames,
  listIdentifiers,
  listImportedTypes,
  listQualifiedNames,
  listWildcardImports,
  type SourceFile,
} from "./source-file.ts";
import type { SourceTree } from "./source-tree.ts";

/** Where to search for a package that is not in its expected folder. A null field disables that search. */
export interface SearchScope {
  readonly project: string | null;
  /** A folder that contains other projects. */
  readonly repository: string | null;
}

/** Packages that are never taken from another project, even if the repository contains a copy of their sources. */
const foreignPackage = /^(javax?|backtype\.storm|storm\.trident|org\.apache)(\.|$)/;

/** Detects Spring, which finds beans by annotation, so they are needed although no code references them. */
const springContext = /\b(SpringApplication(Builder)?|\w+(Xml|Config)ApplicationContext)\b/;
const beanAnnotations = [
  ...["Component", "Service", "Repository", "(SpringBoot)?Configuration", "(Rest)?Controller(Advice)?"],
  ...["Mapper", "Entity", "Named", "Web(Listener|Filter|Servlet)"],
];
const springBean = new RegExp(String.raw`@(\w+\.)*(${beanAnnotations.join("|")})\b`);
/** MyBatis loads all classes of the packages that follow these words. */
const scanWords = String.raw`type-?(?:aliases|handlers)-?package|"basePackage"|<package\b|@MapperScan`;
const packageList = String.raw`[\w.*]+(?:"?\s*[,;]\s*"?[\w.*]+)*`;
const scannedPackages = new RegExp(
  String.raw`(?:${scanWords})\W+(?:(?:value|name|basePackages)\W+)?(${packageList})`,
  "gi",
);

/** The inputs from which a framework finds classes that no code references. */
export interface FrameworkInput {
  /** The contents of the program's configuration files. */
  readonly settings: readonly string[];
  /** The folders of the projects on the program's class path. */
  readonly folders: readonly string[];
}

export async function collectNeeded(
  tree: SourceTree,
  first: SourceFile,
  { settings, folders }: FrameworkInput,
  scope: SearchScope,
): Promise<SourceFile[]> {
  const finder = new TypeFinder(tree, scope);
  const needed = new Set([first]);
  const declared = new Set(first.types.map((type) => `${first.packageName}.${type}`));
  const add = async (from: SourceFile, packageName: string, types: ReadonlySet<string>) => {
    for (const [type, source] of await finder.find(from, packageName, types)) {
      if (declared.has(`${packageName}.${type}`)) continue;
      needed.add(source);
      for (const each of source.types) declared.add(`${packageName}.${each}`);
    }
  };
  const addByName = async (from: SourceFile, name: string) => {
    const [, packageName = "", type = ""] = /^(?:(.*)\.)?([^.$]+)/.exec(name) ?? [];
    await add(from, packageName, new Set([type]));
  };
  const addAll = async (isWanted: (source: SourceFile) => boolean) => {
    for (const folder of folders)
      for (const each of (await tree.readBelow(folder)).filter(isWanted))
        await add(each, each.packageName, new Set([each.name]));
  };
  const addScanned = async (text: string) => {
    for (const pattern of listScannedPackages(text)) await addAll(({ packageName }) => pattern.test(packageName));
  };
  for (const name of new Set(settings.flatMap(listClassNames))) await addByName(first, name);
  for (const text of settings) await addScanned(text);
  // The set is a worklist: it grows during iteration.
  for (const source of needed) {
    const identifiers = listIdentifiers(source);
    // An import hides the class of that name in the file's own package.
    const imported = listImportedTypes(source);
    await add(source, source.packageName, new Set([...identifiers].filter((name) => !imported.has(name))));
    for (const packageName of listWildcardImports(source)) await add(source, packageName, identifiers);
    for (const [packageName, types] of listQualifiedNames(source)) await add(source, packageName, types);
    // A simple name in a string is usually a component id, so treat it as a class only if the code loads classes by
    // name.
    if (identifiers.has("forName") || identifiers.has("loadClass"))
      await add(source, source.packageName, new Set(source.literals.map((literal) => literal.slice(1, -1))));
    for (const name of source.literals.flatMap(listClassNames)) await addByName(source, name);
    if (springContext.test(source.code)) await addAll(({ code }) => springBean.test(code));
    await addScanned(source.text);
  }
  return [...needed];
}

/** Returns patterns for the packages that a framework scans, including their subpackages. */
function listScannedPackages(text: string): RegExp[] {
  return [...text.matchAll(scannedPackages)]
    .flatMap(([, names = ""]) => names.match(/[\w.*]+/g) ?? [])
    .map((name) => new RegExp(`^${name.replaceAll(".", "\\.").replaceAll(/(\\\.)?\*+/g, ".*")}(\\.|$)`));
}

class TypeFinder {
  readonly #tree: SourceTree;
  readonly #scope: SearchScope;
  readonly #packagesByRoot = new Map<string, Map<string, SourceFile[]>>();

  constructor(tree: SourceTree, scope: SearchScope) {
    this.#tree = tree;
    this.#scope = scope;
  }

  /** Returns the source of each of these types that the package has. The one that is nearest to `from` wins. */
  async find(from: SourceFile, packageName: string, types: ReadonlySet<string>): Promise<Map<string, SourceFile>> {
    const nearby = await Promise.all(
      [...listPackageFolders(from, packageName)].map((each) => this.#tree.readFolder(each)),
    );
    const groups = [nearby.flat().filter((each) => each.packageName === packageName)];
    const ofProject = await this.#listMembers(this.#scope.project, packageName);
    groups.push(packageName === "" ? excludePrograms(ofProject) : ofProject);
    if (packageName !== "" && !foreignPackage.test(packageName)) {
      const isKnown = groups.flat().length > 0;
      const members = await this.#listMembers(this.#scope.repository, packageName);
      // If the package was already found, take only explicitly named classes from other projects, because unrelated
      // projects (such as a book's chapters) reuse package names.
      groups.push(members.filter((each) => !isKnown || from.code.includes(`${packageName}.${each.name}`)));
    }
    const found = new Map<string, SourceFile>();
    for (const members of groups)
      for (const type of members.flatMap((each) => each.types).filter((each) => types.has(each) && !found.has(each))) {
        const declaring = members.filter((each) => each.types.includes(type));
        found.set(type, declaring.find(({ name }) => name === type) ?? (declaring[0] as SourceFile));
      }
    return found;
  }

  async #listMembers(root: string | null, packageName: string): Promise<SourceFile[]> {
    if (root === null) return [];
    const packages =
      this.#packagesByRoot.get(root) ?? Map.groupBy(await this.#tree.readBelow(root), (source) => source.packageName);
    this.#packagesByRoot.set(root, packages);
    return packages.get(packageName) ?? [];
  }
}

/** Excludes folders whose default-package files contain a `main`, because they are separate programs. */
function excludePrograms(sources: readonly SourceFile[]): SourceFile[] {
  const folders = Map.groupBy(sources, ({ path }) => dirname(path));
  return [...folders.values()].filter((files) => files.every(({ mainClasses }) => mainClasses.length === 0)).flat();
}

/** Returns the candidate folders of a package: the source's own folder, and the folder implied by the package name. */
function listPackageFolders({ path, packageName: own }: SourceFile, packageName: string): Set<string> {
  const toPath = (name: string) => `/${name.replaceAll(".", "/")}`;
  const folder = dirname(path);
  return new Set([folder, join(folder, relative(toPath(own), toPath(packageName))), join(folder, toPath(packageName))]);
}
