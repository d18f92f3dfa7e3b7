// A word count of 100 lines, for `dev`. The benchmark replaces the mark in its result at each save.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

public class Brief {
    public static class Lines extends BaseRichSpout {
        SpoutOutputCollector out; int sent;
        public void open(Map<String, Object> conf, TopologyContext c, SpoutOutputCollector out) {
            this.out = out;
        }
        public void nextTuple() {
            if (sent < 100) out.emit(new Values("the cow jumped over the moon"), sent++);
        }
        public void declareOutputFields(OutputFieldsDeclarer d) {
            d.declare(new Fields("line"));
        }
    }
    public static class Split extends BaseBasicBolt {
        public void execute(Tuple t, BasicOutputCollector out) {
            for (String w : t.getString(0).split(" ")) out.emit(new Values(w));
        }
        public void declareOutputFields(OutputFieldsDeclarer d) {
            d.declare(new Fields("word"));
        }
    }
    public static class Count extends BaseBasicBolt {
        Map<String, Integer> counts = new HashMap<>();
        public void execute(Tuple t, BasicOutputCollector out) {
            if (counts.merge(t.getString(0), 1, Integer::sum) == 200) System.out.println("MARK " + t.getString(0) + "=200");
        }
        public void declareOutputFields(OutputFieldsDeclarer d) {}
    }
    public static void main(String[] args) throws Exception {
        TopologyBuilder b = new TopologyBuilder();
        b.setSpout("lines", new Lines());
        b.setBolt("split", new Split(), 4).shuffleGrouping("lines");
        b.setBolt("count", new Count(), 2).fieldsGrouping("split", new Fields("word"));
        Config conf = new Config();
        conf.setNumWorkers(2);
        StormSubmitter.submitTopology("brief", conf, b.createTopology());
    }
}
