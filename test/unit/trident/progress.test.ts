/** Tests how event-time tasks report their watermarks. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { describeWatermark } from "../../../src/storm/client/ui-snapshot.ts";
import {
  Count,
  Duration,
  KafkaTridentSpoutOpaque,
  MemoryMapStateFactory,
  TridentTopology,
} from "../../../src/trident/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { Topic } from "../connectors/fake-topic.ts";

const startMs = new Date(2026, 2, 2, 8).getTime();
const toRecords = (...seconds: number[]) => seconds.map((each, offset): [number, string] => [offset, String(each)]);

const minute = Duration.minutes(1);
const cases = [
  ["tumbling", { length: minute }, "2 open windows, next closes at 08:02:00"],
  ["sliding", { length: Duration.minutes(3), slide: minute }, "6 open windows, next closes at 08:02:00"],
  ["session", { sessionGap: Duration.seconds(30) }, "3 open windows"],
] as const;

for (const [kind, windows, open] of cases)
  it(`the progress report shows the slowest partition, and the open ${kind} windows of all tasks`, async () => {
    const cluster = new VirtualCluster();
    new Topic(toRecords(80, 310), toRecords(5, 70)).serve(cluster.runtime);
    const topology = new TridentTopology();
    topology
      .newStream("orders", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"] }))
      .each(["value"], (tuple, out) => out.emit([startMs + Number(tuple.getString(0)) * 1000]), ["time"])
      .groupBy(["value"])
      .windowAggregate({ timeField: "time", ...windows }, new MemoryMapStateFactory("open"), [], new Count(), ["count"])
      .parallelismHint(3);
    const running = await cluster.submit(topology.build());
    // The end of a local run would close all windows.
    await cluster.runUntil(() => running.report().components["$mastercoord-bg0"]?.acked === 2, "the first commit");
    const { watermarks = [] } = running.report().components["b-1-count"] ?? {};
    assert.deepEqual(
      watermarks.map((status) => describeWatermark("count", { ...status, late: 1 }).en),
      [`count: watermark 2026-03-02 08:01:10, held by t-1; ${open}; 1 late tuple dropped`],
    );
  });
