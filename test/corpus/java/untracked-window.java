// check: fails no-message-id in prices
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.windowing.TupleWindow;

/** An open window dies with its worker. That is the fault of the spout, which cannot replay its tuples. */
class UntrackedWindow {
    static class Prices extends BaseRichSpout {
        SpoutOutputCollector collector;
        int next;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        public void nextTuple() {
            if (next < 40) collector.emit(new Values(100 + 7 * next++));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("fen"));
        }
    }

    static class Sum extends BaseWindowedBolt {
        public void execute(TupleWindow window) {
            System.out.println("sum=" + window.get().stream().mapToInt(price -> price.getInteger(0)).sum());
        }
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("prices", new Prices());
        builder.setBolt("sum", new Sum().withTumblingWindow(BaseWindowedBolt.Count.of(10))).shuffleGrouping("prices");
        StormSubmitter.submitTopology("prices", new Config(), builder.createTopology());
    }
}
