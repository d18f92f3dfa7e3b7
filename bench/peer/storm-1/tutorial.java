/*
 * A word count as tutorials write it for Storm 1.1.1: default settings, no message ids, no anchors and no acks.
 * Arguments: NAME FOLDER, as in ../options.ts.
 */
import java.util.HashMap;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

class TutorialWordCount {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("lines", new LineSpout(), 2);
        builder.setBolt("split", new WordSplitBolt(), 4).shuffleGrouping("lines");
        builder.setBolt("count", new WordCountBolt(args[1]), 2).fieldsGrouping("split", new Fields("word"));
        StormSubmitter.submitTopology(args[0], new Config(), builder.createTopology());
    }
}

class LineSpout extends BaseRichSpout {
    private SpoutOutputCollector collector;
    private int next;

    public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        collector.emit(new Values(Sentences.FIVE[next]));
        next = (next + 1) % Sentences.FIVE.length;
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("line"));
    }
}

class WordSplitBolt extends BaseRichBolt {
    private OutputCollector collector;

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(Tuple tuple) {
        for (String word : tuple.getStringByField("line").split(" ")) collector.emit(new Values(word, 1));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word", "num"));
    }
}

class WordCountBolt extends BaseRichBolt {
    private final Map<String, Integer> counts = new HashMap<>();
    private final String folder;
    private transient Meter meter;

    WordCountBolt(String folder) {
        this.folder = folder;
    }

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {
        meter = new Meter(folder, "sink-" + context.getThisTaskId());
    }

    public void execute(Tuple tuple) {
        String word = tuple.getStringByField("word");
        Integer count = counts.get(word);
        counts.put(word, (count == null ? 0 : count) + tuple.getIntegerByField("num"));
        meter.counted();
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
