package org.example;

import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.tuple.Fields;

/**
 * One spout, and bolts that differ in how they are given its fruits. 一个 spout，几个 bolt：区别只在水果怎样分给它们。
 */
public class FruitTopology {

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("fruits", new FruitSpout(), 1);
        builder.setBolt("shuffled", new BasketBolt(), 4).shuffleGrouping("fruits");

        Config conf = new Config();
        conf.setNumWorkers(2);
        // Storm counts one tuple in twenty by default. The lab's checks need exact numbers.
        // 实验的检查需要精确的统计，所以不抽样。
        conf.setStatsSampleRate(1);
        StormSubmitter.submitTopology("groupings", conf, builder.createTopology());
    }
}
