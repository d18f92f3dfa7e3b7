/**
 * Keeps V8's bytecode of the chunks that a command has loaded, in one file for each command. It is taken after the
 * command has run, so it includes the functions that were called; Node's own compile cache has only the top level of
 * each file. The cache is optional: a folder that cannot be written, or a file that V8 rejects, costs only time.
 */
import type { Script } from "node:vm";
import { getSharedManifestPath } from "../../src/runtime/shared-install-paths.ts";

const fs = process.getBuiltinModule("node:fs");
const { basename, dirname, join } = process.getBuiltinModule("node:path");
const vm = process.getBuiltinModule("node:vm");

/** The delay after which a daemon saves its cache, because it may never exit cleanly. */
const saveAfterMs = 5000;
/** The file begins with the length of its index, in four bytes. */
const headerBytes = 4;

/**
 * Returns the cache's folder for the program in `dist`. Students cannot write to a shared installation, so they use
 * their own home. Without a cache, each of their commands would take about three times the processor time.
 */
export function chooseCacheFolder(dist: string): string {
  const usual = join(dist, "code-cache");
  // The executable in INSTALLATION is unpacked into INSTALLATION/storm-lab.d/DIGEST.
  if (!fs.existsSync(getSharedManifestPath(join(dist, "../../..")))) return usual;
  const { HOME = "", XDG_CACHE_HOME } = process.env;
  const isOwn = (path: string) => fs.existsSync(path) && fs.statSync(path).uid === process.geteuid?.();
  // The cache is code, so it must not come from another account's home, as it could after `su`.
  if (isOwn(dist) || !isOwn(XDG_CACHE_HOME || HOME)) return usual;
  return join(XDG_CACHE_HOME || join(HOME, ".cache"), "storm-lab", "code-cache", basename(dirname(dist)));
}

export class CodeCache {
  readonly #file: string;
  #saved: Map<string, Buffer>;
  readonly #scripts = new Map<string, Script>();
  #isOutdated = false;
  #isClosed = false;

  constructor(folder: string) {
    const command = process.argv.slice(2).find((word) => /^[a-z][a-z-]*$/.test(word)) ?? "other";
    // Only storm-lab has a cache file per command. Other programs share one, because their arguments are arbitrary.
    const name = /^(storm-lab|cli\.js)/.test(basename(process.argv[1] ?? "")) ? command : "other";
    this.#file = join(folder, `${name}-${process.version}-${process.arch}`);
    this.#saved = readCacheFile(this.#file);
    const close = () => this.#close();
    setTimeout(close, saveAfterMs).unref();
    // V8 accepts bytecode only with the flags under which it was saved. `setV8Flag` announces a change.
    for (const event of ["exit", "storm-lab:v8-flag"]) process.once(event, close);
  }

  /**
   * Returns the value of a file of the form `module.exports = EXPRESSION;`. Different contents need different names.
   */
  require(file: string): unknown {
    const name = basename(file);
    const cachedData = this.#saved.get(name);
    // Read directly into a string and slice it. This avoids copies, which would cause extra garbage collections.
    const source = fs.readFileSync(file, "utf8").slice("module.exports = ".length);
    const script = new vm.Script(source, { filename: file, cachedData });
    if (cachedData === undefined || script.cachedDataRejected === true) this.#isOutdated = true;
    if (!this.#isClosed) this.#scripts.set(name, script);
    return script.runInThisContext();
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const entries = this.#saved;
    if (this.#isOutdated && process.getBuiltinModule("node:worker_threads").isMainThread) {
      for (const [name, script] of this.#scripts) entries.set(name, script.createCachedData());
      writeCacheFile(this.#file, entries);
    }
    this.#saved = new Map();
    this.#scripts.clear();
  }
}

function readCacheFile(file: string): Map<string, Buffer> {
  try {
    const bytes = fs.readFileSync(file);
    let end = headerBytes + bytes.readUInt32LE(0);
    const index = JSON.parse(bytes.toString("latin1", headerBytes, end)) as [string, number][];
    const entries = new Map<string, Buffer>();
    for (const [name, length] of index) {
      entries.set(name, bytes.subarray(end, end + length));
      end += length;
    }
    return end === bytes.length ? entries : new Map();
  } catch {
    return new Map();
  }
}

function writeCacheFile(file: string, entries: ReadonlyMap<string, Buffer>): void {
  const index = Buffer.from(JSON.stringify([...entries].map(([name, { length }]) => [name, length])));
  const header = Buffer.alloc(headerBytes);
  header.writeUInt32LE(index.length);
  const aside = `${file}.${process.pid}`;
  try {
    try {
      fs.mkdirSync(dirname(file), { recursive: true, mode: 0o755 });
      // V8 does not validate the bytes, so flush them to disk before the rename.
      fs.writeFileSync(aside, Buffer.concat([header, index, ...entries.values()]), { flush: true, mode: 0o644 });
      fs.renameSync(aside, file);
    } finally {
      fs.rmSync(aside, { force: true });
    }
  } catch {
    // If the cache cannot be saved, the next run just compiles the chunks again.
  }
}
