// check: fails shared-variable in bill
// One bolt fills a static map that the next one reads.
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Items extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        for (int n = 0; n < 40; n++) waiting.add(n);
    }

    public void nextTuple() {
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values("item-" + n), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("item"));
    }
}

class Price extends BaseBasicBolt {
    static final Map<String, Integer> PRICES = new ConcurrentHashMap<>();

    public void execute(Tuple tuple, BasicOutputCollector collector) {
        PRICES.put(tuple.getString(0), 10 * tuple.getString(0).length());
        collector.emit(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("item"));
    }
}

class Bill extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        collector.emit(new Values(tuple.getString(0), Price.PRICES.getOrDefault(tuple.getString(0), 0)));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("item", "cents"));
    }
}

class Till extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class StaticPrices {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("items", new Items());
        builder.setBolt("price", new Price()).shuffleGrouping("items");
        builder.setBolt("bill", new Bill()).shuffleGrouping("price");
        builder.setBolt("till", new Till()).shuffleGrouping("bill");
        Config conf = new Config();
        StormSubmitter.submitTopology("static-prices", conf, builder.createTopology());
    }
}
