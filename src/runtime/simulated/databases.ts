/** Opens the databases of a simulated process. */

import { type DatabaseAddress, parseDatabaseAddress } from "../databases/address.ts";
import { serializeCalls } from "../databases/serialize-calls.ts";
import type { Clock, Database, Databases, Links } from "../runtime.ts";
import type { SimulatedFileSystem } from "./file-system.ts";
import type { SimulatedProcess } from "./process.ts";
import { SimulatedRedisDatabase } from "./redis-database.ts";
import { SimulatedSqliteDatabase } from "./sqlite-database.ts";

/** `files`, `links` and `clock` belong to the simulated process. */
export function createSimulatedDatabases(
  process: SimulatedProcess,
  files: SimulatedFileSystem,
  links: Links,
  clock: Clock,
): Databases {
  const find = async (address: DatabaseAddress): Promise<Database> => {
    if (address.kind === "sqlite") return SimulatedSqliteDatabase.open(address, files, process.host.disk);
    const database = new SimulatedRedisDatabase(address, links, clock);
    // Connect immediately, as the real Redis client does.
    await database.get([]);
    return database;
  };
  /** Lets the process die after a write has completed, but before the write is acknowledged. */
  const acknowledge = async <T>(written: Promise<T>): Promise<T> => {
    const result = await written;
    return process.beginCall() ? result : new Promise(() => {});
  };
  return {
    open: async (address) => {
      const database = await find(parseDatabaseAddress(address));
      return serializeCalls({
        get: (keys) => database.get(keys),
        write: (changes) => acknowledge(database.write(changes)),
        writeIf: (expected, changes) => acknowledge(database.writeIf(expected, changes)),
        scan: (prefix) => database.scan(prefix),
        scanPage: (prefix, cursor) => database.scanPage(prefix, cursor),
        run: (statements) => acknowledge(database.run(statements)),
        close: () => database.close(),
      });
    },
  };
}
