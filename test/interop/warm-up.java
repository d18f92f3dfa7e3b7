/* Runs a small topology in Storm's local mode. So it loads most classes that daemons and workers need. See shared-storm.ts. */
import java.util.Map;
import org.apache.storm.LocalCluster;
import org.apache.storm.testing.TestWordCounter;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;

class WarmUp {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("count", new TestWordCounter()).shuffleGrouping("words");
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology("warm-up", Map.of(), builder.createTopology());
        while (Thread.getAllStackTraces().keySet().stream().noneMatch(thread -> thread.getName().contains("count-executor")))
            Thread.sleep(100);
        Runtime.getRuntime().halt(0);
    }
}
