/** Drains a topology that nimbus is about to kill or rebalance, with the code that commands use, as its own client. */
import { getErrorMessage } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { NimbusClient } from "../client/index.ts";
import type { NimbusInfo } from "../cluster-state/index.ts";
import { StormConf } from "../conf/index.ts";
import { type DrainEvent, drainInactive, openSavepointContext, waitForMoves } from "../drain/index.ts";

interface OwnDrainContext {
  readonly runtime: Runtime;
  readonly conf: StormConf;
  readonly info: NimbusInfo;
  readonly signal: AbortSignal;
}

/**
 * Resolves with a function that waits until the workers that have moved since are running. Neither of them rejects,
 * because a broken topology must not block its own end.
 */
export async function drainInNimbus(context: OwnDrainContext, id: string): Promise<() => Promise<void>> {
  const { runtime, info, signal } = context;
  const { log } = runtime;
  const conf = new StormConf({ ...context.conf.values, "nimbus.seeds": [info.host], "nimbus.thrift.port": info.port });
  const withClient = async <T>(work: (client: NimbusClient) => Promise<T>): Promise<T | undefined> => {
    await using client = new NimbusClient({ runtime, conf, signal });
    return await work(client).catch((error: unknown) => {
      if (!signal.aborted) log.warn(`Could not drain ${id}: ${getErrorMessage(error)}`);
      return undefined;
    });
  };
  const onEvent = (event: DrainEvent): void => {
    if (event.type === "draining") log.info(`Draining ${id}`);
    else log.warn(event.type === "warning" ? event.text.en : `${id} has not finished its pending tuples in time`);
  };
  const before = await withClient(async (client) => {
    await using savepoints = openSavepointContext({ runtime, client, signal, onProgress: () => {} }, conf);
    return await drainInactive({ runtime, client, savepoints, signal, onEvent }, id);
  });
  return async () => {
    if (before !== undefined) await withClient((client) => waitForMoves({ runtime, client, signal }, before));
  };
}
