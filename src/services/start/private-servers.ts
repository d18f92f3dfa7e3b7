/** Starts a Redis or a MySQL on a free port, for a caller that must not touch the data of any other. */

import { serviceHost } from "../../platform/base/index.ts";
import { type Runtime, type Scope, tryListen } from "../../runtime/index.ts";
import { listServerArgs, requireServer } from "../mysql/server-args.ts";
import { isGreeting } from "../probe.ts";
import { runServer } from "./run-server.ts";

export interface PrivateServerOptions {
  readonly server: "redis" | "mysql";
  /** The absolute path of its working folder, which is made. */
  readonly folder: string;
  /** Further arguments of the server. Default: none. */
  readonly args?: readonly string[];
  /** Ends the wait for the server. */
  readonly signal: AbortSignal;
}

/**
 * Returns the port on loopback. The server does not wait for the disk, and ends with `scope`.
 * Throws SL-SERVICE-MISSING and SL-SERVICE-START.
 */
export async function startPrivateServer(
  runtime: Runtime,
  scope: Scope,
  options: PrivateServerOptions,
): Promise<number> {
  const { server, folder } = options;
  const program = await requireServer(runtime, server);
  await runtime.fs.makeDirectory(`${folder}/data`);
  const port = await tryListen(runtime, { host: serviceHost, port: 0 });
  // Both servers take the last value of an option.
  const overrides = {
    redis: ["--port", `${port}`, "--appendonly", "no", "--save", ""],
    mysql: [`--port=${port}`, "--innodb-flush-log-at-trx-commit=0", "--innodb-file-per-table=0", "--sync-frm=0"],
  };
  const args = [...listServerArgs(runtime, server, { program, folder }), ...overrides[server], ...(options.args ?? [])];
  const isReady = () => isGreeting(runtime, server, port);
  // If the server ends early, the caller's next request fails.
  await runServer(runtime, scope, { ...options, program, args, isReady, onEnd: () => {} });
  return port;
}
