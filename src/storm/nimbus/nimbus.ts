/**
 * Starts the nimbus daemon. It can be killed at any moment and started again. It opens its port first, so that two on one machine notice
 * each other. Then it connects to ZooKeeper, loads its blobs, and joins the line for leadership.
 */

import { servePages } from "../../network/http/index.ts";
import { createMetricsPage } from "../../network/metrics/index.ts";
import { serveThrift } from "../../network/rpc/index.ts";
import { Nimbus } from "../../platform/wire/thrift/index.ts";
import { listenHost } from "../../runtime/index.ts";
import { stormVersion } from "../cluster-state/index.ts";
import { countCalls } from "./metrics/call-counts.ts";
import type { NimbusOptions } from "./nimbus-context.ts";
import { NimbusDaemon } from "./nimbus-daemon.ts";
import { Readiness } from "./readiness.ts";
import { readSettings } from "./settings.ts";

export interface RunningNimbus {
  /** The port that it listens on. */
  readonly port: number;
  /** True while it leads, as far as ZooKeeper has confirmed. */
  readonly leads: boolean;
  /** Rejects when it cannot go on; resolves after `stop`. */
  readonly ended: Promise<void>;
  stop(): Promise<void>;
}

/**
 * Resolves when it listens. It answers calls and joins the line for leadership as soon as ZooKeeper is there, however long that takes.
 * Throws SL-RPC-LISTEN and SL-HTTP-LISTEN.
 */
export async function startNimbus(options: NimbusOptions): Promise<RunningNimbus> {
  const { runtime, conf } = options;
  const settings = readSettings(conf);
  const readiness = new Readiness(runtime, settings.connectionTimeoutMs);
  const own = conf.get("storm.local.hostname");
  const host = typeof own === "string" ? own : options.hostName;
  const listened = typeof own === "string" ? listenHost(own) : null;
  const calls = countCalls(readiness.handlers());
  const server = await serveThrift({
    runtime,
    ...(listened === null ? {} : { host: listened }),
    port: settings.port,
    service: Nimbus,
    handlers: calls.handlers,
    limits: { maxFrameBytes: settings.maxFrameBytes },
  });
  const info = { host, port: server.port, tlsPort: 0 };
  runtime.log.info(`Starting nimbus server for storm version '${stormVersion}' at ${info.host}:${info.port}`);
  const opened: AsyncDisposable[] = [server];
  const close = async () => void (await Promise.all(opened.map((listener) => listener[Symbol.asyncDispose]())));
  let daemon: NimbusDaemon | null = null;
  try {
    if (settings.metrics !== null) {
      const page = createMetricsPage(runtime, async () => [
        calls.family(),
        ...((await daemon?.collectFamilies()) ?? []),
      ]);
      opened.push(await servePages(runtime, { name: "Nimbus' metrics", ...settings.metrics }, { "/metrics": page }));
    }
    daemon = new NimbusDaemon(options, settings, info);
  } catch (error) {
    await close();
    throw error;
  }
  return toRunningNimbus(daemon, server.port, daemon.run(readiness, close));
}

function toRunningNimbus(daemon: NimbusDaemon, port: number, ended: Promise<void>): RunningNimbus {
  ended.catch(() => undefined);
  return {
    port,
    get leads() {
      return daemon.leads;
    },
    ended,
    async stop() {
      await daemon.stop();
      await ended;
    },
  };
}
