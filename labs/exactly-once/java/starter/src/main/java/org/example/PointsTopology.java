package org.example;

import java.util.List;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.state.BaseStateUpdater;
import org.apache.storm.trident.state.State;
import org.apache.storm.trident.state.StateFactory;
import org.apache.storm.trident.testing.FixedBatchSpout;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/** Gives your Points the purchases of a file, four in each batch. 把文件里的购买记录交给你的 Points，每批四条。 */
public class PointsTopology {

    public static void main(String[] args) throws Exception {
        Values[] purchases = TextFile.readLines(args[0]).stream()
                .filter(line -> !line.isEmpty())
                .map(line -> line.split(" "))
                .map(words -> new Values(words[0], Long.parseLong(words[1])))
                .toArray(Values[]::new);
        Fields fields = new Fields("customer", "points");
        StateFactory state = (conf, metrics, partition, partitions) -> new PointsState();
        TridentTopology topology = new TridentTopology();
        topology.newStream("purchases", new FixedBatchSpout(fields, 4, purchases))
                .partitionPersist(state, fields, new Updater());
        Config conf = new Config();
        conf.put(Config.TOPOLOGY_TRIDENT_BATCH_EMIT_INTERVAL_MILLIS, 50);
        StormSubmitter.submitTopology("points", conf, topology.build());
    }

    /** Trident calls `beginCommit`, the updater and `commit` for each attempt. 每次尝试时，这三者依次被调用。 */
    static class PointsState implements State {
        final Database database = new Database();
        long txid;

        @Override
        public void beginCommit(Long txid) {
            this.txid = txid;
        }

        @Override
        public void commit(Long txid) {}
    }

    /** Trident calls it only for batches with tuples. 只有批次里有 tuple 时，Trident 才调用它。 */
    static class Updater extends BaseStateUpdater<PointsState> {
        @Override
        public void updateState(PointsState state, List<TridentTuple> purchases, TridentCollector collector) {
            state.database.beginCommit(state.txid);
            new Points().addBatch(state.txid, purchases, state.database);
            state.database.commit();
        }
    }
}
