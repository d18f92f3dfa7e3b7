/** Starts Redis, and asks whether it serves. */
import { serviceHost } from "../endpoint.ts";
import { isGreeting } from "../probe.ts";
import { requireServiceProgram } from "../programs/programs.ts";
import type { ServerDriver } from "../service-definition.ts";
import { withRedis } from "./connection.ts";
import { readRedisTables } from "./tables.ts";

/**
 * Many programs send the password of their author's Redis, and a Redis without one answers with an error.
 * With these options AUTH is the command ECHO, which never fails. The server has no ECHO then.
 */
const anyPasswordArgs = ["--rename-command", "AUTH", "", "--rename-command", "ECHO", "AUTH"] as const;

const greeting = { request: "PING\r\n", response: /^(?:\+PONG|-NOAUTH)/ };

export const redisServer: ServerDriver = {
  requireProgram: (runtime) => requireServiceProgram(runtime, "redis", "servers"),
  prepare: async (runtime, { port, isDurable }) => ({
    program: await redisServer.requireProgram(runtime),
    args: [
      ...["--bind", serviceHost, "--port", `${port}`, ...anyPasswordArgs, "--dir", "data"],
      // A state that promises exactly once needs each write on disk before its answer.
      ...(isDurable ? ["--appendonly", "yes", "--appendfsync", "always"] : ["--save", ""]),
    ],
  }),
  isServing: (runtime, endpoint) => isGreeting(runtime, endpoint, greeting),
  // Opening needs the login, but would wait ten seconds for a server that is down.
  canLogIn: async (runtime, endpoint) =>
    (await isGreeting(runtime, endpoint, greeting)) &&
    withRedis(runtime, endpoint, async () => true).catch(() => false),
  listContents: async (runtime, endpoint, namesMax) => {
    const limits = { tables: namesMax, rows: 1, cellLength: 1 };
    const { count, tables } = await withRedis(runtime, endpoint, (redis) => readRedisTables(redis, limits));
    return { count, names: tables.map(({ database, name }) => (database === "0" ? name : `${name} (db${database})`)) };
  },
};
