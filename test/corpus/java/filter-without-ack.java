// check: fails missing-ack in large
// A filter forgets to ack the tuples that it leaves out.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Orders extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        for (int n = 0; n < 40; n++) waiting.add(n);
    }

    public void nextTuple() {
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values("order-" + n, "shop-" + n % 3, 100 + 7 * n), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("order", "shop", "cents"));
    }
}

class Large extends BaseRichBolt {
    private OutputCollector collector;

    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(Tuple tuple) {
        if (tuple.getInteger(2) < 150) return;
        collector.emit(tuple, new Values(tuple.getString(0)));
        collector.ack(tuple);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("order"));
    }
}

class Review extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class FilterWithoutAck {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("orders", new Orders());
        builder.setBolt("large", new Large()).shuffleGrouping("orders");
        builder.setBolt("review", new Review()).shuffleGrouping("large");
        Config conf = new Config();
        StormSubmitter.submitTopology("filter-without-ack", conf, builder.createTopology());
    }
}
