/**
 * Starts the nimbus daemon, which can safely be killed at any time. It opens its port first, to detect a second
 * instance on the machine. It then connects to ZooKeeper, loads its blobs and joins the leader election.
 */

import { servePages } from "../../network/http/index.ts";
import { createMetricsPage } from "../../network/metrics/index.ts";
import { serveThrift } from "../../network/rpc/index.ts";
import { Nimbus } from "../../platform/wire/thrift/index.ts";
import { listenHost, type RunningDaemon, Scope } from "../../runtime/index.ts";
import { stormVersion } from "../cluster-state/index.ts";
import { countCalls } from "./metrics/call-counts.ts";
import type { NimbusOptions } from "./nimbus-context.ts";
import { NimbusDaemon } from "./nimbus-daemon.ts";
import { Readiness } from "./readiness.ts";
import { readSettings } from "./settings.ts";

export interface RunningNimbus extends RunningDaemon {
  readonly port: number;
  /** True while ZooKeeper confirms that this nimbus is the leader. */
  readonly leads: boolean;
}

/**
 * Resolves once nimbus is listening. It serves calls and joins the election as soon as ZooKeeper is reachable, however
 * long that takes. Throws SL-RPC-LISTEN and SL-HTTP-LISTEN.
 */
export function startNimbus(options: NimbusOptions): Promise<RunningNimbus> {
  const scope = new Scope(options.runtime, options.signal);
  return scope.start(() => openNimbus(scope, options));
}

async function openNimbus(scope: Scope, options: NimbusOptions): Promise<RunningNimbus> {
  const { runtime, conf } = options;
  const settings = readSettings(conf, runtime.timers);
  const readiness = new Readiness(runtime, settings.connectionTimeoutMs);
  scope.use(readiness);
  const own = conf.get("storm.local.hostname");
  const host = typeof own === "string" ? own : options.hostName;
  const listened = typeof own === "string" ? listenHost(own) : null;
  const calls = countCalls(readiness.handlers(), options.onUse);
  const server = await serveThrift({
    runtime,
    ...(listened === null ? {} : { host: listened }),
    port: settings.port,
    service: Nimbus,
    handlers: calls.handlers,
    limits: { maxFrameBytes: settings.maxFrameBytes },
  });
  scope.use(server);
  const info = { host, port: server.port, tlsPort: 0 };
  runtime.log.info(`Starting nimbus server for storm version '${stormVersion}' at ${info.host}:${info.port}`);
  let daemon: NimbusDaemon | null = null;
  if (settings.metrics !== null) {
    const page = createMetricsPage(runtime, async () => [calls.family(), ...((await daemon?.collectFamilies()) ?? [])]);
    scope.use(await servePages(runtime, { name: "Nimbus' metrics", ...settings.metrics }, { "/metrics": page }));
  }
  daemon = new NimbusDaemon(scope, options, settings, info);
  daemon.start(readiness);
  scope.defer(() => {
    runtime.log.info("Shutting down master");
    // Start closing the connections first, so that clients fail over instead of seeing a ZooKeeper error. Await that
    // last, so that slow clients do not delay the next leader.
    void server.close();
  });
  return {
    port: server.port,
    get leads() {
      return daemon.leads;
    },
    ended: scope.ended,
    stop: () => scope.close(),
  };
}
