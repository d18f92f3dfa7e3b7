/** Ends a running topology, so that a new one can take its name: `submit --replace`. */
import { NotAliveException } from "../../platform/wire/thrift/index.ts";
import type { NimbusClient } from "../client/index.ts";
import type { Conf } from "../topology/index.ts";
import type { NameEvent, SubmitContext } from "./context.ts";
import { requireFreeName } from "./free-name.ts";

/** Gets the conf of the topology that has the name. True: it may be killed. */
export type ReplaceFilter = (runningConf: Conf) => boolean;

/** True if a topology has this name, and `filter` accepts it. Without a filter, nothing is replaced. */
export async function canReplace(client: NimbusClient, name: string, filter?: ReplaceFilter): Promise<boolean> {
  if (filter === undefined) return false;
  const running = (await client.calls.getTopologySummaries()).find((topology) => topology.name === name);
  return running !== undefined && matchesFilter(client, running.id, filter);
}

/** False if the topology has ended meanwhile. */
export async function matchesFilter({ calls }: NimbusClient, id: string, filter: ReplaceFilter): Promise<boolean> {
  const conf = await calls.getTopologyConf({ id }).catch(ignoreNotAlive);
  return conf !== null && filter(JSON.parse(conf) as Conf);
}

/**
 * Kills the topology without a wait for its pending tuples, and waits until its name is free. Call it after the new code is uploaded, so
 * that a failed upload leaves the old topology running. Throws SL-TOPOLOGY-NAME-TAKEN.
 */
export async function killForReplacement(context: SubmitContext<NameEvent>, name: string): Promise<void> {
  await killWithoutWait(context.client, name);
  context.onEvent({ type: "killed", name });
  await requireFreeName(context, name);
}

/** Does nothing if the topology has ended meanwhile. */
export async function killWithoutWait({ calls }: NimbusClient, name: string): Promise<void> {
  await calls.killTopologyWithOpts({ name, options: { wait_secs: 0 } }).catch(ignoreNotAlive);
}

/** The topology may end by itself at any moment. */
function ignoreNotAlive(error: unknown): null {
  if (NotAliveException.is(error)) return null;
  throw error;
}
