/** Starts Redis, and checks whether it is ready. */
import { getSocketPath, serverMark, serviceHost } from "../endpoint.ts";
import { isGreeting } from "../probe.ts";
import { requireServiceProgram } from "../programs/programs.ts";
import type { ServerDriver } from "../service-definition.ts";
import { withRedis } from "./connection.ts";
import { readRedisTables } from "./tables.ts";

/**
 * Makes Redis accept any password, because many programs hard-code one and a Redis without a password rejects AUTH.
 * ECHO, which never fails, is renamed to AUTH, so the ECHO command is unavailable.
 */
const anyPasswordArgs = ["--rename-command", "AUTH", "", "--rename-command", "ECHO", "AUTH"] as const;

const greeting = { request: "PING\r\n", response: /^(?:\+PONG|-NOAUTH)/ };

export const redisServer: ServerDriver = {
  requireProgram: (runtime) => requireServiceProgram(runtime, "redis", "servers"),
  prepare: async (runtime, { port, isProxied, isDurable }) => ({
    program: await redisServer.requireProgram(runtime),
    args: [
      ...(isProxied
        ? ["--port", "0", "--unixsocket", getSocketPath("..")]
        : ["--bind", serviceHost, "--port", `${port}`]),
      ...[...anyPasswordArgs, "--dir", "data", "--syslog-ident", serverMark],
      // Exactly-once states require each write to be on disk before it is acknowledged.
      ...(isDurable ? ["--appendonly", "yes", "--appendfsync", "always"] : ["--save", ""]),
    ],
    // Redis exits if the locale is not installed, and SSH clients often send one that the server lacks.
    env: { LC_ALL: "C" },
  }),
  isServing: (runtime, endpoint) => isGreeting(runtime, endpoint, greeting),
  // Opening the database tests the login. Probe the port first, because opening waits ten seconds for a dead server.
  canLogIn: async (runtime, endpoint) =>
    (await isGreeting(runtime, endpoint, greeting)) &&
    withRedis(runtime, endpoint, async () => true).catch(() => false),
  listContents: async (runtime, endpoint, namesMax) => {
    const limits = { tables: namesMax, rows: 1, cellLength: 1 };
    const { count, tables } = await withRedis(runtime, endpoint, (redis) => readRedisTables(redis, limits));
    return { count, names: tables.map(({ database, name }) => (database === "0" ? name : `${name} (db${database})`)) };
  },
};
