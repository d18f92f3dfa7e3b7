/**
 * A SQLite file on a simulated disk, for the processes of its host.
 * It is SQLite itself, in memory, with the disk's delays. A commit that was confirmed survives any failure.
 */

import { posix } from "node:path";
import type { SqliteAddress } from "../databases/address.ts";
import { databaseRefusedError } from "../databases/errors.ts";
import type { SqliteConnection } from "../real/sqlite-connection.ts";
import { type Database, FsError, type ScanPage, type Statement } from "../runtime.ts";
import type { Disk } from "./disk.ts";
import { DiskFile } from "./disk-file.ts";
import type { SimulatedFileSystem } from "./file-system.ts";

/** Connections are keyed by file object, so that a database is deleted and renamed along with its file. */
const connectionByFile = new WeakMap<DiskFile, SqliteConnection>();

/** The header of every SQLite file. */
const firstBytes = new TextEncoder().encode("SQLite format 3\0");

export class SimulatedSqliteDatabase implements Database {
  readonly #address: SqliteAddress;
  readonly #files: SimulatedFileSystem;
  readonly #disk: Disk;
  readonly #connection: SqliteConnection;

  private constructor(address: SqliteAddress, files: SimulatedFileSystem, disk: Disk, connection: SqliteConnection) {
    this.#address = address;
    this.#files = files;
    this.#disk = disk;
    this.#connection = connection;
  }

  static async open(address: SqliteAddress, files: SimulatedFileSystem, disk: Disk): Promise<SimulatedSqliteDatabase> {
    const { SqliteConnection } = await import("../real/sqlite-connection.ts");
    const connection = await change(address, files, "open", () => {
      const file = ensureFile(disk, address.path);
      const connection = connectionByFile.get(file) ?? new SqliteConnection(":memory:");
      connectionByFile.set(file, connection);
      return connection;
    });
    return new SimulatedSqliteDatabase(address, files, disk, connection);
  }

  get(keys: readonly string[]): Promise<readonly (string | undefined)[]> {
    return this.#read("get", () => this.#connection.get(keys));
  }

  write(changes: ReadonlyMap<string, string | undefined>): Promise<void> {
    return this.#change("write", () => this.#connection.write(changes));
  }

  writeIf(
    expected: ReadonlyMap<string, string | undefined>,
    changes: ReadonlyMap<string, string | undefined>,
  ): Promise<boolean> {
    return this.#change("write", () => this.#connection.writeIf(expected, changes));
  }

  scan(prefix: string): Promise<ReadonlyMap<string, string>> {
    return this.#read("scan", () => this.#connection.scan(prefix));
  }

  scanPage(prefix: string, cursor: string | null): Promise<ScanPage> {
    return this.#read("scan", () => this.#connection.scanPage(prefix, cursor));
  }

  run(statements: readonly Statement[]): Promise<readonly unknown[]> {
    return this.#change("run", () => this.#connection.run(statements));
  }

  /** Nothing is closed here, since other processes may use the database. */
  close(): Promise<void> {
    return this.#read("close", () => {});
  }

  #read<T>(what: string, query: () => T): Promise<T> {
    return this.#files.operate("readMs", `${what} of ${this.#address.shown}`, 0, query);
  }

  #change<T>(what: string, action: () => T): Promise<T> {
    return change(this.#address, this.#files, what, () => {
      this.#disk.reserve(this.#address.path, 0);
      return action();
    });
  }
}

/** Applies a change atomically, even if the process dies during the call. */
async function change<T>(
  address: SqliteAddress,
  files: SimulatedFileSystem,
  what: string,
  action: () => T,
): Promise<T> {
  const outcome = await files.operate("syncMs", `${what} of ${address.shown}`, 0, (share) => {
    if (share < 1) return null;
    try {
      return { value: action() };
    } catch (error) {
      return { error };
    }
  });
  if (outcome !== null && "value" in outcome) return outcome.value;
  throw databaseRefusedError(address.shown, outcome?.error);
}

/** Creates the file and its folder if necessary, and makes them durable immediately. */
function ensureFile(disk: Disk, path: string): DiskFile {
  disk.makeDirectory(posix.dirname(path));
  const file = disk.find(path) ?? disk.createFile(path);
  if (!(file instanceof DiskFile)) throw new FsError("EISDIR", path, "unable to open database file");
  if (connectionByFile.has(file)) return file;
  if (file.size > 0) throw new FsError("EINVAL", path, "file is not a database");
  disk.reserve(path, firstBytes.length);
  file.write(firstBytes, 0);
  file.markSynced(file.changes);
  for (let folder = posix.dirname(path); ; folder = posix.dirname(folder)) {
    disk.syncDirectory(folder);
    if (folder === posix.dirname(folder)) return file;
  }
}
