/** Queries the state that topologies store in ZooKeeper, for callers that must continue if there is no response. */
import { type Runtime, stretchTimeout, withTimeout } from "../../runtime/index.ts";
import { getTransactionalSettings, type StormConf } from "../conf/index.ts";
import type { TransactionalState } from "../topology/states.ts";

const queryTimeoutMs = 3000;

/** Runs `query` in a new session. Returns null if it fails or takes longer than 3 s. */
export async function queryTransactional<T>(
  runtime: Runtime,
  conf: StormConf,
  query: (state: TransactionalState) => Promise<T>,
): Promise<T | null> {
  const { TransactionalZnodes } = await import("../cluster-state/index.ts");
  const state = new TransactionalZnodes(runtime, {
    ...getTransactionalSettings(conf),
    connectionTimeoutMs: stretchTimeout(runtime.timers, queryTimeoutMs),
    skipsSlowServers: true,
  });
  const response = await awaitStateQuery(runtime, query(state));
  await state.close();
  return response;
}

/** Waits for a query in an existing session. Returns null if it fails or takes longer than 3 s. */
export function awaitStateQuery<T>({ timers }: Runtime, response: Promise<T>): Promise<T | null> {
  return withTimeout<T | null>(timers, stretchTimeout(timers, queryTimeoutMs), response, () => null).catch(() => null);
}
