/** Finds out which components of a submitted topology go on where an earlier topology stopped (docs/decisions/077). */
import type { NimbusCalls } from "../client/index.ts";
import { type Conf, countTasks, getStateKind, stateKeys, type TopologyDescription } from "../topology/index.ts";
import type { SubmitContext } from "./context.ts";
import { type EarlierFiles, findMissingStates, type MissingState } from "./missing-state.ts";

/** The lists of strings have ids of components. */
export interface StateNotice {
  /** They have run under this name before, and continue. */
  readonly resumed: readonly string[];
  /** They continue if their database has a state of this name. Nimbus knows of none, but a database outlives a cluster. */
  readonly maybeResumed: readonly string[];
  /** They continue from the offsets of their Kafka group, also after a fresh submit. */
  readonly kafka: readonly string[];
  /** These Trident streams continue, also after a fresh submit, since they write into the user's database. */
  readonly database: readonly string[];
  /** Stateful bolts whose state began with another number of tasks. */
  readonly resized: readonly { readonly id: string; readonly before: number; readonly now: number }[];
  /** The files of its last run that the topology cannot use. If there is one, no component counts as continuing. */
  readonly missing: readonly MissingState[];
}

/** Returns the conf that asks for a new state. Apache's nimbus only passes the generation on; ours chooses it by its own clock. */
export function createFreshConf({ runtime }: Pick<SubmitContext, "runtime">, isApache: boolean): Conf {
  return isApache ? { [stateKeys.generation]: Math.floor(runtime.clock.nowMs()) } : { [stateKeys.fresh]: true };
}

/** Reports a `state` event for a topology that nimbus has taken, if any of its components continues. */
export async function reportState(
  { client, onEvent }: Pick<SubmitContext, "client" | "onEvent">,
  name: string,
  description: TopologyDescription,
  { isFresh, earlier }: { readonly isFresh: boolean; readonly earlier: EarlierFiles },
): Promise<void> {
  if (!description.components.some(({ conf }) => stateKeys.kind in conf)) return;
  const conf = await fetchConf(client.calls, name);
  const missing = findMissingStates(earlier, description, conf, isFresh);
  const continuing = describeState(description, conf, isFresh);
  const withoutState = { resumed: [], maybeResumed: [], database: [], resized: [] };
  const notice = { ...continuing, ...(missing.length === 0 ? {} : withoutState), missing };
  if (Object.values(notice).some((list) => list.length > 0)) onEvent({ type: "state", name, notice });
}

async function fetchConf(calls: NimbusCalls, name: string): Promise<Conf> {
  const { id } = await calls.getTopologyInfoByName({ name });
  return JSON.parse(await calls.getTopologyConf({ id })) as Conf;
}

function describeState(
  { components }: TopologyDescription,
  topologyConf: Conf,
  isFresh: boolean,
): Omit<StateNotice, "missing"> {
  const earlier = new Map(Object.entries((topologyConf[stateKeys.earlierTasks] ?? {}) as Record<string, number>));
  const all = components.map(({ id, conf: own, parallelismHint }) => {
    const conf = { ...topologyConf, ...own };
    return { id, kind: getStateKind(conf), before: earlier.get(id), now: countTasks(parallelismHint, conf) };
  });
  const listIds = (test: (each: (typeof all)[number]) => boolean) => all.filter(test).map(({ id }) => id);
  return {
    resumed: listIds(({ kind, before }) => (kind === "position" || kind === "keyed") && before !== undefined),
    maybeResumed: listIds(({ kind, before }) => kind === "keyed" && before === undefined && !isFresh),
    kafka: listIds(({ kind, before }) => kind === "kafka" && (isFresh || before !== undefined)),
    database: listIds(({ kind, before }) => kind === "database" && (isFresh || before !== undefined)),
    resized: all.flatMap(({ id, kind, before, now }) =>
      kind === "keyed" && before !== undefined && before !== now ? [{ id, before, now }] : [],
    ),
  };
}
