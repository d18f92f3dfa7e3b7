// check: fails no-message-id in signals
// The spout repeats three values without ids. A repeated value is not a replay, so the bolt is not at fault.
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Signals extends BaseRichSpout {
    private SpoutOutputCollector collector;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        for (String colour : Arrays.asList("red", "green", "amber")) collector.emit(new Values(colour));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("colour"));
    }
}

class Upper extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        collector.emit(new Values(tuple.getString(0).toUpperCase()));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("colour"));
    }
}

class Lamp extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class RepeatedSignals {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("signals", new Signals());
        builder.setBolt("upper", new Upper()).shuffleGrouping("signals");
        builder.setBolt("lamp", new Lamp()).shuffleGrouping("upper");
        StormSubmitter.submitTopology("repeated-signals", new Config(), builder.createTopology());
    }
}
