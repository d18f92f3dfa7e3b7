// check: fails key-split in revenue, state-in-memory in revenue
// A shuffle spreads the orders of one shop over two tasks.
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

class Revenue extends BaseBasicBolt {
    private final Map<String, Integer> cents = new HashMap<>();

    public void execute(Tuple tuple, BasicOutputCollector collector) {
        cents.merge(tuple.getString(1), tuple.getInteger(2), Integer::sum);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class ShuffledRevenue {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("orders", new Orders());
        builder.setBolt("revenue", new Revenue(), 2).shuffleGrouping("orders");
        Config conf = new Config();
        StormSubmitter.submitTopology("shuffled-revenue", conf, builder.createTopology());
    }
}
