/** Starts a Redis on a free port, for a caller that must not touch the data of any other. */

import { serviceHost } from "../../src/platform/base/index.ts";
import type { Runtime, Scope } from "../../src/runtime/index.ts";
import { isGreeting } from "./probe.ts";
import { requireServiceProgram } from "./programs.ts";
import { runServer } from "./run-server.ts";
import { anyPasswordArgs } from "./server-commands.ts";

export interface PrivateRedisOptions {
  /** Its working folder, which exists. */
  readonly folder: string;
  /** How many numbered databases it has. */
  readonly databases: number;
  /** Ends the wait for the server. */
  readonly signal: AbortSignal;
}

/**
 * Returns the port on loopback. The server saves nothing, and ends with `scope`.
 * Throws SL-SERVICE-MISSING and SL-SERVICE-START.
 */
export async function startPrivateRedis(runtime: Runtime, scope: Scope, options: PrivateRedisOptions): Promise<number> {
  const program = await requireServiceProgram(runtime, "redis-server");
  const listener = await runtime.net.listen({ host: serviceHost, port: 0 }, (socket) => socket.destroy());
  const { port } = listener;
  await listener.close();
  const args = [
    "--bind",
    serviceHost,
    "--port",
    `${port}`,
    ...anyPasswordArgs,
    "--databases",
    `${options.databases}`,
    "--save",
    "",
  ];
  const isReady = () => isGreeting(runtime, "redis", port);
  // If the server ends early, the caller's next request fails.
  await runServer(runtime, scope, { ...options, server: "redis", program, args, isReady, onEnd: () => {} });
  return port;
}
