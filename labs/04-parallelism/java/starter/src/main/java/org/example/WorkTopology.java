package org.example;

import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.topology.TopologyBuilder;

/** Numbers, and work on them. The argument is the topology's name. 发出数字，再处理它们。参数是 topology 的名字。 */
public class WorkTopology {

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new NumberSpout(), 1);
        builder.setBolt("work", new WorkBolt(), 2).setNumTasks(4).shuffleGrouping("numbers");

        Config conf = new Config();
        conf.setNumWorkers(2);
        StormSubmitter.submitTopology(args.length > 0 ? args[0] : "parallelism", conf, builder.createTopology());
    }
}
