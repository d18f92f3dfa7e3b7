/**
 * Adapts a topology's groupings for Apache Storm, where each component is a subprocess and the Java worker normally
 * routes its tuples. If the choice of task affects the result, the subprocess routes the tuples itself, and Storm sees
 * a direct grouping (docs/design/multilang.md). This code is pure.
 */
import type { Conf } from "./config.ts";
import type { ComponentSpec, InputSpec, TopologyDescription } from "./description.ts";
import { type GroupingSpec, groupingProperties, type StreamId } from "./groupings.ts";

export const subprocessKeys = {
  /** In a component's conf: the `SubprocessStream`s that it emits or reads. `submit` sets it for Apache Storm. */
  streams: "storm-lab.multilang.streams",
  /** In a component's conf: true if the component uses the task ids that `emit` returns. */
  needsTaskIds: "storm-lab.multilang.task.ids",
  /** In a spout's conf: the id of a stream on which it emits while it is inactive. */
  inactiveStream: "storm-lab.multilang.inactive.stream",
  /** In a component's conf: true for an external program, which `storm-lab component` merely launches. */
  isProgram: "storm-lab.multilang.program",
} as const;

export interface SubprocessStream extends StreamId {
  /**
   * True if storm-lab runs the source and all subscribers, so that values that JSON would alter can be sent encoded.
   */
  readonly isEncoded: boolean;
  /**
   * The user's grouping of each reader, if the source chooses the tasks.
   * An empty list means that Storm's worker chooses them.
   */
  readonly groupings: readonly (readonly [readerId: string, grouping: GroupingSpec])[];
}

export function isProgram({ shell, conf }: ComponentSpec): boolean {
  return shell !== undefined || conf[subprocessKeys.isProgram] === true;
}

/** `conf` is a component's conf. */
export function listSubprocessStreams(conf: Conf): readonly SubprocessStream[] {
  return (conf[subprocessKeys.streams] ?? []) as readonly SubprocessStream[];
}

/** Returns the description that Apache Storm gets. */
export function toSubprocessDescription(description: TopologyDescription): TopologyDescription {
  const streams = description.components.flatMap((source) => planStreams(source, description));
  const components = description.components.map((spec) => {
    const own = streams.filter(
      (stream) => stream.componentId === spec.id || spec.inputs.some((input) => isSameStream(input, stream)),
    );
    const inputs = spec.inputs.map((input): InputSpec => {
      return findUserGrouping(own, spec.id, input) === undefined ? input : { ...input, grouping: { type: "direct" } };
    });
    return own.length === 0 ? spec : { ...spec, inputs, conf: { ...spec.conf, [subprocessKeys.streams]: own } };
  });
  return { ...description, components };
}

/** Undoes `toSubprocessDescription` for one component. */
export function restoreGroupings(spec: ComponentSpec): ComponentSpec {
  const { [subprocessKeys.streams]: streams, ...conf } = spec.conf;
  if (streams === undefined) return spec;
  const own = listSubprocessStreams(spec.conf);
  const inputs = spec.inputs.map((input) => ({
    ...input,
    grouping: findUserGrouping(own, spec.id, input) ?? input.grouping,
  }));
  return { ...spec, inputs, conf };
}

/** Returns the user's original grouping, or undefined if it was passed to Storm unchanged. */
export function findUserGrouping(
  streams: readonly SubprocessStream[],
  readerId: string,
  stream: StreamId,
): GroupingSpec | undefined {
  return streams.find((each) => isSameStream(each, stream))?.groupings.find(([id]) => id === readerId)?.[1];
}

function planStreams(source: ComponentSpec, { components }: TopologyDescription): SubprocessStream[] {
  if (isProgram(source)) return [];
  return Object.keys(source.streams).flatMap((streamId) => {
    const stream = { componentId: source.id, streamId };
    const readers = components.flatMap((reader) =>
      reader.inputs.filter((input) => isSameStream(input, stream)).map(({ grouping }) => ({ reader, grouping })),
    );
    // Storm refuses a plain emit if one reader has a direct grouping, so the source chooses for all readers of a
    // stream, or for none.
    const isChosen =
      source.conf[subprocessKeys.needsTaskIds] === true ||
      readers.some(({ grouping }) => groupingProperties[grouping.type].isChosenBySource);
    const groupings = isChosen ? readers.map(({ reader, grouping }) => [reader.id, grouping] as const) : [];
    return [{ ...stream, isEncoded: !readers.some(({ reader }) => isProgram(reader)), groupings }];
  });
}

function isSameStream(a: StreamId, b: StreamId): boolean {
  return a.componentId === b.componentId && a.streamId === b.streamId;
}
