/** Reads a student's work from a lab's folder, and lists what cannot be sent. */
import { relative, toSlashes } from "../../platform/base/paths.ts";
import { type FileSystem, listFolderIfExists, readBytesIfExists } from "../../runtime/index.ts";
import type { FileTree } from "../homework/index.ts";
import { listNamedPaths } from "./named-paths.ts";
import { classifyPath, createAdmission, isSourcePath } from "./source-paths.ts";

export interface Sources {
  readonly files: FileTree;
  /**
   * What the program may need, but cannot be sent: links, files beyond the limits, names that Windows does not allow,
   * npm packages, and the hidden files and files outside the folder that the code names.
   */
  readonly skipped: readonly string[];
  /** What is not sent because the code does not name it, such as documents. Generated files are not listed. */
  readonly omitted: readonly string[];
}

/** Maximum folders that one scan visits. A student may unpack a whole program into the lab's folder. */
const foldersMax = 300;
/** Maximum paths from the code's strings that one scan looks up. A program may contain a long table of names. */
const lookupsMax = 2000;

/** Reads the code, libraries and data of a lab's folder. A missing folder has none. Links are not followed. */
export async function readSources(fs: FileSystem, folder: string): Promise<Sources> {
  const root = await fs.realPath(folder);
  return root === null ? { files: new Map(), skipped: [], omitted: [] } : new SourceScan(fs, toSlashes(root)).run();
}

class SourceScan {
  readonly #fs: FileSystem;
  readonly #root: string;
  readonly #admit = createAdmission();
  readonly #files = new Map<string, Uint8Array>();
  readonly #skipped = new Set<string>();
  readonly #omitted = new Set<string>();

  constructor(fs: FileSystem, root: string) {
    this.#fs = fs;
    this.#root = root;
  }

  /** The most important files get the available space first: sources, what they name, libraries, and small data. */
  async run(): Promise<Sources> {
    const sizes = await this.#listWork();
    for (const [path, size] of sizes) if (isSourcePath(path)) await this.#add(path, size);
    await this.#addNamed();
    const others = [...sizes].filter(([path]) => !this.#has(path));
    const rank = ([path, size]: [string, number]) => (/\.jar$/i.test(path) ? -1 : size);
    // A folder without source files counts as emptied, so that the next join restores it.
    if (this.#files.size === 0) for (const [path] of others) this.#omitted.add(path);
    else for (const [path, size] of others.sort((a, b) => rank(a) - rank(b))) await this.#add(path, size);
    return {
      files: this.#files,
      skipped: [...this.#skipped].sort(),
      omitted: [...this.#omitted].filter((path) => !this.#has(path)),
    };
  }

  /** Returns the size of each file of the kind `work`. */
  async #listWork(): Promise<Map<string, number>> {
    const sizes = new Map<string, number>();
    const prefixes = [""];
    for (const prefix of prefixes)
      for (const name of await listFolderIfExists(this.#fs, `${this.#root}/${prefix}`)) {
        const path = `${prefix}${name}`;
        const stat = classifyPath(path) === "generated" ? null : await this.#fs.stat(`${this.#root}/${path}`);
        const isFolder = stat?.kind === "directory";
        const kind = classifyPath(isFolder ? `${path}/` : path);
        if (stat === null || kind === "generated") continue;
        if (kind === "unrelated") this.#omitted.add(path);
        else if (await this.#isLink(path)) this.#skipped.add(path);
        else if (isFolder && prefixes.length < foldersMax) prefixes.push(`${path}/`);
        else if (stat.kind === "file") sizes.set(path, stat.size);
        else this.#skipped.add(path);
      }
    return sizes;
  }

  /** Adds the files that the code names, wherever they are in the folder, and then the files that those name. */
  async #addNamed(): Promise<void> {
    const root = this.#root;
    const seen = new Set<string>();
    // Best effort: most strings are not paths, and the system may reject them in any way.
    const lookUp = (full: string) => (seen.add(full).size > lookupsMax ? null : this.#fs.stat(full).catch(() => null));
    for (const [source, bytes] of this.#files) {
      const { files, packages } = listNamedPaths(root, source, bytes);
      for (const path of packages.map((name) => `node_modules/${name}`))
        if (await lookUp(`${root}/${path}`)) this.#skipped.add(path);
      for (const full of files) {
        const path = full.startsWith(`${root}/`) ? full.slice(root.length + 1) : null;
        const stat = seen.has(full) || this.#has(path ?? full) ? null : await lookUp(full);
        if (stat?.kind !== "file") continue;
        if (path === null || (await this.#isLink(path))) this.#skipped.add(path ?? relative(root, full));
        else await this.#add(path, stat.size);
      }
    }
  }

  async #add(path: string, size: number): Promise<void> {
    if (!this.#admit(path, size)) return void this.#skipped.add(path);
    const bytes = await readBytesIfExists(this.#fs, `${this.#root}/${path}`).catch((error: unknown) => {
      if (isSourcePath(path)) throw error;
      // Best effort: a table that Excel has locked must not hold back the code.
      this.#skipped.add(path);
      return null;
    });
    if (bytes !== null) this.#files.set(path, bytes);
  }

  #has(path: string): boolean {
    return this.#files.has(path) || this.#skipped.has(path);
  }

  async #isLink(path: string): Promise<boolean> {
    const full = `${this.#root}/${path}`;
    return toSlashes((await this.#fs.realPath(full)) ?? full) !== full;
  }
}
