/** A jar in memory: reads its files, and makes a changed copy. */
import {
  encodeZip,
  getPackedFile,
  type PackedFile,
  packFile,
  readZipEntry,
  type ZipEntry,
} from "../../platform/base/zip-archive.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { readJar } from "../jar-classes.ts";

/** The maximum size of an entry to read, which exceeds any real class or pom. */
const fileBytesMax = 64 * 1024 * 1024;

export class JarFile {
  readonly path: string;
  readonly #bytes: Buffer;
  readonly #entries: ReadonlyMap<string, ZipEntry>;

  /** Reads a jar into memory. Throws SL-JAR. */
  static async open(fs: FileSystem, path: string): Promise<JarFile> {
    const { bytes, entries } = await readJar(fs, path);
    return new JarFile(path, bytes, entries);
  }

  constructor(path: string, bytes: Buffer, entries: readonly ZipEntry[]) {
    this.path = path;
    this.#bytes = bytes;
    this.#entries = new Map(entries.map((entry) => [entry.name, entry]));
  }

  get names(): Iterable<string> {
    return this.#entries.keys();
  }

  has(name: string): boolean {
    return this.#entries.has(name);
  }

  /** Returns a file's content, or null if it is missing or corrupt. */
  read(name: string): Buffer | null {
    const entry = this.#entries.get(name);
    if (entry === undefined) return null;
    try {
      return readZipEntry(this.#bytes, entry, fileBytesMax);
    } catch {
      return null;
    }
  }

  /**
   * Returns a modified archive. `changes` maps file names to new content, or to null for removal. Other files are not
   * recompressed.
   */
  copy(changes: ReadonlyMap<string, Buffer | null>): Buffer {
    const files = new Map<string, PackedFile>();
    for (const name of new Set([...this.names, ...changes.keys()])) {
      const content = changes.get(name);
      const entry = this.#entries.get(name);
      if (content) files.set(name, packFile(content));
      else if (content === undefined && entry !== undefined) files.set(name, getPackedFile(this.#bytes, entry));
    }
    return encodeZip(files);
  }
}
