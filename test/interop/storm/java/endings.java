import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.builtin.Count;
import org.apache.storm.trident.testing.FixedBatchSpout;
import org.apache.storm.trident.testing.MemoryMapState;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.Utils;
import org.slf4j.LoggerFactory;

/** Programs whose local run must not end too early, too late or in silence. Each argument names a topology. */
class Endings {
    /** Emits at three calls, with thousands of empty ones between them. In the topology `silent`, it emits nothing. */
    static class SparseSpout extends BaseRichSpout {
        private SpoutOutputCollector collector;
        private int callsLeft;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
            callsLeft = conf.get(Config.TOPOLOGY_NAME).equals("silent") ? 0 : 9000;
        }

        public void nextTuple() {
            if (callsLeft > 0 && --callsLeft % 3000 == 0) collector.emit(new Values("tea"));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("word"));
        }
    }

    static class SlowBolt extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            Utils.sleep(500);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("sparse", new SparseSpout());
        builder.setBolt("slow", new SlowBolt(), 2).setNumTasks(3).allGrouping("sparse");
        Config conf = new Config();
        conf.setNumWorkers(2);
        for (String name : args) StormSubmitter.submitTopology(name, conf, builder.createTopology());
    }
}

/** The argument names the topology, and what goes wrong in it. */
class Troubles {
    static class Source extends Endings.SparseSpout {
        private String name;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            name = (String) conf.get(Config.TOPOLOGY_NAME);
            if (name.equals("connect")) connect();
            else super.open(conf, context, collector);
        }

        /** Kafka's old clients log in this way. */
        private void connect() {
            for (int i = 0; i < 3; i++) new IllegalStateException("again").printStackTrace();
            try {
                new Socket("127.0.0.1", 1).close();
            } catch (IOException thrown) {
                LoggerFactory.getLogger("org.apache.kafka.common.network.Selector").debug("Connection with it disconnected", thrown);
            }
        }

        public void close() {
            if (name.equals("close")) throw new IllegalStateException("not closed");
        }
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("source", new Source());
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology(args[0], new Config(), builder.createTopology());
        if (args[0].equals("connect")) cluster.close();
    }
}

class EmptyBatches {
    public static void main(String[] args) throws Exception {
        TridentTopology topology = new TridentTopology();
        topology.newStream("words", new FixedBatchSpout(new Fields("word"), 2, new Values("a"), new Values("b"), new Values("c")))
            .persistentAggregate(new MemoryMapState.Factory(), new Count(), new Fields("count"))
            .newValuesStream()
            .peek(tuple -> System.out.println("total " + tuple.get(0)));
        new LocalCluster().submitTopology("batches", new Config(), topology.build());
    }
}
