/**
 * The DRPC daemon serves one set of calls on three ports. It stores nothing: when it ends, clients call another server,
 * and topologies find it again when it is back.
 */

import { createPagesHandler, serveHttp } from "../../network/http/index.ts";
import { createMetricsPage } from "../../network/metrics/index.ts";
import { type ServerLimits, serveThrift } from "../../network/rpc/index.ts";
import { DistributedRPC, DistributedRPCInvocations } from "../../platform/wire/thrift/index.ts";
import { type RunningDaemon, type Runtime, Scope } from "../../runtime/index.ts";
import type { StormConf } from "../conf/index.ts";
import { DRPC } from "./drpc.ts";
import { createHttpHandler } from "./http-calls.ts";
import { type DRPCSettings, readSettings } from "./settings.ts";
import { createClientHandlers, createInvocationHandlers } from "./thrift-calls.ts";

export type DRPCPorts = Readonly<Record<"port" | "invocationsPort" | "httpPort", number>>;

/** When the server stops, open calls are answered with SERVER_SHUTDOWN. */
export interface RunningDRPC extends RunningDaemon {
  /** The ports that it listens on. */
  readonly ports: DRPCPorts;
}

interface DRPCOptions {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  /** Stops the server, also while it starts. */
  readonly signal?: AbortSignal;
}

/** Resolves when it listens on all its ports. Throws SL-RPC-LISTEN and SL-HTTP-LISTEN. */
export async function startDRPC({ runtime, conf, signal }: DRPCOptions): Promise<RunningDRPC> {
  const scope = new Scope(runtime, signal);
  const ports = await scope.start(() => openPorts(runtime, scope, readSettings(conf)));
  return { ports, ended: scope.ended, stop: () => scope.close() };
}

async function openPorts(runtime: Runtime, scope: Scope, settings: DRPCSettings): Promise<DRPCPorts> {
  const { requestTimeoutMs, functionWaitingMax } = settings;
  const drpc = scope.use(new DRPC(runtime, { requestTimeoutMs, functionWaitingMax, heldCharactersMax }));
  const address = settings.host === null ? {} : { host: settings.host };
  const limits: Partial<ServerLimits> = { maxFrameBytes: settings.maxFrameBytes, connectionsMax, heldBytesMax };
  const clients = await serveThrift({
    runtime,
    ...address,
    port: settings.port,
    service: DistributedRPC,
    handlers: createClientHandlers(drpc),
    limits,
  });
  scope.use(clients);
  const topologies = await serveThrift({
    runtime,
    ...address,
    port: settings.invocationsPort,
    service: DistributedRPCInvocations,
    handlers: createInvocationHandlers(drpc),
    limits,
  });
  scope.use(topologies);
  const httpPort = await openHttp(runtime, settings, drpc, scope);
  const { port } = clients;
  const { port: invocationsPort } = topologies;
  runtime.log.info(
    `Starting Distributed RPC server: calls on ${port}, topologies on ${invocationsPort}, HTTP on ${httpPort}`,
  );
  scope.defer(async () => {
    runtime.log.info("Shutting down Distributed RPC server");
    drpc.close();
    // Open calls must get their answers before the connections end.
    await new Promise<void>((resolve) => runtime.timers.soon(resolve));
  });
  return { port, invocationsPort, httpPort };
}

/** Returns the port; -1: there is none. */
async function openHttp(
  runtime: Runtime,
  { host, httpPort: port, maxFrameBytes: bodyBytesMax, names }: DRPCSettings,
  drpc: DRPC,
  scope: Scope,
): Promise<number> {
  if (port === null) return -1;
  const server = await serveHttp(runtime, {
    name: "DRPC over HTTP",
    portKey: "drpc.http.port",
    service: "drpc",
    host,
    port,
    bodyBytesMax,
    connectionsMax,
    names,
    hasUnsafeGet: true,
    handler: createHttpHandler(
      drpc,
      createPagesHandler(runtime, { "/metrics": createMetricsPage(runtime, () => drpc.families()) }),
    ),
  });
  scope.use(server);
  return server.port;
}

/** Each call of a stock client opens its own connection. */
const connectionsMax = 20_000;
/**
 * The most characters that calls and their arguments may hold. Above this, calls are refused.
 * Above the second limit, nothing more is read.
 */
const heldCharactersMax = 128 * 1024 * 1024;
const heldBytesMax = 256 * 1024 * 1024;
