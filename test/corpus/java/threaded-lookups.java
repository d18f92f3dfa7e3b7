// check: holds at-least-once
// A thread of the bolt emits and acks later.
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Visits extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        for (int n = 0; n < 40; n++) waiting.add(n);
    }

    public void nextTuple() {
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values("visit-" + n, "10.0." + n % 5 + "." + n), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("visit", "address"));
    }
}

class Lookup extends BaseRichBolt {
    private transient ScheduledExecutorService timer;
    private OutputCollector collector;

    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
        timer = Executors.newSingleThreadScheduledExecutor();
    }

    public void execute(Tuple tuple) {
        timer.schedule(() -> {
            collector.emit(tuple, new Values(tuple.getString(0), "network-" + tuple.getString(1).split("\\.")[2]));
            collector.ack(tuple);
        }, 300, TimeUnit.MILLISECONDS);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("visit", "network"));
    }
}

class Report extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class ThreadedLookups {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("visits", new Visits());
        builder.setBolt("lookup", new Lookup(), 2).shuffleGrouping("visits");
        builder.setBolt("report", new Report()).shuffleGrouping("lookup");
        Config conf = new Config();
        StormSubmitter.submitTopology("threaded-lookups", conf, builder.createTopology());
    }
}
