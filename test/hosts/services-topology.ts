/** Counts the records of the topic `words` in Redis. It connects to both servers at localhost. */
import type { TopologyDefinition } from "storm-lab";
import { Count, DatabaseMapStateFactory, KafkaTridentSpoutOpaque, TridentTopology } from "storm-lab/trident";

export default function countWords(): TopologyDefinition {
  const topology = new TridentTopology();
  const spout = new KafkaTridentSpoutOpaque({ bootstrapServers: "localhost:9092", topics: ["words"] });
  const state = new DatabaseMapStateFactory<number>("redis://localhost:6379/0", "counts", "opaque");
  topology
    .newStream<"value">("words", spout)
    .groupBy(["value"])
    .persistentAggregate(state, ["value"], new Count(), ["count"]);
  return { name: "words", conf: { "shop.address": "mysql://localhost/shop" }, topology: topology.build() };
}
