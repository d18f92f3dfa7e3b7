/**
 * Finds the sources that a program needs, by the names in its code.
 * So a neighbour may be broken, or have a class of the same name.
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

/** Where a package is searched if it is not where its name leads. Null means nowhere. */
export interface SearchScope {
  readonly project: string | null;
  /** A folder with further projects. */
  readonly repository: string | null;
}

/** A repository may hold a copy of these, which the program of another project does not mean. */
const foreignPackage = /^(javax?|backtype\.storm|storm\.trident|org\.apache)(\.|$)/;

/** Spring finds its beans by their annotations, so no code names them. */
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

/** What leads a framework to classes that no code names. */
export interface FrameworkInput {
  /** The texts of the program's settings. */
  readonly settings: readonly string[];
  /** The folders of the projects on its class path. */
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
  // The set grows while it is read.
  for (const source of needed) {
    const identifiers = listIdentifiers(source);
    // An import hides the class of that name in the file's own package.
    const imported = listImportedTypes(source);
    await add(source, source.packageName, new Set([...identifiers].filter((name) => !imported.has(name))));
    for (const packageName of listWildcardImports(source)) await add(source, packageName, identifiers);
    for (const [packageName, types] of listQualifiedNames(source)) await add(source, packageName, types);
    // A simple name in a string is more often that of a component, unless the code loads classes.
    if (identifiers.has("forName") || identifiers.has("loadClass"))
      await add(source, source.packageName, new Set(source.literals.map((literal) => literal.slice(1, -1))));
    for (const name of source.literals.flatMap(listClassNames)) await addByName(source, name);
    if (springContext.test(source.code)) await addAll(({ code }) => springBean.test(code));
    await addScanned(source.text);
  }
  return [...needed];
}

/** Each pattern matches the name of a package, and those below it. */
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
      // Chapters repeat their packages, so another project only adds to one whose class is imported by name.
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

/** A folder with a `main` among its files without a package line is a separate program. */
function excludePrograms(sources: readonly SourceFile[]): SourceFile[] {
  const folders = Map.groupBy(sources, ({ path }) => dirname(path));
  return [...folders.values()].filter((files) => files.every(({ mainClasses }) => mainClasses.length === 0)).flat();
}

/** A package is in the source's own folder, or where its name leads from there. */
function listPackageFolders({ path, packageName: own }: SourceFile, packageName: string): Set<string> {
  const toPath = (name: string) => `/${name.replaceAll(".", "/")}`;
  const folder = dirname(path);
  return new Set([folder, join(folder, relative(toPath(own), toPath(packageName))), join(folder, toPath(packageName))]);
}
