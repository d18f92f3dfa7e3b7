import org.apache.storm.*;
import org.apache.storm.drpc.*;
import org.apache.storm.topology.TopologyBuilder;

/** Waits for the calls of a cluster's DRPC server. */
public class AnswersCalls {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("calls", new DRPCSpout("echo"));
        builder.setBolt("answers", new ReturnResults()).shuffleGrouping("calls");
        StormSubmitter.submitTopology("words", new Config(), builder.createTopology());
    }
}
