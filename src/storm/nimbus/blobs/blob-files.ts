/**
 * Keeps blobs on disk in the layout of Storm's local blob store: `<hash of the name mod 1024>/data_<key>/data` and
 * `meta_<key>/data`. Data is written to a `.tmp` file first. A blob is complete when it has both of its files.
 */

import { type ReadableBlobMeta, SettableBlobMeta } from "../../../platform/wire/thrift/index.ts";
import {
  type FileHandle,
  type FileSystem,
  FsError,
  makeDurableDirectory,
  type Runtime,
} from "../../../runtime/index.ts";
import { BlobChecksum, getBlobFolder } from "../../cluster-state/index.ts";

const chunkBytes = 256 * 1024;

export class BlobFiles {
  readonly #runtime: Runtime;
  readonly #root: string;
  readonly #versions = new Map<string, number>();
  #drafts = 0;

  constructor(runtime: Runtime, root: string) {
    this.#runtime = runtime;
    this.#root = root;
  }

  /**
   * Returns the keys of the complete blobs, sorted. Call it once, before anything is written:
   * it removes drafts that an earlier process left.
   */
  async load(): Promise<string[]> {
    const keys: string[] = [];
    for (const bucket of await this.#list(this.#root)) {
      for (const name of await this.#list(`${this.#root}/${bucket}`)) {
        const folder = `${this.#root}/${bucket}/${name}`;
        const files = await this.#list(folder);
        for (const file of files) if (file.endsWith(draftSuffix)) await this.#runtime.fs.remove(`${folder}/${file}`);
        if (name.startsWith("data_") && files.includes("data")) keys.push(name.slice("data_".length));
      }
    }
    return keys.sort();
  }

  /** Returns true if both files of the blob exist. */
  async has(key: string): Promise<boolean> {
    for (const name of [`data_${key}`, `meta_${key}`])
      if ((await this.#runtime.fs.stat(`${this.#getFolder(name)}/data`)) === null) return false;
    return true;
  }

  /** Returns null when there is no such blob. */
  async readMeta(key: string): Promise<ReadableBlobMeta | null> {
    try {
      const bytes = await this.#runtime.fs.readFile(`${this.#getFolder(`meta_${key}`)}/data`);
      return { settable: SettableBlobMeta.decode(bytes), version: await this.readVersion(key) };
    } catch (error) {
      if (isMissing(error)) return null;
      throw error;
    }
  }

  async setMeta(key: string, meta: SettableBlobMeta): Promise<void> {
    const draft = await this.#createDraft(`meta_${key}`);
    await draft.write(SettableBlobMeta.encode(meta));
    await draft.commit();
  }

  /** Throws `FsError` ENOENT. */
  async readVersion(key: string): Promise<number> {
    const known = this.#versions.get(key);
    if (known !== undefined) return known;
    const reader = await this.open(key);
    try {
      const checksum = new BlobChecksum();
      for (;;) {
        const chunk = await reader.read(chunkBytes);
        if (chunk.length === 0) break;
        checksum.update(chunk);
      }
      this.#versions.set(key, checksum.value);
      return checksum.value;
    } finally {
      await reader.close();
    }
  }

  write(key: string): Promise<BlobDraft> {
    return this.#createDraft(`data_${key}`, () => this.#versions.delete(key));
  }

  /** The reader keeps reading this version, even when the blob is replaced. Throws `FsError` ENOENT. */
  async open(key: string): Promise<BlobReader> {
    const file = await this.#runtime.fs.open(`${this.#getFolder(`data_${key}`)}/data`, "read");
    try {
      return new BlobReader(file, await file.size());
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Deletes the blob if it exists. */
  async delete(key: string): Promise<void> {
    this.#versions.delete(key);
    await this.#runtime.fs.remove(this.#getFolder(`data_${key}`));
    await this.#runtime.fs.remove(this.#getFolder(`meta_${key}`));
  }

  async #createDraft(name: string, committing: () => void = () => {}): Promise<BlobDraft> {
    const { fs, clock } = this.#runtime;
    const folder = this.#getFolder(name);
    if ((await fs.stat(folder)) === null) await makeDurableDirectory(fs, folder);
    // Storm names a temporary file after the time. The counter distinguishes files created in the same millisecond.
    const path = `${folder}/${clock.nowMs()}${this.#drafts++ % 1000}${draftSuffix}`;
    return new BlobDraft(fs, folder, path, await fs.open(path, "create"), committing);
  }

  #getFolder(name: string): string {
    return getBlobFolder(this.#root, name);
  }

  async #list(folder: string): Promise<string[]> {
    try {
      return await this.#runtime.fs.list(folder);
    } catch (error) {
      if (isMissing(error) || (error instanceof FsError && error.code === "ENOTDIR")) return [];
      throw error;
    }
  }
}

const draftSuffix = ".tmp";

/** A blob that is being written. Readers see it after `commit`. */
export class BlobDraft {
  readonly #fs: FileSystem;
  readonly #folder: string;
  readonly #path: string;
  readonly #file: FileHandle;
  readonly #committing: () => void;
  bytes = 0;

  constructor(fs: FileSystem, folder: string, path: string, file: FileHandle, committing: () => void) {
    this.#fs = fs;
    this.#folder = folder;
    this.#path = path;
    this.#file = file;
    this.#committing = committing;
  }

  async write(chunk: Uint8Array): Promise<void> {
    await this.#file.write(chunk, this.bytes);
    this.bytes += chunk.length;
  }

  /** Resolves once the blob is on stable storage and visible to new readers. */
  async commit(): Promise<void> {
    this.#committing();
    try {
      await this.#file.sync();
    } finally {
      await this.#file.close();
    }
    await this.#fs.rename(this.#path, `${this.#folder}/data`);
    await this.#fs.syncDirectory(this.#folder);
  }

  async cancel(): Promise<void> {
    await this.#file.close();
    await this.#fs.remove(this.#path);
  }
}

export class BlobReader {
  readonly #file: FileHandle;
  readonly size: number;
  #at = 0;

  constructor(file: FileHandle, size: number) {
    this.#file = file;
    this.size = size;
  }

  /** Returns an empty array at the end of the blob. */
  async read(bytesMax: number): Promise<Uint8Array> {
    const chunk = new Uint8Array(Math.min(bytesMax, this.size - this.#at));
    if (chunk.length === 0) return chunk;
    const count = await this.#file.read(chunk, this.#at);
    this.#at += count;
    return chunk.subarray(0, count);
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}

export function isMissing(error: unknown): boolean {
  return error instanceof FsError && error.code === "ENOENT";
}
