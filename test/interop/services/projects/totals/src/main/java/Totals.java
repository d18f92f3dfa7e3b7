// Storm 1 programs that count the records of a topic. Each writes its total to the Redis hash "totals".
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.storm.*;
import org.apache.storm.kafka.*;
import org.apache.storm.kafka.spout.KafkaSpoutConfig;
import org.apache.storm.kafka.trident.*;
import org.apache.storm.redis.common.config.JedisPoolConfig;
import org.apache.storm.redis.common.mapper.RedisDataTypeDescription;
import org.apache.storm.redis.trident.state.RedisMapState;
import org.apache.storm.spout.*;
import org.apache.storm.state.KeyValueState;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.builtin.Count;
import org.apache.storm.trident.state.StateFactory;
import org.apache.storm.trident.testing.MemoryMapState;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.Utils;
import org.apache.storm.windowing.TupleWindow;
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
    /** The arguments name the topology, its stream and, unless the state is in memory, its hash in Redis. */
    public static void main(String[] args) throws Exception {
        String name = args[0];
        TridentKafkaConfig kafka = new TridentKafkaConfig(new ZkHosts("localhost:2181"), "records");
        kafka.scheme = new SchemeAsMultiScheme(new StringScheme());
        JedisPoolConfig pool = new JedisPoolConfig.Builder().setHost("localhost").build();
        StateFactory state = args.length < 3
                ? new MemoryMapState.Factory()
                : RedisMapState.opaque(pool, new RedisDataTypeDescription(RedisDataTypeDescription.RedisDataType.HASH, args[2]));
        TridentTopology topology = new TridentTopology();
        topology.newStream(args[1], new OpaqueTridentKafkaSpout(kafka))
                .groupBy(new Fields("str"))
                .persistentAggregate(state, new Count(), new Fields("total"))
                .newValuesStream()
                .peek(tuple -> {
                    try (Jedis redis = new Jedis("localhost")) {
                        redis.hset("totals", name, tuple.getValue(1).toString());
                    }
                });
        StormSubmitter.submitTopology(name, new Config(), topology.build());
    }
}

/** A tuple's value that neither Storm nor Java can serialize. */
class Reading {
    final long timeMs;

    Reading(long timeMs) {
        this.timeMs = timeMs;
    }
}

class Parse extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        long timeMs = Long.parseLong(tuple.getStringByField("value")) * 1000 - 500;
        collector.emit(new Values(timeMs, new Reading(timeMs)));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("time", "reading"));
    }
}

/** Appends each window's first and last second, and the size that it has computed from the changes, to a list. */
class Windows extends BaseWindowedBolt {
    private transient Jedis redis;
    private String name;
    private int size;

    public void prepare(Map conf, TopologyContext context, OutputCollector collector) {
        redis = new Jedis("localhost");
        name = context.getThisComponentId();
    }

    public void execute(TupleWindow window) {
        if (name.equals("clock")) {
            redis.hincrBy("totals", name, window.getNew().size());
            return;
        }
        List<Tuple> tuples = window.get();
        size += window.getNew().size() - window.getExpired().size();
        redis.rpush(name, getSecond(tuples.get(0)) + "-" + getSecond(tuples.get(tuples.size() - 1)) + ":" + size);
    }

    private static long getSecond(Tuple tuple) {
        return ((Reading) tuple.getValueByField("reading")).timeMs / 1000 + 1;
    }

    /** The first argument names the bolt with the count window, and the second is the sliding window's length. */
    public static void main(String[] args) throws Exception {
        KafkaSpoutConfig<String, String> kafka = KafkaSpoutConfig.builder("localhost:9092", "seconds").setGroupId("windows").build();
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("seconds", new org.apache.storm.kafka.spout.KafkaSpout<>(kafka));
        builder.setBolt("sibling", new Increments()).shuffleGrouping("seconds");
        builder.setBolt("parse", new Parse()).shuffleGrouping("seconds");
        Duration length = new Duration(args.length > 1 ? Integer.parseInt(args[1]) : 10, java.util.concurrent.TimeUnit.SECONDS);
        Duration five = new Duration(5, java.util.concurrent.TimeUnit.SECONDS);
        builder.setBolt("sliding", new Windows().withWindow(length, five).withTimestampField("time")).globalGrouping("parse");
        builder.setBolt(args[0], new Windows().withTumblingWindow(new Count(10))).globalGrouping("parse");
        builder.setBolt("clock", new Windows().withTumblingWindow(five)).globalGrouping("parse");
        StormSubmitter.submitTopology("windows", new Config(), builder.createTopology());
    }
}

/** Reads with a consumer of its own, which commits at once. */
class Consumes extends BaseRichSpout {
    private transient KafkaConsumer<String, String> consumer;
    private transient SpoutOutputCollector collector;

    public void open(Map conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
        Properties settings = new Properties();
        settings.put("bootstrap.servers", "localhost:9092");
        settings.put("group.id", "plain");
        settings.put("auto.offset.reset", "earliest");
        settings.put("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        settings.put("value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
        consumer = new KafkaConsumer<>(settings);
        consumer.subscribe(Arrays.asList("tried"));
    }

    public void nextTuple() {
        for (ConsumerRecord<String, String> record : consumer.poll(100)) {
            collector.emit(new Values(record.value()));
            consumer.commitSync();
        }
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("value"));
    }
}

/** Reads one topic with each kind of spout. All store their positions on the cluster's servers. */
class Readers {
    public static void main(String[] args) throws Exception {
        SpoutConfig old = new SpoutConfig(new ZkHosts("localhost:2181"), "tried", "/tried", "old");
        old.zkServers = Arrays.asList("localhost");
        old.zkPort = 2181;
        old.stateUpdateIntervalMs = 100;
        KafkaSpoutConfig<String, String> client = KafkaSpoutConfig.builder("localhost:9092", "tried")
            .setGroupId("tried").setOffsetCommitPeriodMs(100).build();
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("tried-old", new KafkaSpout(old));
        builder.setSpout("tried-client", new org.apache.storm.kafka.spout.KafkaSpout<>(client));
        builder.setSpout("tried-plain", new Consumes());
        builder.setBolt("save", new Increments())
            .shuffleGrouping("tried-old").shuffleGrouping("tried-client").shuffleGrouping("tried-plain");
        StormSubmitter.submitTopology("readers", new Config(), builder.createTopology());
    }
}
