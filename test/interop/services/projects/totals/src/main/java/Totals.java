// Storm 1 programs that count the records of a topic. Each writes its total to the Redis hash "totals".
import java.util.Map;
import org.apache.storm.*;
import org.apache.storm.kafka.*;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.kafka.trident.*;
import org.apache.storm.spout.SchemeAsMultiScheme;
import org.apache.storm.state.KeyValueState;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.builtin.Count;
import org.apache.storm.trident.testing.MemoryMapState;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.Utils;
import redis.clients.jedis.Jedis;

/** Takes its time, so that tuples are pending whenever records arrive. */
class Increments extends BaseBasicBolt {
    private transient Jedis redis;

    public void prepare(Map conf, TopologyContext context) {
        redis = new Jedis("localhost");
    }

    public void execute(Tuple tuple, BasicOutputCollector collector) {
        Utils.sleep(20);
        redis.hincrBy("totals", tuple.getSourceComponent(), 1);
        collector.emit(new Values(1));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("one"));
    }
}

class Stateful extends BaseStatefulBolt<KeyValueState<String, Long>> {
    private transient KeyValueState<String, Long> state;
    private transient OutputCollector collector;
    private transient Jedis redis;

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {
        this.collector = collector;
        redis = new Jedis("localhost");
    }

    public void initState(KeyValueState<String, Long> state) {
        this.state = state;
    }

    public void execute(Tuple tuple) {
        state.put("total", state.get("total", 0L) + 1);
        redis.hset("totals", "state", state.get("total").toString());
        collector.ack(tuple);
    }

    /** The argument names the bolt before the stateful one, and so decides the task ids. */
    public static void main(String[] args) throws Exception {
        SpoutConfig old = new SpoutConfig(new ZkHosts("localhost:2181"), "records", "/totals", "old");
        KafkaSpoutConfig<String, String> client = KafkaSpoutConfig.builder("localhost:9092", "records").setGroupId("client").build();
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("old", new KafkaSpout(old));
        builder.setSpout("client", new org.apache.storm.kafka.spout.KafkaSpout<>(client));
        builder.setBolt(args[0], new Increments()).shuffleGrouping("old");
        builder.setBolt("save", new Increments()).shuffleGrouping("client");
        builder.setBolt("count", new Stateful()).shuffleGrouping(args[0]);
        Config conf = new Config();
        conf.put(Config.TOPOLOGY_STATE_PROVIDER, "org.apache.storm.redis.state.RedisKeyValueStateProvider");
        StormSubmitter.submitTopology("stateful", conf, builder.createTopology());
    }
}

class Batches {
    /** The arguments name the topology and its stream. */
    public static void main(String[] args) throws Exception {
        String name = args[0];
        TridentKafkaConfig kafka = new TridentKafkaConfig(new ZkHosts("localhost:2181"), "records");
        kafka.scheme = new SchemeAsMultiScheme(new StringScheme());
        TridentTopology topology = new TridentTopology();
        topology.newStream(args[1], new OpaqueTridentKafkaSpout(kafka))
                .groupBy(new Fields("str"))
                .persistentAggregate(new MemoryMapState.Factory(), new Count(), new Fields("total"))
                .newValuesStream()
                .peek(tuple -> {
                    try (Jedis redis = new Jedis("localhost")) {
                        redis.hset("totals", name, tuple.getValue(1).toString());
                    }
                });
        StormSubmitter.submitTopology(name, new Config(), topology.build());
    }
}
