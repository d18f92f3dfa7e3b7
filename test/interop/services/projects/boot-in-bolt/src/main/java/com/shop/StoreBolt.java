package com.shop;

import java.util.Map;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Tuple;

public class StoreBolt extends BaseBasicBolt {
    private transient Words words;

    @Override
    public void prepare(Map conf, TopologyContext context) {
        words = App.start().getBean(Words.class);
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println("stored " + words.save(new Word(tuple.getString(0))).text);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
