package stormlab.check;

import java.util.Arrays;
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

/** Takes the place of Trident's spouts for Kafka. It relies on the check, which runs one batch at a time. See decision 130. */
final class RecordedTridentSpout implements ICommitterTridentSpout<Object> {
    /** A partition is cut into this many batches. */
    private static final int BATCHES = 4;

    private final ITridentSpout<?> executor;
    private final transient KafkaSource source;

    private RecordedTridentSpout(ITridentSpout<?> executor, KafkaSource source) {
        this.executor = executor;
        this.source = source;
    }

    /** `executor`: Storm's wrapper around a spout. Returns the user's spout, or null. */
    static Object unwrap(Object executor) {
        return Reflection.findValue(executor, "spout");
    }

    /** Returns the wrapper of any other spout as it is. */
    static Object replace(Object executor) {
        KafkaSource source = KafkaSource.find(unwrap(executor));
        if (source == null) return executor;
        if (!(executor instanceof RichSpoutBatchExecutor)) return new RecordedTridentSpout((ITridentSpout<?>) executor, source);
        Json.set(executor, "spout", RecordedSpout.replace(unwrap(executor)));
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
    public ICommitterTridentSpout.Emitter getEmitter(String stateId, Map<String, Object> conf, TopologyContext context) {
        List<Partition> partitions = source.readPartitions(context);
        return new ICommitterTridentSpout.Emitter() {
            @Override
            public void emitBatch(TransactionAttempt attempt, Object metadata, TridentCollector collector) {
                for (Partition partition : partitions) for (List<Object> values : takeBatch(partition, attempt)) collector.emit(values);
            }

            @Override
            public void commit(TransactionAttempt attempt) {}

            @Override
            public void success(TransactionAttempt attempt) {}

            @Override
            public void close() {}
        };
    }

    /** The replay of an opaque batch has all further tuples, too, as if their records had arrived meanwhile. */
    private List<List<Object>> takeBatch(Partition partition, TransactionAttempt attempt) {
        String stored = RunStore.get(partition.storeKey);
        // These are the id of the last batch, its start, and its end.
        int[] last = Arrays.stream((stored == null ? "0 0 0" : stored).split(" ")).mapToInt(Integer::parseInt).toArray();
        boolean isReplay = last[0] == attempt.getTransactionId();
        int count = partition.tuples.size();
        int from = isReplay ? last[1] : last[2];
        int to = isReplay && source.isOpaque ? count : Math.min(count, from + (count + BATCHES - 1) / BATCHES);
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
