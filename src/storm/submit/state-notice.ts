/**
 * Finds out which components of a submitted topology go on where an earlier topology stopped (docs/design/state.md).
 */
import type { NimbusCalls } from "../client/index.ts";
import { getStreamName } from "../stateful/identity/index.ts";
import { type Conf, getStateKind, nameComponentSpecs, stateKeys, type TopologyDescription } from "../topology/index.ts";
import type { SubmitContext } from "./context.ts";
import type { MissingState } from "./missing-state.ts";
import type { StateOutcome } from "./states/submit-states.ts";

/** The lists of strings have ids of components, or names of Trident's streams. */
export interface StateNotice extends StateOutcome {
  /** They have run under this name before, and continue. */
  readonly resumed: readonly string[];
  /** They continue from the offsets of their Kafka group. */
  readonly kafka: readonly string[];
  /** These Trident streams continue, also after a fresh submit, since they write into the user's database. */
  readonly database: readonly string[];
  /** The files of its last run that the topology cannot use. If there is one, no component counts as continuing. */
  readonly missing: readonly MissingState[];
}

/**
 * Returns the conf that asks for a new state. `resetsOffsets`: see `stateKeys`.
 * Apache's nimbus only passes the generation on; ours chooses it by its own clock.
 */
export function createFreshConf(
  { runtime }: Pick<SubmitContext, "runtime">,
  isApache: boolean,
  resetsOffsets = false,
): Conf {
  const conf = isApache ? { [stateKeys.generation]: Math.floor(runtime.clock.nowMs()) } : { [stateKeys.fresh]: true };
  return resetsOffsets ? { ...conf, [stateKeys.resetsOffsets]: true } : conf;
}

/** Reports a `state` event for a topology that nimbus has taken. */
export async function reportState(
  { client, onEvent }: Pick<SubmitContext, "client" | "onEvent">,
  name: string,
  description: TopologyDescription,
  { isFresh, ...outcome }: StateOutcome & Pick<StateNotice, "missing"> & { readonly isFresh: boolean },
): Promise<void> {
  const keepsSomething = description.components.some(({ conf }) => stateKeys.kind in conf);
  const continuing = describeState(description, keepsSomething ? await fetchConf(client.calls, name) : {}, isFresh);
  const goesOn = outcome.start === "continued" && outcome.missing.length === 0;
  onEvent({
    type: "state",
    name,
    notice: { ...outcome, ...continuing, ...(!goesOn && { resumed: [], kafka: [], database: [] }) },
  });
}

async function fetchConf(calls: NimbusCalls, name: string): Promise<Conf> {
  const { id } = await calls.getTopologyInfoByName({ name });
  return JSON.parse(await calls.getTopologyConf({ id })) as Conf;
}

function describeState(
  { components }: TopologyDescription,
  topologyConf: Conf,
  isFresh: boolean,
): Pick<StateNotice, "resumed" | "kafka" | "database"> {
  const earlier = (topologyConf[stateKeys.earlierComponents] ?? []) as readonly string[];
  const listNames = (kinds: readonly ReturnType<typeof getStateKind>[], includesNew: boolean) =>
    components
      .filter(({ conf }) => kinds.includes(getStateKind({ ...topologyConf, ...conf })))
      .filter(({ id }) => includesNew || earlier.includes(id))
      .map((component) => getStreamName(component) ?? nameComponentSpecs(components).getName(component.id));
  return {
    resumed: listNames(["position", "keyed"], false),
    kafka: listNames(["kafka"], false),
    database: listNames(["database"], isFresh),
  };
}
