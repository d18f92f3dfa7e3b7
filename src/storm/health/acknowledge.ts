/** Lists and acknowledges the errors that may have changed the results of one topology. */
import type { Runtime } from "../../runtime/index.ts";
import type { NimbusCalls } from "../client/index.ts";
import { getTransactionalSettings, type StormConf } from "../conf/index.ts";
import { clearLastingErrors } from "../topology/states.ts";
import type { Problem } from "./problem.ts";
import { findLastingProblems } from "./result-rules.ts";
import { queryTransactional } from "./state-query.ts";
import { fetchTopologyFacts } from "./topology-facts.ts";

export interface ClusterClient {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly calls: NimbusCalls;
}

/** Rejects with the errors of nimbus. */
export async function fetchLastingProblems({ runtime, conf, calls }: ClusterClient, name: string): Promise<Problem[]> {
  const summary = await calls.getTopologySummaryByName({ name });
  return findLastingProblems(
    await fetchTopologyFacts(calls, (query) => queryTransactional(runtime, conf, query), summary),
  );
}

/**
 * Acknowledges problems so that they are no longer shown, and returns them. Rejects with nimbus or ZooKeeper errors.
 */
export async function acknowledgeProblems({ runtime, conf, calls }: ClusterClient, name: string): Promise<Problem[]> {
  const { TransactionalZnodes } = await import("../cluster-state/index.ts");
  const state = new TransactionalZnodes(runtime, { ...getTransactionalSettings(conf), skipsSlowServers: true });
  try {
    const facts = await fetchTopologyFacts(
      calls,
      (query) => query(state),
      await calls.getTopologySummaryByName({ name }),
    );
    const { id: topologyId, losses = [], errors } = facts.info;
    const errorTimeSecs = Math.max(0, ...[...errors.values()].flat().map(({ error_time_secs }) => error_time_secs));
    const acknowledged = { topologyId, losses, errorTimeSecs };
    await clearLastingErrors(state, name, { errors: facts.lasting?.errors ?? {}, acknowledged });
    return findLastingProblems(facts);
  } finally {
    await state.close();
  }
}
