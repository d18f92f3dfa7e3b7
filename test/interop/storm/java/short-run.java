package org.apache.storm.example;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.slf4j.LoggerFactory;

/** Ends its cluster after a second, as a book's first example does. The conf's key `words` says how many tuples it emits; -1 fails. */
class ShortRun {
    /** A second may not be enough on a busy machine. */
    private static final AtomicInteger UNCOUNTED = new AtomicInteger();

    public static class Words extends BaseRichSpout {
        private SpoutOutputCollector collector;
        private int left;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
            left = ((Number) conf.get("words")).intValue();
            UNCOUNTED.set(left);
            if (left < 0) throw new IllegalStateException("no input");
            if (left == 0) LoggerFactory.getLogger("org.apache.kafka.Client").warn("no broker");
        }

        public void nextTuple() {
            if (left > 0) collector.emit(new Values("tea"), left--);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("word"));
        }
    }

    public static class Count extends BaseBasicBolt {
        private int count;

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            count++;
            UNCOUNTED.decrementAndGet();
        }

        public void cleanup() {
            LoggerFactory.getLogger(Count.class).info("counted {}", count);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new Words());
        builder.setBolt("count", new Count()).shuffleGrouping("words");
        Config conf = new Config();
        conf.put("words", 1);
        conf.setDebug(true);
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology("short", conf, builder.createTopology());
        if (args.length > 0) return;
        do {
            Thread.sleep(1000);
        } while (UNCOUNTED.get() > 0);
        cluster.killTopology("short");
        cluster.shutdown();
    }
}
