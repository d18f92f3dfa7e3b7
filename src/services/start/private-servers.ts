/** Starts an isolated Redis or MySQL on a free port, for callers that must not touch existing data. */

import { type Runtime, type Scope, tryListen } from "../../runtime/index.ts";
import { type Endpoint, type Service, serviceHost } from "../index.ts";
import { prepareServer } from "./drivers.ts";
import { forwardOwnService } from "./forward-service.ts";
import { runServer } from "./run-server.ts";

export interface PrivateServerOptions {
  readonly server: Exclude<Service, "kafka">;
  /** The absolute path of the server's working folder, which is created. */
  readonly folder: string;
  /** Further arguments of the server. Default: none. */
  readonly args?: readonly string[];
  /** Aborts the wait for the server. */
  readonly signal: AbortSignal;
}

/** Starts a non-durable server owned by `scope`. Throws SL-SERVICE-MISSING and SL-SERVICE-START. */
export async function startPrivateServer(
  runtime: Runtime,
  scope: Scope,
  options: PrivateServerOptions,
): Promise<Endpoint> {
  const forwarded = await forwardOwnService(runtime, scope, {
    service: options.server,
    folder: options.folder,
    port: 0,
  });
  const port = forwarded ?? (await tryListen(runtime, { host: serviceHost, port: 0 }));
  const endpoint = { host: serviceHost, port };
  const command = await prepareServer(runtime, options.server, {
    ...options,
    port,
    isProxied: forwarded !== null,
    isDurable: false,
  });
  const args = [...command.args, ...(options.args ?? [])];
  // If the server exits early, the caller's next request fails.
  await runServer(runtime, scope, { ...options, ...command, args, endpoint, onEnd: () => {} });
  return endpoint;
}
