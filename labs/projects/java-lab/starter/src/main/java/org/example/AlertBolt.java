package org.example;

import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;

/** The tuples that reach this bolt are the result. */
public class AlertBolt extends BaseBasicBolt {
  @Override
  public void execute(Tuple tuple, BasicOutputCollector collector) {
    System.out.println("large order " + tuple.getString(0));
  }

  @Override
  public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
