import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Arrays;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.testing.TestWordCounter;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.trident.TridentTopology;

/** With the argument "typo" its topology is invalid, with "read" its main needs a table, and "trident" uses Trident. */
public class Shop {
    public static void main(String[] args) throws Exception {
        if (Arrays.asList(args).contains("read")) {
            try (Connection mysql = DriverManager.getConnection("jdbc:mysql://localhost/shop?useSSL=false")) {
                mysql.createStatement().executeQuery("SELECT * FROM totals");
            }
        }
        if (Arrays.asList(args).contains("trident")) {
            TridentTopology trident = new TridentTopology();
            trident.newStream("words", new TestWordSpout());
            StormSubmitter.submitTopology("shop", new Config(), trident.build());
            return;
        }
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        String source = Arrays.asList(args).contains("typo") ? "wrods" : "words";
        builder.setBolt("count", new TestWordCounter()).shuffleGrouping(source);
        StormSubmitter.submitTopology("shop", new Config(), builder.createTopology());
    }
}
