// check: fails no-replay in orders
// The spout only logs a tuple that has failed.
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
        System.err.println("failed: " + id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("order", "shop", "cents"));
    }
}

class Tax extends BaseRichBolt {
    private OutputCollector collector;

    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(Tuple tuple) {
        collector.emit(tuple, new Values(tuple.getString(0), tuple.getInteger(2) * 119 / 100));
        collector.ack(tuple);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("order", "cents"));
    }
}

class Invoices extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class OrdersWithoutReplay {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("orders", new Orders());
        builder.setBolt("tax", new Tax(), 2).shuffleGrouping("orders");
        builder.setBolt("invoices", new Invoices()).shuffleGrouping("tax");
        Config conf = new Config();
        StormSubmitter.submitTopology("orders-without-replay", conf, builder.createTopology());
    }
}
