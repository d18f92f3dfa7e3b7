// check: fails state-in-memory in lent
// An endless input, and a state in memory.
import java.io.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.trident.*;
import org.apache.storm.trident.operation.*;
import org.apache.storm.trident.operation.builtin.*;
import org.apache.storm.trident.spout.IBatchSpout;
import org.apache.storm.trident.state.*;
import org.apache.storm.trident.state.map.*;
import org.apache.storm.trident.testing.*;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.*;

class Library {
    public static void main(String[] args) throws Exception {
        FixedBatchSpout spout = new FixedBatchSpout(new Fields("book"), 2,
            new Values("atlas"), new Values("poems"), new Values("atlas"), new Values("novel"), new Values("poems"));
        spout.setCycle(true);
        StateFactory factory = new MemoryMapState.Factory();
        TridentTopology topology = new TridentTopology();
        topology.newStream("loans", spout).groupBy(new Fields("book"))
            .persistentAggregate(factory, new Count(), new Fields("lent")).parallelismHint(2);
        new LocalCluster().submitTopology("library", new Config(), topology.build());
    }
}
