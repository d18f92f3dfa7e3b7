/* Three bolts add up numbers, and give their sums only at a tick. No regular tick comes before a local run ends. */
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseRichBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.TupleUtils;
import org.apache.storm.utils.Utils;

class LastTicks {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("numbers", new NumberSpout());
        builder.setBolt("last", new SumBolt()).shuffleGrouping("numbers").shuffleGrouping("second");
        builder.setBolt("second", new SumBolt()).shuffleGrouping("first");
        builder.setBolt("first", new SumBolt(), 2).allGrouping("numbers");
        Config conf = new Config();
        conf.setNumWorkers(2);
        conf.setMessageTimeoutSecs(600);
        conf.put(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 500);
        StormSubmitter.submitTopology("last-ticks", conf, builder.createTopology());
    }
}

class NumberSpout extends BaseRichSpout {
    private transient SpoutOutputCollector collector;
    private int number;

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        if (number < 3) collector.emit(new Values(++number), number);
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("number"));
    }
}

/** Keeps its inputs unacked until a tick, and is slow at it. */
class SumBolt extends BaseRichBolt {
    private final List<Tuple> inputs = new ArrayList<>();
    private transient OutputCollector collector;
    private String id;

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
        id = context.getThisComponentId();
    }

    @Override
    public void execute(Tuple tuple) {
        if (!TupleUtils.isTick(tuple)) {
            inputs.add(tuple);
            return;
        }
        Utils.sleep(300);
        int sum = 0;
        for (Tuple input : inputs) sum += input.getInteger(0);
        System.out.println("sum of " + id + ": " + sum);
        collector.emit(inputs, new Values(sum));
        for (Tuple input : inputs) collector.ack(input);
        inputs.clear();
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("number"));
    }
}
