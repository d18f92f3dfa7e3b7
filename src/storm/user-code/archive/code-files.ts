/**
 * Collects every file that a user's module needs on a worker: its imports, the files that they load lazily, the
 * package.json files that Node reads, and the npm packages that it uses.
 */

import { fileURLToPath, pathToFileURL } from "node:url";
import { decodeDamagedText, pushAll } from "../../../platform/base/index.ts";
import { basename, dirname, join, relative, toSlashes } from "../../../platform/base/paths.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { codeTooLargeError } from "../errors/code-errors.ts";
import { codeBytesMax, codeFilesMax } from "./code-limits.ts";
import { type ImportRecord, mapImportPaths, type RecordedImport } from "./import-record.ts";
import { listNativeAddons } from "./native-addons.ts";
import { findPackages, type NpmPackage } from "./npm-packages.ts";
import { findReferences } from "./source-scan.ts";

/**
 * Collects the code files. `others` are the archive's other files, which count toward its size limit. Throws
 * SL-CODE-TOO-LARGE.
 */
export async function collectCode(runtime: Runtime, imports: ImportRecord, others: ReadonlyMap<string, Uint8Array>) {
  const collected = new FileCollector(runtime, imports);
  await collected.addAll();
  const packages = await findPackages(runtime.fs, imports.entry, [...collected.files.keys()]);
  const incomplete = await collected.addPackages(packages, others);
  const executables = packages
    .flatMap(({ files }) => files)
    .filter(({ path, isExecutable }) => isExecutable && collected.files.has(path));
  const root = findCommonFolder([...collected.files.keys()]);
  const toRelative = (path: string): string => relative(root, path);
  const files = [...collected.files].map(([path, bytes]) => [toRelative(path), bytes] as const);
  // Add an empty package.json, so that Node does not use an unrelated one above the folder where the code is unpacked.
  if (collected.lacksPackageFile) files.push([packageFile, new TextEncoder().encode("{}\n")]);
  return {
    /** The common ancestor folder of all collected files. */
    root,
    /** The path of the module from the root, with `/`. */
    entry: toRelative(imports.entry),
    files: new Map(files.sort(([a], [b]) => (a < b ? -1 : 1))),
    /** The executable files of packages, relative to the root. */
    executables: executables.map(({ path }) => toRelative(path)).sort(),
    /** The names of the packages that were too large to include completely. */
    incomplete,
    addons: listNativeAddons(packages, collected.files),
    /**
     * Imports that Node would not find among these files by itself, such as linked packages. Paths are relative to the
     * root.
     */
    imports: [...imports.imports]
      .filter(({ from }) => collected.files.has(from))
      .filter((each) => each.isOwn === true || (collected.files.has(each.to) && !isFoundByNode(each)))
      .map((each) => mapImportPaths(each, toRelative))
      .sort((a, b) => (toSortKey(a) < toSortKey(b) ? -1 : 1)),
  };
}

const packageFile = "package.json";
export const sourceName = /\.[cm]?[jt]s$/;

class FileCollector {
  readonly files = new Map<string, Uint8Array>();
  lacksPackageFile = false;
  readonly #runtime: Runtime;
  readonly #imports: ImportRecord;
  readonly #packageFiles = new Map<string, Promise<boolean>>();
  #bytes = 0;

  constructor(runtime: Runtime, imports: ImportRecord) {
    this.#runtime = runtime;
    this.#imports = imports;
  }

  async addAll(): Promise<void> {
    const waiting = [...this.#imports.files];
    for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
      if (this.files.has(path) || !(await this.#isFile(path))) continue;
      const bytes = await this.#add(path);
      if (sourceName.test(path)) pushAll(waiting, this.#findReferencedFiles(path, decodeDamagedText(bytes)));
      if (!(await this.#hasPackageFile(dirname(path)))) this.lacksPackageFile = true;
    }
  }

  /** Adds each package whole if it fits into the limits, the smallest first. Returns the names of the others. */
  async addPackages(packages: readonly NpmPackage[], others: ReadonlyMap<string, Uint8Array>): Promise<string[]> {
    const otherBytes = [...others.values()].reduce((sum, { length }) => sum + length, 0);
    const missing = packages.map(({ name, files }) => {
      const rest = files.filter(({ path }) => !this.files.has(path));
      return { name, rest, bytes: rest.reduce((sum, { size }) => sum + size, 0) };
    });
    const incomplete: string[] = [];
    for (const { name, rest, bytes } of missing.sort((a, b) => a.bytes - b.bytes)) {
      const fits =
        this.#bytes + otherBytes + bytes <= codeBytesMax && this.files.size + others.size + rest.length < codeFilesMax;
      if (fits) for (const { path } of rest) await this.#add(path);
      else if (rest.length > 0) incomplete.push(name);
    }
    return incomplete;
  }

  #findReferencedFiles(path: string, source: string): string[] {
    return findReferences(source).flatMap(({ kind, specifier }) => {
      if (kind === "data") return findDataFile(path, specifier);
      if (kind === "path") return specifier.startsWith("/") ? [] : [join(dirname(path), specifier)];
      const found = this.#imports.resolve(specifier, path, kind === "require");
      return found === undefined ? [] : [found];
    });
  }

  /** Collects the package.json files that Node needs for module types and exports. Returns false if there is none. */
  #hasPackageFile(folder: string): Promise<boolean> {
    const known = this.#packageFiles.get(folder);
    if (known !== undefined) return known;
    const lookup = this.#findPackageFile(folder);
    this.#packageFiles.set(folder, lookup);
    return lookup;
  }

  async #findPackageFile(folder: string): Promise<boolean> {
    // Node does not search above this folder.
    if (basename(folder) === "node_modules") return true;
    const file = join(folder, packageFile);
    const found = await this.#isFile(file);
    if (found && !this.files.has(file)) await this.#add(file);
    if (found && !folder.includes("/node_modules/")) return true;
    const above = dirname(folder);
    return above === folder ? found : (await this.#hasPackageFile(above)) || found;
  }

  async #isFile(path: string): Promise<boolean> {
    return (await this.#runtime.fs.stat(path))?.kind === "file";
  }

  async #add(path: string): Promise<Uint8Array> {
    const bytes = this.#imports.contents.get(path) ?? (await this.#runtime.fs.readFile(path));
    this.files.set(path, bytes);
    this.#bytes += bytes.length;
    if (this.#bytes > codeBytesMax || this.files.size > codeFilesMax)
      throw codeTooLargeError(this.#imports.entry, this.files);
    return bytes;
  }
}

/** Resolves a relative reference to a data file. URLs and absolute paths are ignored. */
function findDataFile(from: string, specifier: string): string[] {
  if (specifier.startsWith("/") || specifier.includes(":")) return [];
  return [toSlashes(fileURLToPath(new URL(specifier, pathToFileURL(from))))];
}

function isFoundByNode({ from, to, specifier }: RecordedImport): boolean {
  if (/^(#|\.{1,2}(\/|$))/.test(specifier)) return true;
  const [scope = "", rest] = specifier.split("/");
  const name = scope.startsWith("@") ? `${scope}/${rest}` : scope;
  for (let folder = dirname(from); ; folder = dirname(folder)) {
    if (to.startsWith(`${join(folder, "node_modules", name)}/`)) return true;
    if (folder === dirname(folder)) return false;
  }
}

function findCommonFolder(paths: readonly string[]): string {
  const [first = "/", ...others] = paths.map(dirname);
  return others.reduce((common, folder) => {
    let above = common;
    // Files on two drives of Windows have no common folder.
    while (above !== dirname(above) && !`${folder}/`.startsWith(`${above}/`)) above = dirname(above);
    return above;
  }, first);
}

function toSortKey({ from, specifier, require }: RecordedImport): string {
  return JSON.stringify([from, specifier, require]);
}
