/** The daemon that forwards the services' ports to the servers on node1. See docs/design/services.md. */
import { getErrorMessage } from "../../src/platform/base/index.ts";
import { resolve } from "../../src/platform/base/paths.ts";
import { type Runtime, Scope, waitForAbort } from "../../src/runtime/index.ts";
import { serviceTitles } from "../../src/services/index.ts";
import { forwardService } from "../../src/services/start/forward-service.ts";
import type { ProxyForward } from "../cluster/service-daemons.ts";

/** Warnings are rate-limited because clients retry many times a second while a service is down. */
const warningIntervalMs = 10_000;

/** Runs until the signal is aborted. `runtime` must have the cluster's allow list. Rejects if a port is taken. */
export async function runServiceProxy(runtime: Runtime, configFile: string, signal: AbortSignal): Promise<void> {
  const { clock, fs, log } = runtime;
  const forwards: ProxyForward[] = JSON.parse(Buffer.from(await fs.readFile(configFile)).toString());
  await using scope = new Scope(runtime);
  for (const { service, port, listenHost, target } of forwards) {
    let warnedMs = -Infinity;
    const onError = (error: unknown): void => {
      if (clock.monotonicMs() - warnedMs < warningIntervalMs) return;
      warnedMs = clock.monotonicMs();
      log.warn(`Cannot reach ${serviceTitles[service]}: ${getErrorMessage(error)}`);
    };
    const host = "host" in target ? target.host : resolve(configFile, "../..", target.socket);
    const from = { host: listenHost, port };
    await forwardService(runtime, scope, { service, from, target: { host, port }, onError });
    log.info(
      `Forwarding ${listenHost}:${port} to ${serviceTitles[service]} at ${"host" in target ? `${host}:${port}` : host}`,
    );
  }
  await waitForAbort(signal);
}
