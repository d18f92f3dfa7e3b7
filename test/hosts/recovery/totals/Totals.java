import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.coordination.BatchOutputCollector;
import org.apache.storm.drpc.LinearDRPCTopologyBuilder;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseBatchBolt;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import tally.Tally;

/** The DRPC function `totals`, which counts the words of its argument in two workers. */
public class Totals {
  static class Split extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
      for (String word : tuple.getString(1).split(" ")) {
        collector.emit(new Values(tuple.getValue(0), word, 1));
      }
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("id", "word", "count"));
    }
  }

  static class Count extends BaseBatchBolt<Object> {
    final Tally tally = new Tally();
    BatchOutputCollector collector;
    Object id;

    public void prepare(Map<String, Object> conf, TopologyContext context, BatchOutputCollector collector, Object id) {
      this.collector = collector;
      this.id = id;
    }

    public void execute(Tuple tuple) {
      tally.add(tuple.getString(1), tuple.getInteger(2));
    }

    public void finishBatch() {
      tally.getCounts().forEach((word, count) -> collector.emit(new Values(id, word, count)));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("id", "word", "count"));
    }
  }

  static class Report extends Count {
    public void finishBatch() {
      collector.emit(new Values(id, tally.getCounts().toString()));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("id", "result"));
    }
  }

  public static void main(String[] args) throws Exception {
    LinearDRPCTopologyBuilder builder = new LinearDRPCTopologyBuilder("totals");
    builder.addBolt(new Split());
    builder.addBolt(new Count(), 2).fieldsGrouping(new Fields("word"));
    builder.addBolt(new Report()).fieldsGrouping(new Fields("id"));
    Config conf = new Config();
    conf.setNumWorkers(2);
    StormSubmitter.submitTopology("totals", conf, builder.createRemoteTopology());
  }
}
