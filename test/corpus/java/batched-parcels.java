// check: holds at-least-once
// A bolt keeps its tuples until the next tick, and acks them only then.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

class Parcels extends BaseRichSpout {
    private final Deque<Integer> waiting = new ArrayDeque<>();
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        for (int n = 0; n < 40; n++) waiting.add(n);
    }

    public void nextTuple() {
        if (waiting.isEmpty()) return;
        int n = waiting.poll();
        collector.emit(new Values("parcel-" + n, "city-" + n % 4), n);
    }

    public void fail(Object id) {
        waiting.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("parcel", "city"));
    }
}

class Truck extends BaseRichBolt {
    private final List<Tuple> load = new ArrayList<>();
    private OutputCollector collector;

    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
    }

    public void execute(Tuple tuple) {
        if (!TupleUtils.isTick(tuple)) {
            load.add(tuple);
            return;
        }
        for (Tuple parcel : load) {
            collector.emit(parcel, parcel.getValues());
            collector.ack(parcel);
        }
        load.clear();
    }

    public Map<String, Object> getComponentConfiguration() {
        return Collections.singletonMap(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 5);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("parcel", "city"));
    }
}

class Delivered extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class BatchedParcels {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("parcels", new Parcels());
        builder.setBolt("truck", new Truck(), 2).shuffleGrouping("parcels");
        builder.setBolt("delivered", new Delivered()).shuffleGrouping("truck");
        Config conf = new Config();
        StormSubmitter.submitTopology("batched-parcels", conf, builder.createTopology());
    }
}
