package org.example;

import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.StormSubmitter;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;

/** A CPU-bound bolt: 1 worker, 1 executor, 4 tasks. 一个做计算的 bolt：1 个 worker，1 个 executor，4 个 task。 */
public class PrimesTopology {

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new NumberSpout(), 4);
        builder.setBolt("work", new PrimeBolt(), 1).setNumTasks(4).shuffleGrouping("numbers");

        Config conf = new Config();
        conf.setMaxSpoutPending(10);
        // storm-lab and `storm jar` set storm.jar. An IDE does not, so there the topology runs in this process.
        // storm-lab 和 `storm jar` 会设置 storm.jar。IDE 不会，这时 topology 就在本进程里运行。
        if (System.getProperty("storm.jar") == null) {
            // This is for breakpoints; see `storm-lab docs ide`. 用于断点调试。
            conf.put(Config.TOPOLOGY_WORKER_TIMEOUT_SECS, 600);
            new LocalCluster().submitTopology("primes", conf, builder.createTopology());
        } else {
            StormSubmitter.submitTopology("primes", conf, builder.createTopology());
        }
    }

    /** Counts the primes among the next numbers for 15 ms. 用 15 毫秒数一数后面有多少个质数。 */
    public static class PrimeBolt extends BaseBasicBolt {
        private long primes;

        @Override
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            long endMs = System.currentTimeMillis() + 15;
            for (long number = tuple.getLong(0) + 2; System.currentTimeMillis() < endMs; number++) {
                long divisor = 2;
                while (number % divisor != 0) {
                    divisor++;
                }
                if (divisor == number) {
                    primes++;
                }
            }
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }
}
