/** Kills running topologies that are being replaced, for `submit --replace`, `dev` and `quickstart`. */
import { NotAliveException } from "../../platform/wire/thrift/index.ts";
import { type Runtime, waitFor } from "../../runtime/index.ts";
import type { NimbusClient } from "../client/index.ts";
import type { Conf } from "../topology/index.ts";
import type { NameEvent, SubmitContext } from "./context.ts";
import { requireFreeName } from "./free-name.ts";

/** Receives the conf of a running topology, and returns true if that topology may be killed. */
export type ReplaceFilter = (runningConf: Conf) => boolean;

export interface ListedTopology {
  readonly name: string;
  readonly isKilled: boolean;
  readonly matches: boolean;
}

type Client = Pick<NimbusClient, "calls">;

const pollIntervalMs = 500;

/** True if a topology has this name, and `filter` accepts it. Without a filter, nothing is replaced. */
export async function canReplace(client: NimbusClient, name: string, filter?: ReplaceFilter): Promise<boolean> {
  if (filter === undefined) return false;
  const running = (await client.calls.getTopologySummaries()).find((topology) => topology.name === name);
  return running !== undefined && matchesFilter(client, running.id, filter);
}

/** Returns all topologies, each with the result of `filter`. */
export async function listWithMatches(client: Client, filter: ReplaceFilter): Promise<ListedTopology[]> {
  const summaries = await client.calls.getTopologySummaries();
  return Promise.all(
    summaries.map(async ({ id, name, status }) => ({
      name,
      isKilled: status === "KILLED",
      matches: await matchesFilter(client, id, filter),
    })),
  );
}

/** Immediately kills the topologies that `filter` accepts, except those in `kept`. Returns their names. */
export async function killMatching(
  client: Client,
  filter: ReplaceFilter,
  kept: readonly string[] = [],
): Promise<string[]> {
  const names = (await listWithMatches(client, filter))
    .filter(({ name, isKilled, matches }) => matches && !isKilled && !kept.includes(name))
    .map(({ name }) => name);
  for (const name of names) await killWithoutWait(client, name);
  return names;
}

/**
 * Kills the topologies that `filter` accepts, and waits until they are gone, for at most `timeoutMs`.
 * Returns the names of all others.
 */
export async function removeMatching(
  runtime: Runtime,
  client: Client,
  filter: ReplaceFilter,
  timeoutMs: number,
): Promise<string[]> {
  const wait = { what: "the end of the old topologies", intervalMs: pollIntervalMs, timeoutMs };
  let others: string[] = [];
  await waitFor(runtime, wait, async () => {
    const listed = await listWithMatches(client, filter);
    const old = listed.filter(({ matches }) => matches);
    others = listed.flatMap(({ matches, name }) => (matches ? [] : [name]));
    for (const { name, isKilled } of old) if (!isKilled) await killWithoutWait(client, name);
    return old.length === 0;
  });
  return others;
}

/** False if the topology has ended meanwhile. */
async function matchesFilter({ calls }: Client, id: string, filter: ReplaceFilter): Promise<boolean> {
  const conf = await calls.getTopologyConf({ id }).catch(ignoreNotAlive);
  return conf !== null && filter(JSON.parse(conf) as Conf);
}

/**
 * Kills the topology, and waits until its name is free. Call it after the new
 * code is uploaded and `validateReplacement` has passed, so that a failure leaves the old topology running. Throws
 * SL-TOPOLOGY-NAME-TAKEN.
 */
export async function killForReplacement(
  context: SubmitContext<NameEvent>,
  name: string,
  skipsDrain: boolean,
): Promise<void> {
  await killWithoutWait(context.client, name, skipsDrain);
  context.onEvent({ type: "killed", name });
  await requireFreeName(context, name);
}

/** Does nothing if the topology has ended meanwhile. */
export async function killWithoutWait({ calls }: Client, name: string, skipsDrain = true): Promise<void> {
  await calls.killTopologyWithOpts({ name, options: { wait_secs: 0, skips_drain: skipsDrain } }).catch(ignoreNotAlive);
}

/** Ignores NotAliveException, because a topology can disappear at any time. */
function ignoreNotAlive(error: unknown): null {
  if (NotAliveException.is(error)) return null;
  throw error;
}
