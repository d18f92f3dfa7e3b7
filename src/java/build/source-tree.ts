/** Finds and reads the Java sources in folders. Each folder and file is read only once. */
import { isBackupFolder, pushAll } from "../../platform/base/index.ts";
import { join, relative } from "../../platform/base/paths.ts";
import { type FileSystem, ignoreDenied, listFolderIfExists } from "../../runtime/index.ts";
import { parseSourceFile, type SourceFile } from "./source-file.ts";

interface Entries {
  readonly files: readonly string[];
  readonly folders: readonly string[];
}

/** Folders of build output and tests, relative to the folder being searched. */
const skipped = /(^|\/)(node_modules|src\/test|target)$|^(build|out)$/;
/** Recognizes the solution and backup folders that a lab creates next to the project's `src`. */
const isLabCopy = (name: string) => name === "solution" || isBackupFolder(name);
/** Matches paths in `src/main/java`. No folder is skipped there, because a package may be named `target`. */
const inStandardFolder = /\/src\/main\/java(\/|$)/;
/** The maximum number of folders to search, so that searching a home folder stays fast. */
const foldersMax = 5000;
const noEntries: Entries = { files: [], folders: [] };

/** A cache of folder listings and parsed sources. All paths are absolute. */
export class SourceTree {
  readonly fs: FileSystem;
  readonly #entries = new Map<string, Promise<Entries>>();
  readonly #sources = new Map<string, Promise<SourceFile>>();

  constructor(fs: FileSystem) {
    this.fs = fs;
  }

  /** Lists a folder without dotfiles, such as editors' lock and backup files. A missing folder is treated as empty. */
  list(folder: string): Promise<Entries> {
    const entries = this.#entries.get(folder) ?? this.#readEntries(folder);
    this.#entries.set(folder, entries);
    return entries;
  }

  read(path: string): Promise<SourceFile> {
    const source = this.#sources.get(path) ?? this.fs.readFile(path).then((bytes) => parseSourceFile(path, bytes));
    this.#sources.set(path, source);
    return source;
  }

  async readFolder(folder: string): Promise<SourceFile[]> {
    return this.#readAll((await this.list(folder)).files.filter(isSourcePath));
  }

  async readBelow(root: string): Promise<SourceFile[]> {
    return this.#readAll((await this.listBelow(root)).filter(isSourcePath));
  }

  /** Returns all files except tests and build output. */
  async listBelow(root: string): Promise<string[]> {
    const hasOwnSources = (await this.list(root)).folders.includes(join(root, "src"));
    const isSearched = (path: string) => {
      const name = relative(root, path);
      return !(hasOwnSources && isLabCopy(name)) && (inStandardFolder.test(path) || !skipped.test(name));
    };
    const found: string[] = [];
    const folders = [root];
    for (const folder of folders) {
      const entries = await this.list(folder).catch((error: unknown) => ignoreDenied(error, noEntries));
      pushAll(found, entries.files);
      if (folders.length < foldersMax) pushAll(folders, entries.folders.filter(isSearched));
    }
    return found.sort();
  }

  /** Reads files sequentially, so that a large repository does not exceed the open file limit. */
  async #readAll(paths: readonly string[]): Promise<SourceFile[]> {
    const sources: SourceFile[] = [];
    for (const path of paths) sources.push(await this.read(path));
    return sources;
  }

  async #readEntries(folder: string): Promise<Entries> {
    const names = (await listFolderIfExists(this.fs, folder)).filter((name) => !name.startsWith("."));
    const paths = names.sort().map((name) => join(folder, name));
    const kinds = await Promise.all(paths.map((path) => this.#readKind(path)));
    return {
      files: paths.filter((_, at) => kinds[at] === "file"),
      folders: paths.filter((_, at) => kinds[at] === "directory"),
    };
  }

  async #readKind(path: string): Promise<string | undefined> {
    try {
      return (await this.fs.stat(path))?.kind;
    } catch (error) {
      if (isSourcePath(path)) throw error;
      // `stat` fails for some Windows system files, such as pagefile.sys.
      return undefined;
    }
  }
}

export function isSourcePath(path: string): boolean {
  return path.endsWith(".java") && !path.endsWith("/module-info.java");
}
