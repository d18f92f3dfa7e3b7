// check: fails early-ack in price
// After a split, a bolt acks its input, and then uses it as an anchor.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Trips extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        for (int n = 0; n < 20; n++) waiting.add(n);
    }

    public void nextTuple() {
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values("trip-" + n), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("trip"));
    }
}

class Legs extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        for (String leg : Arrays.asList(" out", " back")) collector.emit(new Values(tuple.getString(0) + leg));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("leg"));
    }
}

class Price extends BaseRichBolt {
    private OutputCollector collector;

    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(Tuple tuple) {
        collector.ack(tuple);
        collector.emit(tuple, new Values(tuple.getString(0), 30));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("leg", "euros"));
    }
}

class Tickets extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class AckBeforeEmit {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("trips", new Trips());
        builder.setBolt("legs", new Legs()).shuffleGrouping("trips");
        builder.setBolt("price", new Price()).shuffleGrouping("legs");
        builder.setBolt("tickets", new Tickets()).shuffleGrouping("price");
        StormSubmitter.submitTopology("ack-before-emit", new Config(), builder.createTopology());
    }
}
