import java.sql.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import redis.clients.jedis.Jedis;

/** Writes to each URL in its arguments: to the first in main, and to the others in a bolt, which repeats that at each tick. */
public class Writes {
    static void write(String url) {
        try {
            if (url.startsWith("redis:")) {
                try (Jedis redis = new Jedis(url)) { redis.set("written", "1"); }
            } else {
                try (Connection mysql = DriverManager.getConnection("jdbc:" + url + "?useSSL=false&serverTimezone=UTC", "root", "")) {
                    mysql.createStatement().execute("CREATE TABLE IF NOT EXISTS written (one int)");
                }
            }
            System.out.println("wrote " + url);
        } catch (Exception thrown) {
            System.out.println("missed " + url);
        }
    }

    static class Once extends BaseRichSpout {
        private SpoutOutputCollector out;
        private boolean isSent;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector out) { this.out = out; }
        public void nextTuple() { if (!isSent) out.emit(new Values(1), 1); isSent = true; }
        public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("one")); }
    }

    public static void main(String[] urls) throws Exception {
        write(urls[0]);
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("once", new Once());
        builder.setBolt("write", new BaseBasicBolt() {
            public void execute(Tuple tuple, BasicOutputCollector out) { for (int i = 1; i < urls.length; i++) write(urls[i]); }
            public void declareOutputFields(OutputFieldsDeclarer declarer) {}
        }).shuffleGrouping("once");
        StormSubmitter.submitTopology("writes", new Config(), builder.createTopology());
    }
}
