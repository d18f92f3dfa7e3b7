import backtype.storm.*;
import backtype.storm.spout.*;
import backtype.storm.topology.*;
import backtype.storm.topology.base.BaseBasicBolt;
import backtype.storm.tuple.*;
import java.sql.*;
import java.util.*;
import redis.clients.jedis.Jedis;
import storm.kafka.*;

/** Names its author's machines, with other ports, a chroot and passwords. It ends its topology after a second. */
public class Orders {
    static class Upper implements Scheme {
        public List<Object> deserialize(byte[] bytes) { return new Values(new String(bytes).toUpperCase()); }
        public Fields getOutputFields() { return new Fields("order"); }
    }

    static class Store extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            try (Jedis jedis = new Jedis("192.0.2.5", 6380); Connection mysql = connect()) {
                jedis.auth("secret");
                System.out.println("stored " + tuple.getString(0) + " " + jedis.incr("orders") + " in " + mysql.getCatalog());
            } catch (Exception thrown) {
                throw new IllegalStateException(thrown);
            }
        }

        static Connection connect() throws Exception {
            Class.forName("com.mysql.jdbc.Driver");
            return DriverManager.getConnection(ResourceBundle.getBundle("db").getString("url"), "root", "secret");
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        SpoutConfig source = new SpoutConfig(new ZkHosts("node1.invalid:2183/kafka"), args[0], "/offsets", "orders");
        source.scheme = new SchemeAsMultiScheme(new Upper());
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("kafka", new KafkaSpout(source));
        builder.setBolt("store", new Store()).shuffleGrouping("kafka");
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology("orders", new Config(), builder.createTopology());
        Thread.sleep(1000);
        cluster.shutdown();
    }
}
