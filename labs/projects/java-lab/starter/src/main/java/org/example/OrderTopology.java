package org.example;

import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.topology.TopologyBuilder;

/** Finds the large orders in a file. The first argument is its path. */
public class OrderTopology {
  public static void main(String[] args) throws Exception {
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("orders", new OrderSpout(args.length > 0 ? args[0] : "inputs/monday.txt"));
    builder.setBolt("filter", new FilterBolt(), 2).shuffleGrouping("orders");
    builder.setBolt("alerts", new AlertBolt()).shuffleGrouping("filter");
    StormSubmitter.submitTopology("large-orders", new Config(), builder.createTopology());
  }
}
