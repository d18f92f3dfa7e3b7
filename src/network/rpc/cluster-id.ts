/**
 * Finds out whose nimbus is at an address. A stopped cluster leaves its ports free, and on a shared server
 * another one may take them.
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
  /** The seed that has answered, as `host:port`. */
  readonly address: string;
  /** Null means that `up` has not made its cluster. */
  readonly clusterId: string | null;
}

/** Most commands wait for this answer first, and some must work without nimbus. */
const timeoutMs = 1500;

/** Asks all seeds at once, and returns the first answer. Returns null if none has answered in time. Never rejects. */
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
