/**
 * Runs four event-time queries over a file with one event per line. The state "rows" counts how often each result row
 * was emitted, and the state "read" counts the events. The arguments are the file, the database and the number of
 * tasks.
 */
import type { TopologyDefinition } from "storm-lab";
import {
  ChangelogMapStateFactory,
  Count,
  DatabaseMapStateFactory,
  FileBatchSpout,
  type Stream,
  TridentTopology,
} from "storm-lab/trident";
import type { Event, Query } from "./model.ts";
import { addQuery, eventFields, toRowStream } from "./queries.ts";

export const latenessMs = 300;
const watermark = { latenessMs };

export const queries: readonly Query[] = [
  { ...watermark, kind: "windows", lengthMs: 2000, slideMs: 500 },
  { ...watermark, kind: "sessions", gapMs: 200 },
  { ...watermark, kind: "window-join", lengthMs: 200 },
  { ...watermark, kind: "interval-join", timeToLiveMs: 100 },
];

export default function runQueries([file = "", database = "", tasks = "1"]: readonly string[]): TopologyDefinition {
  const topology = new TridentTopology();
  const events = topology
    .newStream("events", new FileBatchSpout(file))
    .map((tuple) => JSON.parse(tuple.getString(0)) as Event, eventFields);
  events.persistentAggregate(new DatabaseMapStateFactory<number>(database, "read"), [], new Count(), ["read"]);
  const rows = queries.map((query) => {
    const results = addQuery(topology, events, query, new ChangelogMapStateFactory(database, query.kind));
    const own = toRowStream(topology, results.parallelismHint(Number(tasks)), query);
    return own.map((tuple) => [`${query.kind} ${tuple.getString(0)}`]);
  });
  topology
    .merge(...(rows as [Stream<"row">, ...Stream<"row">[]]))
    .groupBy(["row"])
    .persistentAggregate(new DatabaseMapStateFactory<number>(database, "rows"), [], new Count(), ["times"]);
  const conf = {
    "topology.workers": 2,
    "topology.message.timeout.secs": 5,
    "topology.max.spout.pending": 3,
    "topology.trident.batch.emit.interval.millis": 20,
  };
  return { name: "event-time", conf, topology: topology.build() };
}
