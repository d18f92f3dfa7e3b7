/** Ends a running topology, so that a new one can take its name: `submit --replace`. */
import { NotAliveException } from "../../platform/wire/thrift/index.ts";
import type { NimbusClient } from "../client/index.ts";
import type { Conf } from "../topology/index.ts";
import type { NameEvent, SubmitContext } from "./context.ts";
import { requireFreeName } from "./free-name.ts";

/** Gets the conf of the topology that has the name. True: it may be killed. */
export type ReplaceFilter = (runningConf: Conf) => boolean;

/** True if a topology has this name, and `filter` accepts it. Without a filter, nothing is replaced. */
export async function canReplace({ calls }: NimbusClient, name: string, filter?: ReplaceFilter): Promise<boolean> {
  if (filter === undefined) return false;
  const running = (await calls.getTopologySummaries()).find((topology) => topology.name === name);
  if (running === undefined) return false;
  const conf = await calls.getTopologyConf({ id: running.id }).catch(ignoreNotAlive);
  return conf !== null && filter(JSON.parse(conf) as Conf);
}

/**
 * Kills the topology without a wait for its pending tuples, and waits until its name is free. Call it after the new code is uploaded, so
 * that a failed upload leaves the old topology running. Throws SL-TOPOLOGY-NAME-TAKEN.
 */
export async function killForReplacement(context: SubmitContext<NameEvent>, name: string): Promise<void> {
  await context.client.calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } }).catch(ignoreNotAlive);
  context.onEvent({ type: "killed", name });
  await requireFreeName(context, name);
}

/** The topology may end by itself at any moment. */
export function ignoreNotAlive(error: unknown): null {
  if (NotAliveException.is(error)) return null;
  throw error;
}
