/** Rejects a rebalance that would lose a state or switch the tasks to a different state. */
import { listJavaMemoryStates } from "../../../platform/wire/thrift/index.ts";
import type { NimbusCalls } from "../../client/index.ts";
import { listStates } from "../../stateful/identity/index.ts";
import { type Conf, hidePassword } from "../../topology/index.ts";
import { fetchClusterConf, fetchRunningStates } from "./components.ts";
import { toLoss } from "./decide.ts";
import { rebalanceLossError, rebalanceMoveError, type StateLoss } from "./errors.ts";

/**
 * `conf` has the keys that the rebalance sets. Returns the losses that the user has accepted. Throws SL-STATE-LOSS and
 * SL-STATE-MISMATCH.
 */
export async function checkRebalance(
  calls: NimbusCalls,
  name: string,
  conf: Conf,
  acceptsLoss: boolean,
): Promise<StateLoss[]> {
  const running = await fetchRunningStates(calls, name);
  if (running === null) return checkJavaRebalance(calls, name, acceptsLoss);
  for (const state of running.states.filter(({ database }) => database !== null)) {
    const component = { ...state.component, conf: { ...state.component.conf, ...conf } };
    const next = listStates(name, [component]).find(({ identityPath }) => identityPath === state.identityPath);
    if (next?.form !== state.form || hidePassword(next.database) !== hidePassword(state.database))
      throw rebalanceMoveError(name, state);
  }
  const losses = running.states
    .filter(({ database }) => database === null && running.hasWorkers)
    .map((state) => toLoss("empty", state));
  if (losses.length > 0 && !acceptsLoss) throw rebalanceLossError(name, losses, false);
  return losses;
}

async function checkJavaRebalance(calls: NimbusCalls, name: string, acceptsLoss: boolean): Promise<StateLoss[]> {
  const summary = (await calls.getTopologySummaries()).find((each) => each.name === name);
  if (summary === undefined || summary.status === "KILLED" || summary.num_workers === 0) return [];
  const { id } = summary;
  const conf = { ...(await fetchClusterConf(calls)), ...(JSON.parse(await calls.getTopologyConf({ id })) as Conf) };
  const bolts = listJavaMemoryStates(await calls.getUserTopology({ id }), conf);
  const losses = bolts.map((bolt) => toLoss("empty", { name: bolt, database: null }));
  if (losses.length > 0 && !acceptsLoss) throw rebalanceLossError(name, losses, true);
  return losses;
}
