/**
 * Identifies the cluster that a nimbus belongs to. On a shared server, another cluster may take a stopped cluster's
 * ports.
 */

import { Nimbus } from "../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { connectThrift } from "./connect.ts";

/**
 * `up` writes this key into the storm.yaml of the daemons and of the clients.
 * The nimbus of either engine returns it with its conf.
 */
export const clusterIdKey = "storm-lab.cluster.id";

interface Seed {
  readonly host: string;
  readonly port: number;
}

interface AnsweringNimbus {
  /** The seed that responded, as `host:port`. */
  readonly address: string;
  /** Null if the cluster was not created by `up`. */
  readonly clusterId: string | null;
}

/** Kept short, because most commands wait for this query first, and some must work without nimbus. */
const timeoutMs = 1500;

/** Queries all seeds in parallel and returns the first response, or null on timeout. Never rejects. */
export async function fetchClusterId(runtime: Runtime, seeds: readonly Seed[]): Promise<AnsweringNimbus | null> {
  const ended = new AbortController();
  const limits = { connectTimeoutMs: timeoutMs, timeoutMs, signal: ended.signal };
  const ask = async ({ host, port }: Seed): Promise<AnsweringNimbus> => {
    await using nimbus = await connectThrift({ runtime, host, port, service: Nimbus, ...limits });
    const id = (JSON.parse(await nimbus.calls.getNimbusConf()) as Readonly<Record<string, unknown>>)[clusterIdKey];
    return { address: `${host}:${port}`, clusterId: typeof id === "string" ? id : null };
  };
  try {
    return await Promise.any(seeds.map(ask));
  } catch {
    return null;
  } finally {
    ended.abort();
  }
}
