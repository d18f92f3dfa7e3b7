import java.util.Map;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.Utils;
import org.apache.storm.windowing.TupleWindow;

/**
 * Each task emits the seconds from 1 to 40 in order, and the second task is an hour ahead. If the bolt has several
 * tasks, it holds the first time until a window has closed. The arguments are the numbers of spout and bolt tasks.
 */
class OvertakenTimes extends BaseRichSpout {
    private static volatile boolean isClosed;
    private SpoutOutputCollector collector;
    private int task;
    private long second;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        task = context.getThisTaskIndex();
        if (task == 0 && context.getComponentTasks("times").size() > 1) task = -1;
    }

    public void nextTuple() {
        // The first of several tasks begins only when the other one has moved the watermark.
        if (second < 40 && (task >= 0 || isClosed)) collector.emit(new Values(1000 * (++second + (task > 0 ? 3600 : 0))));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("time"));
    }

    static class Parse extends BaseBasicBolt {
        private boolean isParallel;

        public void prepare(Map<String, Object> conf, TopologyContext context) {
            isParallel = context.getComponentTasks("parse").size() > 1;
        }

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            while (isParallel && tuple.getLong(0) == 1000 && !isClosed) Utils.sleep(10);
            collector.emit(new Values(tuple.getLong(0)));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("time"));
        }
    }

    static class Close extends BaseWindowedBolt {
        public void execute(TupleWindow window) {
            isClosed = true;
        }
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("times", new OvertakenTimes(), Integer.parseInt(args[0]));
        builder.setBolt("parse", new Parse(), Integer.parseInt(args[1])).fieldsGrouping("times", new Fields("time"));
        BaseWindowedBolt close = new Close().withTumblingWindow(BaseWindowedBolt.Duration.seconds(10)).withTimestampField("time");
        builder.setBolt("close", close).globalGrouping("parse");
        Config conf = new Config();
        conf.put(Config.TOPOLOGY_BOLTS_WATERMARK_EVENT_INTERVAL_MS, 50);
        StormSubmitter.submitTopology("overtaken-times", conf, builder.createTopology());
    }
}
