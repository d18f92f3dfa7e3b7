// check: holds at-least-once
// The bank refuses some payments at their first attempt, and the spout replays them.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Payments extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        for (int n = 0; n < 40; n++) waiting.add(n);
    }

    public void nextTuple() {
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values("payment-" + n, 10 * n), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("payment", "cents"));
    }
}

class Bank extends BaseBasicBolt {
    private final Set<String> refused = new HashSet<>();

    public void execute(Tuple tuple, BasicOutputCollector collector) {
        if (tuple.getInteger(1) % 70 == 0 && refused.add(tuple.getString(0))) throw new FailedException("busy");
        collector.emit(new Values(tuple.getString(0)));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("payment"));
    }
}

class Receipts extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class RetriedPayments {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("payments", new Payments());
        builder.setBolt("bank", new Bank(), 2).fieldsGrouping("payments", new Fields("payment"));
        builder.setBolt("receipts", new Receipts()).shuffleGrouping("bank");
        Config conf = new Config();
        StormSubmitter.submitTopology("retried-payments", conf, builder.createTopology());
    }
}
