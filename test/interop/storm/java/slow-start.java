/* The spout's `open` and the bolt's `prepare` take longer than `storm-lab local` waits for a topology in which nothing moves. */
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.Utils;

class SlowStart {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("spout", new SlowSpout());
        builder.setBolt("bolt", new SlowBolt(), 1).setNumTasks(2).shuffleGrouping("spout");
        StormSubmitter.submitTopology("slow-start", new Config(), builder.createTopology());
    }
}

class SlowSpout extends BaseRichSpout {
    private transient SpoutOutputCollector collector;

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        Utils.sleep(8000);
        this.collector = collector;
    }

    @Override
    public void nextTuple() {
        if (collector != null) collector.emit(new Values("storm"));
        collector = null;
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("word"));
    }
}

class SlowBolt extends BaseBasicBolt {
    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context) {
        Utils.sleep(8000);
    }

    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        System.out.println("executed " + tuple.getString(0));
    }

    @Override
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}
