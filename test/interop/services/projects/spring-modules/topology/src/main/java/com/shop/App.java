package com.shop;

import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

public class App {
    public static void main(String[] args) throws Exception {
        // Storm's own SnakeYAML lacks this constructor.
        String name = (String) new Yaml(new SafeConstructor()).load("spring-modules");
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("store", new StoreBolt()).shuffleGrouping("words");
        new LocalCluster().submitTopology(name, new Config(), builder.createTopology());
    }
}
