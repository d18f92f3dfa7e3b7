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
import org.apache.storm.utils.Utils;

/** Two of the mistakes of topology.ts, in Java. Its counts are samples, as by default. */
public class Faulty {
    public static class Numbers extends BaseRichSpout {
        private SpoutOutputCollector collector;
        private int next;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        public void nextTuple() {
            Utils.sleep(20);
            collector.emit(new Values(next), next++);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("n"));
        }
    }

    public static class Sink extends BaseRichBolt {
        private final String mistake;

        Sink(String mistake) {
            this.mistake = mistake;
        }

        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {}

        public void execute(Tuple tuple) {
            if (mistake.equals("throws")) throw new IllegalStateException("no such table");
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new Numbers());
        builder.setBolt("sink", new Sink(args[0])).shuffleGrouping("numbers");
        Config conf = new Config();
        if (args[0].equals("no-ack")) conf.setMessageTimeoutSecs(2);
        StormSubmitter.submitTopology(args[0], conf, builder.createTopology());
    }
}
