/**
 * A small event-time topology for testing `storm-lab check`. The first argument is the kind of query. If the second is
 * `memory`, the query's state is in memory, and is lost when a worker dies.
 */
import type { TopologyDefinition } from "storm-lab";
import {
  ChangelogMapStateFactory,
  Count,
  FixedBatchSpout,
  MemoryMapStateFactory,
  TridentTopology,
} from "storm-lab/trident";
import type { Event, Query } from "../event-time/model.ts";
import { addQuery, eventFields, toRowStream } from "../event-time/queries.ts";

const watermark = { latenessMs: 1 };
const queries: readonly Query[] = [
  { ...watermark, kind: "windows", lengthMs: 10, slideMs: 5 },
  { ...watermark, kind: "sessions", gapMs: 5 },
  { ...watermark, kind: "interval-join", timeToLiveMs: 8 },
];

/**
 * Each event is a key and a time. Batches have three events, so windows, sessions and join pairs span several batches.
 * `a0` is a late event.
 */
const keysAndTimes = "a1 b2 a4 a7 b8 b9 a16 a17 b19 b20 a0 a22".split(" ");
const events = keysAndTimes.map((text, id): Event => [text[0], Number(text.slice(1)), 0, id % 2, id]);

export default function checkedQuery([kind, storage]: readonly string[]): TopologyDefinition {
  const query = queries.find((each) => each.kind === kind) as Query;
  const database = "sqlite:/data/events.db";
  const state =
    storage === "memory" ? new MemoryMapStateFactory("open") : new ChangelogMapStateFactory(database, "open");
  const topology = new TridentTopology();
  const source = topology.newStream("events", new FixedBatchSpout(eventFields, 3, ...events));
  toRowStream(topology, addQuery(topology, source, query, state).parallelismHint(2), query)
    .groupBy(["row"])
    .persistentAggregate(new ChangelogMapStateFactory<number>(database, "rows"), [], new Count(), ["times"]);
  return { name: "checked", topology: topology.build() };
}
