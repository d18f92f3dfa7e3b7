/**
 * The Yahoo Streaming Benchmark written as the user guide recommends: JSON from Kafka, a window in event time, rows in
 * Redis. It sets no conf. The argument is a `Pipeline` as JSON. ../flink/pipeline-job.java has the same for Flink.
 */
import {
  Count,
  DatabaseMapStateFactory,
  Duration,
  KafkaTridentSpoutOpaque,
  Sum,
  TridentTopology,
} from "storm-lab/trident";
import { campaignOfAd, lagMs } from "../windows/events.ts";
import { tasks } from "../windows/sources.ts";

export interface Pipeline {
  readonly broker: string;
  readonly topic: string;
  readonly redisPort: number;
  /** The length of a window. */
  readonly lengthMs: number;
}

export default ([text = ""]: readonly string[]) => {
  const { broker, topic, redisPort, lengthMs } = JSON.parse(text) as Pipeline;
  const redis = `redis://127.0.0.1:${redisPort}/0`;
  const windows = { timeField: "time", length: Duration.of(lengthMs), allowedLateness: Duration.of(lagMs) };
  const topology = new TridentTopology();
  topology
    .newStream("ads", new KafkaTridentSpoutOpaque({ bootstrapServers: broker, topics: [topic] }))
    .each(
      ["value"],
      (record, collector) => {
        const { eventType, ad, time } = JSON.parse(record.getString(0)) as {
          eventType: string;
          ad: string;
          time: number;
        };
        if (eventType === "view") collector.emit([campaignOfAd.get(ad), time]);
      },
      ["campaign", "time"],
    )
    .parallelismHint(tasks)
    .groupBy(["campaign"])
    .windowAggregate(windows, new DatabaseMapStateFactory(redis, "windows"), [], new Count(), ["count"])
    .groupBy(["campaign", "end"])
    .persistentAggregate(new DatabaseMapStateFactory<number>(redis, "views"), ["count"], new Sum(), ["views"]);
  return { name: "views", topology: topology.build() };
};
