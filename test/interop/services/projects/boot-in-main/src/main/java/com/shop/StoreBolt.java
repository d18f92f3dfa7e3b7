package com.shop;

import java.util.Map;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;
import org.springframework.stereotype.Component;

/** The annotation makes Spring 5.1 read the class file of Storm's superclass. */
@Component
public class StoreBolt extends BaseBasicBolt {
    private transient Words words;

    @Override
    public void prepare(Map conf, TopologyContext context) {
        words = App.beans.getBean(Words.class);
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        words.add(tuple.getString(0));
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
