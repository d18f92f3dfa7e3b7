import org.apache.storm.*;

/** Sets a key itself, and submits to a LocalCluster. */
public class OwnCluster {
    public static void main(String[] args) throws Exception {
        Config own = new Config();
        own.put("prefix", "own");
        new LocalCluster().submitTopology("words", own, Words.build("words", (conf, word) -> conf.get("prefix")).createTopology());
    }
}
