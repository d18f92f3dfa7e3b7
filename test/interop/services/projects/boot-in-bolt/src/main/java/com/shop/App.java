package com.shop;

import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

@SpringBootApplication
public class App {
    private static ApplicationContext beans;

    static synchronized ApplicationContext start() {
        if (beans == null) {
            beans = SpringApplication.run(App.class);
        }
        return beans;
    }

    public static void main(String[] args) throws Exception {
        start();
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("store", new StoreBolt()).shuffleGrouping("words");
        StormSubmitter.submitTopology("boot-in-bolt", new Config(), builder.createTopology());
    }
}
