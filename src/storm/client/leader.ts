/**
 * Finds the leader nimbus by asking the seeds for the host and port that the leader has registered. Source: Storm's
 * NimbusClient.Builder, 2.8.
 */

import { connectThrift, type ThriftClient } from "../../network/rpc/index.ts";
import { isStormLabError } from "../../platform/base/index.ts";
import { Nimbus, type NimbusSummary } from "../../platform/wire/thrift/index.ts";
import { pause, type Runtime, withTimeout } from "../../runtime/index.ts";
import type { StormConf } from "../conf/index.ts";
import { listNimbusSeeds, type NimbusAddress, resolveNimbus } from "../conf/nimbus-addresses.ts";
import { leaderNotFoundError, type SeedFailure } from "./leader-errors.ts";
import { completeCalls, fetchLeader } from "./old-nimbus.ts";
import { type RetryRule, retryDelayMs } from "./retry-delays.ts";

export type NimbusConnection = ThriftClient<typeof Nimbus.methods>;

export interface Leader {
  readonly host: string;
  readonly port: number;
  /** The leader's version of Storm, such as `1.1.1`. */
  readonly version: string;
  readonly connection: NimbusConnection;
  /** The connection's calls, including those that its version lacks. */
  readonly calls: NimbusConnection["calls"];
}

export interface LeaderSearch {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly retry: RetryRule;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /** Called with the latest error before each retry delay. */
  readonly onRetry: (error: Error, delayMs: number) => void;
}

const connectTimeoutMs = 5_000;
/** How long a seed may be silent before the next one is asked too. A frozen nimbus still accepts connections. */
const hedgeDelayMs = 500;

/** Rejects with SL-NIMBUS-LEADER-NOT-FOUND, with SL-RPC-ABORTED, or with an error that concerns all seeds. */
export async function findLeader(search: LeaderSearch): Promise<Leader> {
  for (let retry = 0; ; retry++) {
    const found = await querySeeds(search);
    if ("connection" in found) return found;
    const error = leaderNotFoundError(search.conf.getStrings("nimbus.seeds"), found);
    if (retry >= search.retry.times) throw error;
    const delayMs = retryDelayMs(search.retry, retry, search.runtime.random);
    search.onRetry(error, delayMs);
    await pause(search.runtime.timers, delayMs, search.signal);
    search.signal.throwIfAborted();
  }
}

/** Returns the first leader that a seed reports, or else the failures in the order of the seeds. */
async function querySeeds(search: LeaderSearch): Promise<Leader | SeedFailure[]> {
  const first = Promise.withResolvers<Leader>();
  let isOver = false;
  const query = async (seed: NimbusAddress): Promise<SeedFailure[]> => {
    const found = await querySeed(search, seed);
    if (!("connection" in found)) return [found];
    if (isOver) await found.connection.close();
    isOver = true;
    first.resolve(found);
    return [];
  };
  const queries: Promise<SeedFailure[]>[] = [];
  try {
    for (const seed of listNimbusSeeds(search.conf)) {
      if (queries.length > 0)
        await withTimeout<unknown>(
          search.runtime.timers,
          hedgeDelayMs,
          Promise.race([first.promise, ...queries.slice(-1)]),
          () => {},
        );
      if (isOver) break;
      const asking = query(seed);
      asking.catch(first.reject);
      queries.push(asking);
    }
    return await Promise.race([first.promise, Promise.all(queries).then((failures) => failures.flat())]);
  } finally {
    isOver = true;
  }
}

async function querySeed(search: LeaderSearch, { host, port }: NimbusAddress): Promise<Leader | SeedFailure> {
  const seed = `${host}:${port}`;
  let leader: SeedFailure["leader"] = null;
  let connection: NimbusConnection | null = null;
  try {
    connection = await connect(search, host, port);
    const response = await fetchLeader(connection.calls, { timeoutMs: connectTimeoutMs });
    const reachable = resolveNimbus(search.conf, response);
    if (reachable.host === host && reachable.port === port) return toLeader(response, connection);
    await connection.close();
    leader = { name: `${response.host}:${response.port}`, address: `${reachable.host}:${reachable.port}` };
    return toLeader(response, await connect(search, reachable.host, reachable.port));
  } catch (error) {
    await connection?.close();
    search.signal.throwIfAborted();
    if (isStormLabError(error, "SL-NOT-ALLOWED") || isStormLabError(error, "SL-STORM-VERSION")) throw error;
    const cause = error instanceof Error ? error.cause : null;
    // Rethrow a non-retriable error, because it would affect every seed and has its own hint.
    if (isStormLabError(cause) && !cause.retriable) throw cause;
    return { seed, leader, error };
  }
}

function toLeader({ host, port, version }: NimbusSummary, connection: NimbusConnection): Leader {
  return { host, port, version, connection, calls: completeCalls(connection.calls, version) };
}

function connect({ runtime, signal, timeoutMs }: LeaderSearch, host: string, port: number): Promise<NimbusConnection> {
  return connectThrift({ runtime, host, port, service: Nimbus, connectTimeoutMs, timeoutMs, signal });
}
