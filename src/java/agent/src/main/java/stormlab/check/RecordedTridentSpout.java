package stormlab.check;

import java.util.List;
import java.util.Map;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.spout.ICommitterTridentSpout;
import org.apache.storm.trident.spout.ITridentSpout;
import org.apache.storm.trident.spout.RichSpoutBatchExecutor;
import org.apache.storm.trident.topology.TransactionAttempt;
import org.apache.storm.tuple.Fields;
import stormlab.check.KafkaSource.Partition;
import stormlab.reflect.Reflection;

/** Replaces Trident's Kafka spouts. It assumes that the check runs one batch at a time. See docs/design/check.md. */
@SuppressWarnings("unchecked") // Storm's ICommitterTridentSpout.Emitter extends a raw type.
final class RecordedTridentSpout implements ICommitterTridentSpout<Object> {
    private static final long serialVersionUID = 1L;

    /** A partition is cut into this many batches. */
    private static final int BATCHES = 4;

    private final ITridentSpout<?> executor;
    private final transient KafkaSource source;

    private RecordedTridentSpout(ITridentSpout<?> executor, KafkaSource source) {
        this.executor = executor;
        this.source = source;
    }

    /** Returns the user's spout inside Storm's wrapper {@code executor}, or null. */
    static Object unwrap(Object executor) {
        return Reflection.findValue(executor, "spout");
    }

    /** Returns the replacement for a wrapped Kafka spout, or any other wrapper unchanged. */
    static Object replace(Object executor) {
        KafkaSource source = KafkaSource.find(unwrap(executor));
        if (source == null) {
            return executor;
        }
        if (!(executor instanceof RichSpoutBatchExecutor)) {
            return new RecordedTridentSpout((ITridentSpout<?>) executor, source);
        }
        Reflection.set(executor, "spout", RecordedSpout.replace(unwrap(executor)));
        return executor;
    }

    @Override
    public BatchCoordinator<Object> getCoordinator(String stateId, Map<String, Object> conf, TopologyContext context) {
        return new BatchCoordinator<Object>() {
            @Override
            public Object initializeTransaction(long txid, Object previous, Object current) {
                return null;
            }

            @Override
            public void success(long txid) {}

            @Override
            public boolean isReady(long txid) {
                return true;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public ICommitterTridentSpout.Emitter getEmitter(
            String stateId, Map<String, Object> conf, TopologyContext context) {
        List<Partition> partitions = source.readPartitions(context);
        return new ICommitterTridentSpout.Emitter() {
            @Override
            public void emitBatch(TransactionAttempt attempt, Object metadata, TridentCollector collector) {
                for (Partition partition : partitions) {
                    for (List<Object> values : takeBatch(partition, attempt)) {
                        collector.emit(values);
                    }
                }
            }

            @Override
            public void commit(TransactionAttempt attempt) {}

            @Override
            public void success(TransactionAttempt attempt) {}

            @Override
            public void close() {}
        };
    }

    /** Returns a batch's tuples. A replayed opaque batch adds all later tuples, as if they had arrived meanwhile. */
    private List<List<Object>> takeBatch(Partition partition, TransactionAttempt attempt) {
        String stored = RunStore.get(partition.storeKey);
        String[] last = (stored == null ? "0 0 0" : stored).split(" ");
        long lastTxid = Long.parseLong(last[0]);
        int lastFrom = Integer.parseInt(last[1]);
        int lastTo = Integer.parseInt(last[2]);
        boolean isReplay = lastTxid == attempt.getTransactionId();
        int count = partition.tuples.size();
        int from = isReplay ? lastFrom : lastTo;
        int batchSize = (count + BATCHES - 1) / BATCHES;
        int to = isReplay && source.isOpaque ? count : Math.min(count, from + batchSize);
        RunStore.put(partition.storeKey, attempt.getTransactionId() + " " + from + " " + to);
        return partition.tuples.subList(from, to);
    }

    @Override
    public Map<String, Object> getComponentConfiguration() {
        return null;
    }

    @Override
    public Fields getOutputFields() {
        return executor.getOutputFields();
    }
}
