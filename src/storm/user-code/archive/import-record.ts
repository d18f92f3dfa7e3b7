/**
 * Records the files that a user's module imports, as Node itself resolves them, without storm-lab's own.
 * It sees only what is resolved after it began, so it must begin before the module is imported.
 */

import { createRequire, isBuiltin, registerHooks } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { toSlashes } from "../../../platform/base/paths.ts";
import { decodeSource, findOwnSpecifier, isOwnPackage } from "../load/program-package.ts";

export interface RecordedImport {
  /** `from` and `to` are file paths. */
  readonly from: string;
  readonly to: string;
  readonly specifier: string;
  /** True if the import uses `require`, for which a package may resolve to a different file. */
  readonly require: boolean;
  /**
   * True if the user imported a storm-lab file by its path, and `to` is the package's specifier for it. Default: false.
   */
  readonly isOwn?: boolean;
}

export function mapImportPaths(recorded: RecordedImport, map: (path: string) => string): RecordedImport {
  return { ...recorded, from: map(recorded.from), to: recorded.isOwn === true ? recorded.to : map(recorded.to) };
}

/**
 * Marks a request to resolve a specifier relative to a given file. The request is encoded in the specifier, because
 * `import.meta.resolve` has no parameter for the parent file.
 */
const resolvePrefix = "storm-lab-resolve:";

export class ImportRecord {
  /** The real path of the entry, with links resolved. */
  entry: string;
  readonly files = new Set<string>();
  /** Replacement contents for files that must be modified in the archive. */
  readonly contents = new Map<string, Uint8Array>();
  /** The source text of the TypeScript files that Node loaded as ES modules. */
  readonly typeScriptSources: string[] = [];
  readonly #imports = new Map<string, RecordedImport>();
  readonly #entryUrl: string;
  readonly #begun = new Set<string>();
  readonly #hooks: ReturnType<typeof registerHooks>;

  constructor(entry: string) {
    this.entry = entry;
    this.#entryUrl = pathToFileURL(entry).href;
    this.#begun.add(this.#entryUrl);
    this.#hooks = registerHooks({
      resolve: (specifier, context, next) => {
        if (specifier.startsWith(resolvePrefix)) return this.#resolveHook(specifier, context, next);
        const result = next(specifier, context);
        this.#record(specifier, context.parentURL, context.conditions?.includes("require") === true, result.url);
        return result;
      },
      load: (url, context, next) => {
        const result = next(url, context);
        if (result.format === "module-typescript" && this.files.has(toFilePath(url) ?? ""))
          this.typeScriptSources.push(decodeSource(result.source));
        return result;
      },
    });
  }

  /** Ends the recording. Idempotent. */
  close(): void {
    this.#hooks.deregister();
  }

  /** Adds a module that is loaded on behalf of the entry, but that the entry does not import. */
  beginAt(path: string): void {
    this.#begun.add(pathToFileURL(path).href);
  }

  get imports(): Iterable<RecordedImport> {
    return this.#imports.values();
  }

  /** Resolves `specifier` from the file `from`, and records the result. Returns undefined if it cannot be resolved. */
  resolve(specifier: string, from: string, require: boolean): string | undefined {
    const key = toKey(from, specifier, require);
    if (this.#imports.has(key)) return this.#findFile(key);
    if (isBuiltin(specifier) || isOwnPackage(specifier)) return undefined;
    try {
      const url = require
        ? pathToFileURL(createRequire(from).resolve(specifier)).href
        : decodeURIComponent(
            import.meta.resolve(resolvePrefix + encodeURIComponent(JSON.stringify([specifier, from]))).slice(5),
          );
      this.#record(specifier, pathToFileURL(from).href, require, url);
    } catch {
      return undefined;
    }
    return this.#findFile(key);
  }

  #findFile(key: string): string | undefined {
    const known = this.#imports.get(key);
    return known?.isOwn === true ? undefined : known?.to;
  }

  /** A resolve hook must return a URL, so the result of a resolve request is wrapped in a `data:` URL. */
  #resolveHook: Resolve = (specifier, context, next) => {
    const [original, from] = JSON.parse(decodeURIComponent(specifier.slice(resolvePrefix.length))) as [string, string];
    const { url } = next(original, { ...context, parentURL: pathToFileURL(from).href });
    return { url: `data:${encodeURIComponent(url)}`, shortCircuit: true };
  };

  #record(specifier: string, parentUrl: string | undefined, require: boolean, url: string): void {
    const to = toFilePath(url);
    if (to === undefined || isOwnPackage(specifier)) return;
    if (this.#begun.has(specifier)) {
      if (specifier === this.#entryUrl) this.entry = to;
      this.files.add(to);
      return;
    }
    const from = parentUrl === undefined ? undefined : toFilePath(parentUrl);
    if (from === undefined || !this.files.has(from)) return;
    const key = toKey(from, specifier, require);
    // Do not pack storm-lab's own files: a copy would lack the chunks that they load dynamically.
    const own = findOwnSpecifier(to);
    if (own === undefined) this.files.add(to);
    this.#imports.set(key, { from, to, specifier, require, ...(own === undefined ? {} : { to: own, isOwn: true }) });
  }
}

type Resolve = NonNullable<NonNullable<Parameters<typeof registerHooks>[0]>["resolve"]>;

function toKey(from: string, specifier: string, require: boolean): string {
  return JSON.stringify([from, specifier, require]);
}

function toFilePath(url: string): string | undefined {
  return url.startsWith("file:") ? toSlashes(fileURLToPath(url)) : undefined;
}
