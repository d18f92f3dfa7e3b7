/**
 * The daemon that forwards a node's loopback ports to the services on node1. See
 * docs/design/services.md.
 */
import { getErrorMessage } from "../../src/platform/base/index.ts";
import { type Runtime, Scope, waitForAbort } from "../../src/runtime/index.ts";
import { servicePorts, serviceTitles } from "../../src/services/index.ts";
import type { ProxyConfig } from "../cluster/service-daemons.ts";
import { forwardPort } from "./forward-port.ts";

/** Warnings are rate-limited because clients retry many times a second while a service is down. */
const warningIntervalMs = 10_000;

/** Runs until the signal is aborted. `runtime` must have the cluster's allow list. Rejects if a port is taken. */
export async function runServiceProxy(runtime: Runtime, configFile: string, signal: AbortSignal): Promise<void> {
  const { clock, fs, log, net } = runtime;
  const config: ProxyConfig = JSON.parse(Buffer.from(await fs.readFile(configFile)).toString());
  const { listenHost, targetHost } = config;
  await using scope = new Scope(runtime);
  for (const service of config.services) {
    const port = servicePorts[service];
    let warnedMs = -Infinity;
    const warn = (error: unknown): void => {
      if (clock.monotonicMs() - warnedMs < warningIntervalMs) return;
      warnedMs = clock.monotonicMs();
      log.warn(`Cannot reach ${serviceTitles[service]}: ${getErrorMessage(error)}`);
    };
    const forward = await forwardPort(net, targetHost, port, warn, { host: listenHost, port, isForHostsOnly: true });
    scope.defer(async () => await forward[Symbol.asyncDispose]());
    log.info(`Forwarding ${listenHost}:${port} to ${serviceTitles[service]} at ${targetHost}:${port}`);
  }
  await waitForAbort(signal);
}
