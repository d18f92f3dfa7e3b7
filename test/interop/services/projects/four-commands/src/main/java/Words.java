import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

/** The topology that the programs share: three words, and a bolt that prints each one after a prefix. */
public class Words extends BaseRichSpout {
    interface Prefix extends java.io.Serializable {
        Object compute(Map<String, Object> conf, String word);
    }

    private final Deque<String> waiting = new ArrayDeque<>(Arrays.asList("ant", "bee", "cow"));
    private SpoutOutputCollector out;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector out) { this.out = out; }
    public void nextTuple() { String word = waiting.poll(); if (word != null) out.emit(new Values(word), word); }
    public void fail(Object id) { waiting.add((String) id); }
    public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("word")); }

    static TopologyBuilder build(String source, Prefix prefix) {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new Words());
        builder.setBolt("print", new BaseBasicBolt() {
            private Map<String, Object> conf;

            public void prepare(Map<String, Object> conf, TopologyContext context) { this.conf = conf; }
            public void execute(Tuple tuple, BasicOutputCollector out) {
                System.out.println(prefix.compute(conf, tuple.getString(0)) + " " + tuple.getString(0));
            }
            public void declareOutputFields(OutputFieldsDeclarer declarer) {}
        }).shuffleGrouping(source);
        return builder;
    }

    static void submit(Prefix prefix) throws Exception {
        StormSubmitter.submitTopology("words", new Config(), build("words", prefix).createTopology());
    }
}
