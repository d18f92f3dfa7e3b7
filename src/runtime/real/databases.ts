/** Opens the real databases. A process that opens none loads none of their code. */

import { parseDatabaseAddress } from "../databases/address.ts";
import { redirectRedis } from "../databases/external-server.ts";
import { serializeCalls } from "../databases/serialize-calls.ts";
import type { Databases } from "../runtime.ts";
import { readExternalServer } from "./external-servers.ts";

export const realDatabases: Databases = {
  open: async (text) => {
    const address = parseDatabaseAddress(redirectRedis(text, readExternalServer("redis")));
    if (address.kind === "sqlite") {
      const { SqliteDatabase } = await import("./sqlite-database.ts");
      return serializeCalls(await SqliteDatabase.open(address));
    }
    const { RedisDatabase } = await import("./redis-database.ts");
    return serializeCalls(await RedisDatabase.open(address));
  },
};
