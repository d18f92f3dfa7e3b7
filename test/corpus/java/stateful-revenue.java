// check: fails state-in-memory in revenue
// Storm's default store for states is the worker's memory.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.state.KeyValueState;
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

class Revenue extends BaseStatefulBolt<KeyValueState<String, Integer>> {
    private KeyValueState<String, Integer> cents;
    private OutputCollector collector;

    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void initState(KeyValueState<String, Integer> state) {
        cents = state;
    }

    public void execute(Tuple tuple) {
        cents.put(tuple.getString(1), cents.get(tuple.getString(1), 0) + tuple.getInteger(2));
        collector.ack(tuple);
    }
}

class StatefulRevenue {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("orders", new Orders());
        builder.setBolt("revenue", new Revenue(), 2).fieldsGrouping("orders", new Fields("shop"));
        Config conf = new Config();
        StormSubmitter.submitTopology("stateful-revenue", conf, builder.createTopology());
    }
}
