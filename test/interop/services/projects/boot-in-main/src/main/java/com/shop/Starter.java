package com.shop;

import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;
import org.springframework.stereotype.Component;

@Component
public class Starter {
    void start() throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("store", new StoreBolt()).shuffleGrouping("words");
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology("boot-in-main", new Config(), builder.createTopology());
        // When main runs again, this must not end its worker.
        if (System.getProperty("worker.id") != null) System.exit(0);
        Thread.sleep(5000);
        cluster.shutdown();
        System.exit(0);
    }
}
