/* A window of four tuples gets three, and the last one only after more than two message timeouts. */
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.topology.base.BaseWindowedBolt;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.Utils;
import org.apache.storm.windowing.TupleWindow;

class QuietWindow {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new NumberSpout());
        builder.setBolt("sum", new SumBolt().withTumblingWindow(BaseWindowedBolt.Count.of(4))).shuffleGrouping("numbers");
        Config conf = new Config();
        conf.setMessageTimeoutSecs(4);
        StormSubmitter.submitTopology("quiet-window", conf, builder.createTopology());
    }
}

class NumberSpout extends BaseRichSpout {
    private transient SpoutOutputCollector collector;
    private int calls;

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        if (++calls <= 3 || calls == 100) {
            collector.emit(new Values(calls), calls);
        } else if (calls < 100) {
            // Keeps the local run from ending.
            collector.emit("waiting", new Values(calls));
            Utils.sleep(100);
        }
    }

    @Override
    public void fail(Object id) {
        collector.emit(new Values(id), id);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("number"));
        declarer.declareStream("waiting", new Fields("number"));
    }
}

class SumBolt extends BaseWindowedBolt {
    @Override
    public void execute(TupleWindow window) {
        System.out.println("sum " + window.get().stream().mapToInt(tuple -> tuple.getInteger(0)).sum());
    }
}
