/**
 * The six queries in Trident, exactly once on disk, with no conf. The arguments are a `Query` as JSON, and a folder.
 * ../flink/window-job.java has the same for Flink.
 */
import { join } from "node:path";
import {
  ChangelogMapStateFactory,
  type CombinerAggregator,
  Count,
  Duration,
  type Stream,
  TridentTopology,
} from "storm-lab/trident";
import {
  auctionKind,
  bidKind,
  campaignOfAd,
  chooseBetter,
  computeChecksum,
  isLocalState,
  lagMs,
  personKind,
  type Ranked,
} from "./events.ts";
import { measureWaitMs, type Query, type QueryName, type QueryResult } from "./query.ts";
import { addEvents, tasks } from "./sources.ts";

interface Parts {
  readonly query: Query;
  readonly topology: TridentTopology;
  readonly events: Stream<string>;
  readonly state: ChangelogMapStateFactory<unknown>;
}

const eventTime = { timeField: "time", allowedLateness: Duration.of(lagMs) };
const best: CombinerAggregator<Ranked | null> = {
  init: (tuple) => tuple.getValues() as Ranked,
  combine: (a, b) => chooseBetter(a as Ranked, b as Ranked),
  zero: () => null,
};
const queries: Readonly<Record<QueryName, (parts: Parts) => Stream<string>>> = {
  yahoo: countViews,
  q3: joinLocalItems,
  q5: findHotItems,
  q7: findHighestBids,
  q8: joinNewSellers,
  q11: listSessions,
};

export default ([text = "", folder = ""]: readonly string[]) => {
  const query = JSON.parse(text) as Query;
  const createState = <T>(name: string) => new ChangelogMapStateFactory<T>(`sqlite:${join(folder, "state.db")}`, name);
  const topology = new TridentTopology();
  const events = addEvents(topology, query, folder);
  const rows = queries[query.name]({ query, topology, events, state: createState("query") });
  rows.persistentAggregate(createState<QueryResult>("result"), rows.getOutputFields(), sumUp(query), ["result"]);
  return { name: query.name, topology: topology.build() };
};

function countViews({ query, events, state }: Parts): Stream<string> {
  const views = events.filter((event) => event.getString(4) === "view");
  const windows = { ...eventTime, length: Duration.of(query.lengthMs) };
  return views
    .map((view) => [campaignOfAd.get(view.getString(2)), view.getNumber(5)], ["campaign", "time"])
    .groupBy(["campaign"])
    .windowAggregate(windows, state, [], new Count(), ["count"])
    .parallelismHint(tasks)
    .project(["campaign", "end", "count"]);
}

function joinLocalItems({ topology, events, state }: Parts): Stream<string> {
  const persons = events.filter((event) => event.getNumber(0) === personKind && isLocalState(event.getString(8)));
  const auctions = events.filter((event) => event.getNumber(0) === auctionKind && event.getNumber(5) === 10);
  const sides = [
    { stream: persons.project(["id", "name", "city", "state"]), keyFields: ["id"] },
    { stream: auctions.project(["person", "id"]), keyFields: ["person"] },
  ] as const;
  return topology
    .persistentJoin(sides, null, state, ["seller", "name", "city", "state", "auction"])
    .parallelismHint(tasks)
    .project(["name", "city", "state", "auction"]);
}

/** All tasks close a window in the same batch, so an aggregate over the batch sees all of its counts. */
function findHotItems({ query, events, state }: Parts): Stream<string> {
  const windows = { ...eventTime, length: Duration.of(query.lengthMs), slide: Duration.of(query.slideMs) };
  return filterKind(events, bidKind)
    .groupBy(["id"])
    .windowAggregate(windows, state, [], new Count(), ["count"])
    .parallelismHint(tasks)
    .groupBy(["end"])
    .aggregate(["count", "id"], best, ["best"])
    .map((row) => [row.getValue(0), ...(row.getValue(1) as Ranked)], ["end", "count", "auction"]);
}

function findHighestBids({ query, events, state }: Parts): Stream<string> {
  return filterKind(events, bidKind)
    .groupBy([])
    .windowAggregate({ ...eventTime, length: Duration.of(query.lengthMs) }, state, ["amount", "id", "person"], best, [
      "best",
    ])
    .map((row) => [row.getValue(1), ...(row.getValue(2) as Ranked)], ["end", "price", "auction", "bidder"]);
}

function joinNewSellers({ query, topology, events, state }: Parts): Stream<string> {
  const sides = [
    { stream: filterKind(events, personKind).project(["id", "time", "name"]), keyFields: ["id"] },
    { stream: filterKind(events, auctionKind).project(["person", "time", "amount"]), keyFields: ["person"] },
  ] as const;
  return topology
    .persistentJoin(sides, { ...eventTime, length: Duration.of(query.lengthMs) }, state, [
      "id",
      "since",
      "name",
      "opened",
      "reserve",
    ])
    .parallelismHint(tasks)
    .project(["id", "name", "reserve"]);
}

function listSessions({ query, events, state }: Parts): Stream<string> {
  return filterKind(events, bidKind)
    .groupBy(["person"])
    .windowAggregate({ ...eventTime, sessionGap: Duration.of(query.lengthMs) }, state, [], new Count(), ["count"])
    .parallelismHint(tasks);
}

function filterKind(events: Stream<string>, kind: number): Stream<string> {
  return events.filter((event) => event.getNumber(0) === kind);
}

function sumUp(query: Query): CombinerAggregator<QueryResult> {
  return {
    init: (row) => {
      const waitMs = query.startMs === undefined ? null : measureWaitMs(query, row.getNumber(1), Date.now());
      return {
        rows: 1,
        checksum: computeChecksum(row.getValues()),
        timedRows: waitMs === null ? 0 : 1,
        waitMs: waitMs ?? 0,
      };
    },
    combine: (a, b) => ({
      rows: a.rows + b.rows,
      checksum: a.checksum + b.checksum,
      timedRows: a.timedRows + b.timedRows,
      waitMs: a.waitMs + b.waitMs,
    }),
    zero: () => ({ rows: 0, checksum: 0, timedRows: 0, waitMs: 0 }),
  };
}
