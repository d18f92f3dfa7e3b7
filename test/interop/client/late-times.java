import java.util.Map;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.windowing.TupleWindow;

/** Emits later and later odd times until they have closed the first window, and then two times that are late. */
class LateTimes extends BaseRichSpout {
    private static volatile boolean isClosed;
    private SpoutOutputCollector collector;
    private long time = 501;
    private boolean isDone;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        if (isDone) return;
        isDone = isClosed;
        if (isDone) for (long early = -90_000; early <= -89_999; early++) collector.emit(new Values(early));
        else collector.emit(new Values(time += 2));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("time"));
    }

    static class Close extends BaseWindowedBolt {
        public void execute(TupleWindow window) {
            isClosed = true;
        }
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("times", new LateTimes());
        BaseWindowedBolt close = new Close().withTumblingWindow(BaseWindowedBolt.Duration.seconds(10)).withTimestampField("time");
        builder.setBolt("close", close).shuffleGrouping("times");
        Config conf = new Config();
        conf.put(Config.TOPOLOGY_BOLTS_WATERMARK_EVENT_INTERVAL_MS, 50);
        StormSubmitter.submitTopology("late-times", conf, builder.createTopology());
    }
}
