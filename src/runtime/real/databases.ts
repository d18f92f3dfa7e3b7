/** Opens the real databases. A process that opens none loads none of their code. */

import { parseDatabaseAddress } from "../databases/address.ts";
import { redisPort } from "../databases/errors.ts";
import { redirectRedis } from "../databases/external-server.ts";
import { serializeCalls } from "../databases/serialize-calls.ts";
import type { Databases } from "../runtime.ts";
import { findKnownServer } from "./known-servers.ts";

export const realDatabases: Databases = {
  open: async (text, { isExact = false } = {}) => {
    const server = isExact || !/^redis:/i.test(text) ? undefined : await findKnownServer("redis", redisPort);
    const address = parseDatabaseAddress(redirectRedis(text, server));
    if (address.kind === "sqlite") {
      const { SqliteDatabase } = await import("./sqlite-database.ts");
      return serializeCalls(await SqliteDatabase.open(address));
    }
    const { RedisDatabase } = await import("./redis-database.ts");
    return serializeCalls(await RedisDatabase.open(address));
  },
};
