import java.util.*;
import org.apache.storm.task.*;
import org.apache.storm.trident.*;
import org.apache.storm.trident.operation.*;
import org.apache.storm.trident.operation.builtin.*;
import org.apache.storm.trident.spout.*;
import org.apache.storm.trident.tuple.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

/** Trident spouts that put the whole backlog into one batch. */
class TridentPrograms {
    static class OneBatch implements IBatchSpout {
        long next;

        public void open(Map conf, TopologyContext context) {}

        public void emitBatch(long batch, TridentCollector out) {
            while (next < OldPrograms.BACKLOG) out.emit(Totals.createRecord(next++));
        }

        public void ack(long batch) {}

        public void close() {}

        public Map<String, Object> getComponentConfiguration() {
            return null;
        }

        public Fields getOutputFields() {
            return Totals.FIELDS;
        }
    }

    static class Sink extends BaseFilter {
        private Totals totals;

        public void prepare(Map conf, TridentOperationContext context) {
            totals = new Totals(conf);
        }

        public boolean isKeep(TridentTuple tuple) {
            totals.add(tuple);
            return false;
        }
    }

    static void addAll() {
        OldPrograms.add("trident-aggregate", conf -> {
            TridentTopology topology = new TridentTopology();
            topology.newStream("batch", new OneBatch())
                    .groupBy(new Fields("key"))
                    .chainedAgg()
                    .aggregate(new Count(), new Fields("records"))
                    .aggregate(new Fields("sum"), new Sum(), new Fields("total"))
                    .chainEnd()
                    .each(new Fields("key", "records", "total"), new Sink());
            return topology.build();
        });
        OldPrograms.add("trident-polling", conf -> {
            TridentTopology topology = new TridentTopology();
            topology.newStream("polling", new OneBatch() {
                public void emitBatch(long batch, TridentCollector out) {
                    while (true) {
                        super.emitBatch(batch, out);
                        Utils.sleep(100);
                    }
                }
            }).shuffle().each(Totals.FIELDS, new Sink());
            return topology.build();
        });
    }
}
