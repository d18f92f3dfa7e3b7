/**
 * Finds out which components of a submitted topology resume where an earlier topology stopped (docs/design/state.md).
 */
import type { NimbusCalls } from "../client/index.ts";
import { getStreamName } from "../stateful/identity/index.ts";
import { type Conf, getStateKind, nameComponentSpecs, stateKeys, type TopologyDescription } from "../topology/index.ts";
import type { StateNotice, StateOutcome, SubmitContext } from "./context.ts";

export interface SubmittedStates extends StateOutcome, Pick<StateNotice, "missing"> {
  /** The names of the sources that had a stored position. Null if ZooKeeper wasn't asked. */
  readonly started: ReadonlySet<string> | null;
}

/**
 * Returns the settings that request a fresh state. For `resetsOffsets`, see `stateKeys`. Apache's nimbus uses the given
 * generation, whereas storm-lab's derives one from its own clock.
 */
export function createFreshConf(
  { runtime }: Pick<SubmitContext, "runtime">,
  isApache: boolean,
  resetsOffsets = false,
): Conf {
  const conf = isApache ? { [stateKeys.generation]: Math.floor(runtime.clock.nowMs()) } : { [stateKeys.fresh]: true };
  return resetsOffsets ? { ...conf, [stateKeys.resetsOffsets]: true } : conf;
}

/** Reports a `state` event for a topology that nimbus has accepted. */
export async function reportState(
  { client, onEvent }: Pick<SubmitContext, "client" | "onEvent">,
  name: string,
  description: TopologyDescription,
  { isFresh, started, ...outcome }: SubmittedStates & { readonly isFresh: boolean },
): Promise<void> {
  const goesOn = outcome.start === "continued" && outcome.missing.length === 0;
  const continuing =
    goesOn && description.components.some(({ conf }) => stateKeys.kind in conf)
      ? describeState(description, await fetchConf(client.calls, name), isFresh, started)
      : { resumed: [], kafka: [], database: [] };
  onEvent({ type: "state", name, notice: { ...outcome, ...continuing } });
}

async function fetchConf(calls: NimbusCalls, name: string): Promise<Conf> {
  const { id } = await calls.getTopologyInfoByName({ name });
  return JSON.parse(await calls.getTopologyConf({ id })) as Conf;
}

function describeState(
  { components }: TopologyDescription,
  topologyConf: Conf,
  isFresh: boolean,
  started: SubmittedStates["started"],
): Pick<StateNotice, "resumed" | "kafka" | "database"> {
  const earlier = (topologyConf[stateKeys.earlierComponents] ?? []) as readonly string[];
  // A Trident stream's position is stored under its name, whereas its component's id is only a number in the graph.
  const hasRunBefore = (component: TopologyDescription["components"][number]) => {
    const stream = getStreamName(component);
    return stream === undefined || started === null ? earlier.includes(component.id) : !isFresh && started.has(stream);
  };
  const listNames = (kinds: readonly ReturnType<typeof getStateKind>[], includesNew: boolean) =>
    components
      .filter(({ conf }) => kinds.includes(getStateKind({ ...topologyConf, ...conf })))
      .filter((component) => includesNew || hasRunBefore(component))
      .map((component) => getStreamName(component) ?? nameComponentSpecs(components).getName(component.id));
  return {
    resumed: listNames(["position", "keyed"], false),
    kafka: listNames(["kafka"], false),
    database: listNames(["database"], isFresh),
  };
}
