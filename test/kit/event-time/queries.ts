/** Builds the queries of model.ts with Trident. */
import {
  type CombinerAggregator,
  Duration,
  type EventTimeStream,
  type MapState,
  type StateFactory,
  type Stream,
  type TridentTopology,
} from "storm-lab/trident";
import { isJoin, type Query } from "./model.ts";

export const eventFields = ["key", "time", "partition", "side", "id"];

/** Mutates its first argument, to expose a value that is wrongly shared between windows. */
const collectIds: CombinerAggregator<number[]> = {
  init: (tuple) => [tuple.getNumber(0)],
  combine: (first, second) => {
    for (const id of second) first.push(id);
    return first;
  },
  zero: () => [],
};

/** Adds the query to the topology. The stream `events` must have the fields `eventFields`. */
export function addQuery(
  topology: TridentTopology,
  events: Stream,
  query: Query,
  state: StateFactory<MapState<unknown>>,
): EventTimeStream {
  const time = {
    timeField: "time",
    partitionFields: ["partition"],
    allowedLateness: Duration.of(query.latenessMs),
    idleTimeout: Duration.of(query.idleMs ?? 86_400_000),
    ...(query.rewindTo !== undefined && { rewindTo: query.rewindTo }),
  };
  if (query.kind === "windows" || query.kind === "sessions") {
    const windows =
      query.kind === "windows"
        ? {
            ...time,
            offset: Duration.of(query.offsetMs ?? 0),
            length: Duration.of(query.lengthMs),
            slide: Duration.of(query.slideMs),
          }
        : { ...time, sessionGap: Duration.of(query.gapMs) };
    return events.groupBy(["key"]).windowAggregate(windows, state, ["id"], collectIds, ["ids"]);
  }
  const getSide = (side: number) => ({
    stream: events.filter((tuple) => tuple.getNumberByField("side") === side),
    keyFields: ["key"],
  });
  const fields = ["key", ...["left", "right"].flatMap((side) => eventFields.slice(1).map((name) => `${side}-${name}`))];
  const join = (limit: Parameters<TridentTopology["persistentJoin"]>[1]) =>
    topology.persistentJoin([getSide(0), getSide(1)], limit, state, fields);
  if (query.kind === "endless-join") return join(null);
  if (query.kind === "window-join")
    return join({ ...time, offset: Duration.of(query.offsetMs ?? 0), length: Duration.of(query.lengthMs) });
  return join({ ...time, timeToLive: Duration.of(query.timeToLiveMs) });
}

/** Returns the results and the late tuples as one stream of the model's rows. */
export function toRowStream(topology: TridentTopology, results: EventTimeStream, query: Query): Stream<"row"> {
  const late = (isJoin(query) ? ([0, 1] as const) : ([0] as const)).map((input) =>
    results.lateStream(input).map(({ values }) => [formatLate(values)], ["row"]),
  );
  return topology.merge(
    results.map(({ values }) => [formatResult(query, values)], ["row"]),
    ...late,
  );
}

export function formatResult(query: Query, values: readonly unknown[]): string {
  if (isJoin(query)) return JSON.stringify([values[0], values[4], values[8]]);
  return JSON.stringify([...values.slice(0, 3), (values[3] as number[]).toSorted((a, b) => a - b)]);
}

export function formatLate(values: readonly unknown[]): string {
  return JSON.stringify(["late", values[4]]);
}
