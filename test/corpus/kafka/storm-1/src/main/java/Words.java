import java.util.*;
import org.apache.storm.*;
import org.apache.storm.kafka.*;
import org.apache.storm.spout.SchemeAsMultiScheme;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.*;
import redis.clients.jedis.Jedis;

/** Counts the words of the topic "lines" into Redis. Arguments: "memory" or "increment", ZooKeeper's address, and Redis's port. */
public class Words {
    static class Split extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            for (String word : tuple.getString(0).split(" ")) collector.emit(new Values(word));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("word"));
        }
    }

    static class Store extends BaseBasicBolt {
        private final boolean countsInMemory;
        private final int port;
        private final Map<String, Integer> counts = new HashMap<>();
        private transient Jedis jedis;

        Store(boolean countsInMemory, int port) {
            this.countsInMemory = countsInMemory;
            this.port = port;
        }

        public void prepare(Map conf, TopologyContext context) {
            jedis = new Jedis("127.0.0.1", port);
            jedis.auth("classroom");
        }

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            String word = tuple.getString(0);
            if (jedis.sismember("stop words", word)) return;
            if (countsInMemory) jedis.hset("counts", word, String.valueOf(counts.merge(word, 1, Integer::sum)));
            else jedis.hincrBy("counts", word, 1);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        int port = Integer.parseInt(args[2]);
        try (Jedis jedis = new Jedis("127.0.0.1", port)) {
            jedis.flushDB();
            jedis.sadd("stop words", "the");
        }
        SpoutConfig source = new SpoutConfig(new ZkHosts(args[1]), "lines", "/offsets", "words");
        source.scheme = new SchemeAsMultiScheme(new StringScheme());
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("lines", new KafkaSpout(source));
        builder.setBolt("split", new Split()).shuffleGrouping("lines");
        builder.setBolt("store", new Store(args[0].equals("memory"), port), 2).fieldsGrouping("split", new Fields("word"));
        new LocalCluster().submitTopology("words", new Config(), builder.createTopology());
    }
}
