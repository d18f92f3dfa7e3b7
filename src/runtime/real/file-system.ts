/**
 * The file system of Node. It uses descriptors with callbacks, which cost half as much as `fs.promises`: every
 * ZooKeeper write waits for its log.
 */

import fs from "node:fs";
import { tmpdir } from "node:os";
import { isWindows } from "../../platform/base/index.ts";
import { toSlashes } from "../../platform/base/paths.ts";
import { type FileHandle, type FileStat, type FileSystem, FsError, type OpenMode } from "../runtime.ts";
import { adaptToWindows } from "../windows-file-system.ts";
import { isOpenForWriting } from "./file-writers.ts";
import { decodeNames, forgetRawNames, fromRawPath, toRawPath } from "./raw-names.ts";
import { reportShortage } from "./shortages.ts";
import { countStreamedBytes } from "./streamed-bytes.ts";
import { realTimers } from "./time.ts";
import { watchFolder } from "./watch-file.ts";

const flags: Readonly<Record<OpenMode, string>> = {
  read: "r",
  "read-write": "r+",
  create: "w+",
  "create-new": "wx+",
  append: "a+",
};

/** The error codes which mean that no file exists at a path. */
const noFileCodes = ["ENOENT", "ENOTDIR", "ELOOP", "ENAMETOOLONG"];

/** Fewer retries on Windows, where `adaptToWindows` also retries. */
const maxRetries = isWindows ? 1 : 10;

/** The umask decides who can read new files. */
export const realFileSystem = createFileSystem({ file: 0o666, folder: 0o777 });

/** Only this user can read new files. Existing files stay as they are. */
export const privateFileSystem = createFileSystem({ file: 0o600, folder: 0o700 });

function createFileSystem(rights: { readonly file: number; readonly folder: number }): FileSystem {
  const system: FileSystem = {
    temporaryDirectory: toSlashes(tmpdir()),
    open: async (path, mode) => {
      const descriptor = await call<number>(path, (done) => fs.open(toRawPath(path), flags[mode], rights.file, done));
      if (mode === "read") await refuseDirectory(path, descriptor);
      return new RealFileHandle(path, descriptor, mode);
    },
    readFile: (path) => call(path, (done) => fs.readFile(toRawPath(path), done)),
    writeFile: (path, bytes, mode = rights.file) =>
      call(path, (done) => fs.writeFile(toRawPath(path), bytes, { mode }, done)),
    rename: (from, to) => call(from, (done) => fs.rename(toRawPath(from), toRawPath(to), done)),
    link: (target, path) => call(path, (done) => fs.symlink(target, path, done)),
    remove,
    makeDirectory: async (path, mode = rights.folder) => {
      await call<string | undefined>(path, (done) => fs.mkdir(toRawPath(path), { recursive: true, mode }, done));
    },
    list,
    stat,
    realPath,
    watch: watchFolder,
    setMode: (path, mode) => call(path, (done) => fs.chmod(toRawPath(path), mode, done)),
    isOpenForWriting,
    checkWritable: (path) => call(path, (done) => fs.access(path, fs.constants.W_OK, done)),
    syncDirectory: async (path) => {
      const descriptor = await call<number>(path, (done) =>
        fs.open(path, fs.constants.O_RDONLY | fs.constants.O_DIRECTORY, done),
      );
      try {
        await call<void>(path, (done) => fs.fsync(descriptor, done));
      } finally {
        await call<void>(path, (done) => fs.close(descriptor, done));
      }
    },
  };
  return isWindows ? adaptToWindows(system, realTimers) : system;
}

class RealFileHandle implements FileHandle {
  readonly #path: string;
  readonly #mode: OpenMode;
  #descriptor: number;

  constructor(path: string, descriptor: number, mode: OpenMode) {
    this.#path = path;
    this.#descriptor = descriptor;
    this.#mode = mode;
  }

  async read(into: Uint8Array, position: number): Promise<number> {
    let count = 0;
    while (count < into.length) {
      const descriptor = this.#open();
      const part = await call<number>(this.#path, (done) =>
        fs.read(descriptor, into, count, into.length - count, position + count, done),
      );
      if (part === 0) break;
      count += part;
    }
    countStreamedBytes(into);
    return count;
  }

  async write(bytes: Uint8Array, position: number): Promise<void> {
    countStreamedBytes(bytes);
    for (let count = 0; count < bytes.length;) {
      const descriptor = this.#open();
      const at = this.#mode === "append" ? null : position + count;
      count += await call<number>(this.#path, (done) =>
        fs.write(descriptor, bytes, count, bytes.length - count, at, done),
      );
    }
  }

  sync(): Promise<void> {
    return this.#call((descriptor, done) => fs.fdatasync(descriptor, done));
  }

  truncate(size: number): Promise<void> {
    return this.#call((descriptor, done) => fs.ftruncate(descriptor, size, done));
  }

  async size(): Promise<number> {
    const descriptor = this.#open();
    return (await call<fs.Stats>(this.#path, (done) => fs.fstat(descriptor, done))).size;
  }

  async close(): Promise<void> {
    const descriptor = this.#open();
    this.#descriptor = -1;
    await call<void>(this.#path, (done) => fs.close(descriptor, done));
  }

  async #call(
    action: (descriptor: number, done: (error: NodeJS.ErrnoException | null) => void) => void,
  ): Promise<void> {
    const descriptor = this.#open();
    await call<void>(this.#path, (done) => action(descriptor, done));
  }

  /** Returns the descriptor, or throws after `close`, because the system may have reused its number. */
  #open(): number {
    if (this.#descriptor < 0) throw new FsError("EBADF", this.#path, `EBADF: ${this.#path} is closed`);
    return this.#descriptor;
  }
}

/**
 * `fs.rm` needs three round trips to the thread pool for a file, and each heartbeat removes two files. So `fs.unlink`
 * is tried first.
 */
function remove(path: string): Promise<void> {
  return call(path, (done) =>
    fs.unlink(toRawPath(path), (error) => {
      if (error === null) done(null);
      // Retry, because an exiting process may still be writing into the folder.
      else fs.rm(toRawPath(path), { recursive: true, force: true, maxRetries }, done);
    }),
  );
}

async function stat(path: string): Promise<FileStat | null> {
  try {
    // Inodes may have 64 bits.
    const found = await call<fs.BigIntStats>(path, (done) => fs.stat(toRawPath(path), { bigint: true }, done));
    const kind = getKind(found);
    const modifiedMs = Number(found.mtimeNs) / 1e6;
    const createdMs = Number(found.birthtimeNs) / 1e6 || undefined;
    const bits = Number(found.mode);
    const rights = isWindows ? {} : { mode: bits & 0o777, ownerId: Number(found.uid), isSticky: (bits & 0o1000) !== 0 };
    return { kind, size: Number(found.size), modifiedMs, createdMs, inode: String(found.ino), ...rights };
  } catch (error) {
    if (error instanceof FsError && noFileCodes.includes(error.code)) return null;
    throw error;
  }
}

function getKind(stats: { isFile(): boolean; isDirectory(): boolean }): "file" | "directory" | "other" {
  if (stats.isFile()) return "file";
  return stats.isDirectory() ? "directory" : "other";
}

async function list(path: string): Promise<string[]> {
  const names = await call<string[]>(path, (done) => fs.readdir(toRawPath(path), done));
  if (!names.some((name) => name.includes("\uFFFD"))) {
    forgetRawNames(path);
    return names.sort();
  }
  return decodeNames(path, await call<Buffer[]>(path, (done) => fs.readdir(toRawPath(path), "buffer", done))).sort();
}

async function realPath(path: string): Promise<string | null> {
  const raw = toRawPath(path);
  try {
    if (typeof raw !== "string")
      return fromRawPath(await call(path, (done) => fs.realpath.native(raw, "buffer", done)));
    return toSlashes(await call<string>(path, (done) => fs.realpath(path, done)));
  } catch (error) {
    if (error instanceof FsError && noFileCodes.includes(error.code)) return null;
    throw error;
  }
}

async function refuseDirectory(path: string, descriptor: number): Promise<void> {
  const found = await call<fs.Stats>(path, (done) => fs.fstat(descriptor, done));
  if (!found.isDirectory()) return;
  await call<void>(path, (done) => fs.close(descriptor, done));
  throw new FsError("EISDIR", path, `EISDIR: ${path}`);
}

function call<T>(
  path: string,
  action: (done: (error: NodeJS.ErrnoException | null, value?: T) => void) => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    action((error, value) => {
      if (error === null || error === undefined) resolve(value as T);
      else reject(reportShortage(new FsError(error.code ?? "EIO", path, error.message)));
    });
  });
}
