package org.example;

import java.util.Map;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.tuple.Tuple;

/** Counts words in the checkpoint, where they outlive the worker. 把词数记在 checkpoint 里，worker 崩溃后也还在。 */
public class CountBolt extends BaseRichBolt {
    private final String file;
    private final int run;
    private transient OutputCollector collector;

    public CountBolt(String file, int run) {
        this.file = file;
        this.run = run;
    }

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void execute(Tuple tuple) {
        Checkpoint checkpoint = Checkpoint.open(file);
        long counted = checkpoint.read("counted") + tuple.getString(1).split(" ").length;
        checkpoint.write("counted", counted);
        if (tuple.getLong(0) % Text.LINES_AT_ONCE == 0) {
            System.out.println("words counted: " + counted);
        }
        BadLuck.strike(checkpoint, run, tuple.getLong(0));
        collector.ack(tuple);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
