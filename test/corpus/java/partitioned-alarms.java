// check: holds at-least-once
// Each spout task has its own share of the readings, and sleeps before each one. Basic bolts anchor and ack by themselves.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

class Readings extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        int tasks = context.getComponentTasks(context.getThisComponentId()).size();
        for (int n = context.getThisTaskIndex(); n < 40; n += tasks) waiting.add(n);
    }

    public void nextTuple() {
        Utils.sleep(500);
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values("reading-" + n, n * 37 % 100), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("reading", "degrees"));
    }
}

class TooHot extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        if (tuple.getInteger(1) > 50) collector.emit(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("reading", "degrees"));
    }
}

class Alarms extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class PartitionedAlarms {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("readings", new Readings(), 2);
        builder.setBolt("too-hot", new TooHot(), 2).shuffleGrouping("readings");
        builder.setBolt("alarms", new Alarms(), 2).fieldsGrouping("too-hot", new Fields("reading"));
        Config conf = new Config();
        conf.setMaxSpoutPending(5);
        new LocalCluster().submitTopology("partitioned-alarms", conf, builder.createTopology());
    }
}
