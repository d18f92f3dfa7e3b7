// For Storm 2.8.3: the checkpoints of a stateful bolt cross workers.
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.state.KeyValueState;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseStatefulBolt;
import org.apache.storm.tuple.Tuple;

class Checkpoints {
    static final java.util.concurrent.CountDownLatch COMMITS = new java.util.concurrent.CountDownLatch(4);

    static class Keeper extends BaseStatefulBolt<KeyValueState<String, Integer>> {
        public void initState(KeyValueState<String, Integer> state) {}

        public void execute(Tuple tuple) {}

        public void preCommit(long txid) {
            COMMITS.countDown();
        }
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("keeper", new Keeper(), 2).shuffleGrouping("words");
        Config conf = new Config();
        conf.setNumWorkers(2);
        StormSubmitter.submitTopology("checkpoints", conf, builder.createTopology());
        COMMITS.await();
        System.out.println("committed");
        Runtime.getRuntime().halt(0);
    }
}
