/**
 * Queries a Trident state without a `groupBy`, so only one of its partitions answers.
 * It has its own LocalCluster and LocalDRPC.
 */
import { LocalCluster, LocalDRPC } from "storm-lab";
import { FixedBatchSpout, MapGet, MemoryMapStateFactory, Sum, TridentTopology } from "storm-lab/trident";

const drpc = new LocalDRPC();
const topology = new TridentTopology();
const totals = topology
  .newStream("orders", new FixedBatchSpout(["customer", "amount"], 2, ["ann", 3], ["bo", 5], ["cy", 7], ["di", 9]))
  .groupBy(["customer"])
  .persistentAggregate(new MemoryMapStateFactory<number>("totals"), ["amount"], new Sum(), ["total"])
  .parallelismHint(4);
topology
  .newDRPCStream("spent", drpc)
  .flatMap(
    (tuple) =>
      tuple
        .getString(0)
        .split(" ")
        .map((name) => [name]),
    ["customer"],
  )
  .stateQuery(totals, ["customer"], new MapGet(), ["total"]);
const cluster = new LocalCluster();
await cluster.submitTopology("spent", null, topology.build());
console.log(await drpc.execute("spent", "ann"));
await cluster.shutdown();
drpc.shutdown();
