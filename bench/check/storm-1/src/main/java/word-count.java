// A word count as tutorials for Storm 1.1.1 write it: main has its own LocalCluster, and sleeps before it ends that.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Sentences extends BaseRichSpout {
    private final Deque<String> waiting = new ArrayDeque<>(Arrays.asList("to be or not to be", "to see or not", "let it be"));
    private SpoutOutputCollector collector;

    public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        if (!waiting.isEmpty()) collector.emit(new Values(waiting.poll()));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("sentence"));
    }
}

class Words extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        for (String word : tuple.getString(0).split(" ")) collector.emit(new Values(word));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word"));
    }
}

class WordCount extends BaseBasicBolt {
    private final Map<String, Integer> counts = new TreeMap<>();

    public void execute(Tuple tuple, BasicOutputCollector collector) {
        counts.put(tuple.getString(0), counts.getOrDefault(tuple.getString(0), 0) + 1);
    }

    public void cleanup() {
        System.out.println(counts);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("sentences", new Sentences());
        builder.setBolt("words", new Words(), 2).shuffleGrouping("sentences");
        builder.setBolt("counts", new WordCount(), 2).fieldsGrouping("words", new Fields("word"));
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology("word-count", new Config(), builder.createTopology());
        Thread.sleep(2000);
        cluster.shutdown();
    }
}
