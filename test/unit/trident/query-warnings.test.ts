import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  Count,
  FixedBatchSpout,
  MapGet,
  MemoryMapStateFactory,
  type Stream,
  TridentTopology,
} from "../../../src/trident/index.ts";

type Route = (calls: Stream<"args">) => Pick<Stream<"args">, "stateQuery">;

function listWarnings(tasks: number, route: Route): string[] {
  const topology = new TridentTopology();
  const state = topology
    .newStream<"city">("visits", new FixedBatchSpout(["city"], 1, ["Oslo"]))
    .groupBy(["city"])
    .persistentAggregate(new MemoryMapStateFactory<number>("visits"), [], new Count(), ["count"])
    .parallelismHint(tasks);
  route(topology.newDRPCStream("visits-of")).stateQuery(state, ["args"], new MapGet(), ["found"]);
  return topology.build().description.warnings.map(({ en }) => en);
}

describe("a query of a state with several tasks", () => {
  it("gets a warning unless it is grouped", () => {
    const routes: Route[] = [
      (calls) => calls,
      (calls) => calls.global(),
      (calls) => calls.partitionBy(["args"]).shuffle(),
    ];
    for (const route of routes) assert.match(listWarnings(3, route).join(), /^state "visits" has 3 tasks.*groupBy/);
  });

  it("gets no warning if it is routed to the task that owns its key", () => {
    const routes: Route[] = [
      (calls) => calls.groupBy(["args"]),
      (calls) => calls.partitionBy(["args"]).project(["args"]),
      (calls) => calls.broadcast(),
    ];
    assert.deepEqual(
      routes.flatMap((route) => listWarnings(3, route)),
      [],
    );
    assert.deepEqual(
      listWarnings(1, (calls) => calls),
      [],
    );
  });
});
