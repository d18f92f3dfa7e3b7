/** A CPU-bound bolt: 1 worker, 1 executor, 4 tasks. 一个做计算的 bolt：1 个 worker，1 个 executor，4 个 task。 */
import { BaseBasicBolt, Config, TopologyBuilder, type TopologyDefinition, type Tuple } from "storm-lab";
import { NumberSpout } from "./number-spout.ts";

/** Counts the primes among the next numbers for 15 ms. 用 15 毫秒数一数后面有多少个质数。 */
class PrimeBolt extends BaseBasicBolt {
  primes = 0;

  override execute(tuple: Tuple): void {
    const endMs = performance.now() + 15;
    for (let number = tuple.getNumber(0) + 2; performance.now() < endMs; number++) {
      let divisor = 2;
      while (number % divisor !== 0) divisor++;
      if (divisor === number) this.primes++;
    }
  }
}

export default function primes(): TopologyDefinition {
  const builder = new TopologyBuilder();
  builder.setSpout("numbers", new NumberSpout(), 4);
  builder.setBolt("work", new PrimeBolt(), 1).setNumTasks(4).shuffleGrouping("numbers");

  const conf = new Config().setNumWorkers(1).setMaxSpoutPending(10);
  return { name: "primes", conf, topology: builder.createTopology() };
}
