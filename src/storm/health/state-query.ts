/** Reads what topologies keep in ZooKeeper, for callers that must go on without an answer. */
import { type Runtime, stretchTimeout, withTimeout } from "../../runtime/index.ts";
import { getTransactionalSettings, type StormConf } from "../conf/index.ts";
import type { TransactionalState } from "../topology/states.ts";

const queryTimeoutMs = 3000;

/** Runs `query` in a session of its own. Null means that it has failed, or has not ended within 3 s. */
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
  const answer = await awaitStateQuery(runtime, query(state));
  await state.close();
  return answer;
}

/** Waits for a query in a session that is open already. Null means the same as above. */
export function awaitStateQuery<T>({ timers }: Runtime, answer: Promise<T>): Promise<T | null> {
  return withTimeout<T | null>(timers, stretchTimeout(timers, queryTimeoutMs), answer, () => null).catch(() => null);
}
