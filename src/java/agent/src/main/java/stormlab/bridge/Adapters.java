package stormlab.bridge;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.storm.spout.MultiScheme;
import org.apache.storm.spout.Scheme;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.spout.IOpaquePartitionedTridentSpout;
import org.apache.storm.trident.spout.IPartitionedTridentSpout;
import org.apache.storm.trident.spout.ISpoutPartition;
import org.apache.storm.trident.topology.TransactionAttempt;
import org.apache.storm.utils.Utils;

/**
 * Adapters for the Storm interfaces whose methods have changed.
 *
 * <p>Each adapter extends a Storm interface, declares the old methods as abstract, and implements the current methods
 * by calling them. bridge.ts adds an adapter to each class that has an old method.
 */
public final class Adapters {
    private Adapters() {}

    public interface OldScheme extends Scheme {
        List<Object> deserialize(byte[] bytes);

        default List<Object> deserialize(ByteBuffer buffer) {
            return deserialize(Utils.toByteArray(buffer));
        }
    }

    public interface OldMultiScheme extends MultiScheme {
        Iterable<List<Object>> deserialize(byte[] bytes);

        default Iterable<List<Object>> deserialize(ByteBuffer buffer) {
            return deserialize(Utils.toByteArray(buffer));
        }
    }

    /** Adapts emitters written for Storm 2.6 or earlier, where Storm itself iterated over the partitions. */
    public interface OldOpaqueEmitter<A, P extends ISpoutPartition, M>
            extends IOpaquePartitionedTridentSpout.Emitter<A, P, M> {
        M emitPartitionBatch(TransactionAttempt attempt, TridentCollector collector, P partition, M last);

        default Map<P, M> emitBatchNew(
                TransactionAttempt attempt, TridentCollector collector, Set<P> partitions, Map<P, M> last) {
            Map<P, M> next = new HashMap<>();
            for (P each : partitions) {
                next.put(each, emitPartitionBatch(attempt, collector, each, last.get(each)));
            }
            return next;
        }
    }

    public interface OldEmitter<A, P extends ISpoutPartition, M> extends IPartitionedTridentSpout.Emitter<A, P, M> {
        M emitPartitionBatchNew(TransactionAttempt attempt, TridentCollector collector, P partition, M last);

        void emitPartitionBatch(TransactionAttempt attempt, TridentCollector collector, P partition, M batch);

        default Map<P, M> emitBatchNew(
                TransactionAttempt attempt, TridentCollector collector, Set<P> partitions, Map<P, M> last) {
            Map<P, M> next = new HashMap<>();
            for (P each : partitions) {
                next.put(each, emitPartitionBatchNew(attempt, collector, each, last.get(each)));
            }
            return next;
        }

        /** Null metadata means that the partition was not in this batch. Old emitters do not expect null. */
        default void reEmitPartitionBatch(
                TransactionAttempt attempt, TridentCollector collector, P partition, M batch) {
            if (batch != null) {
                emitPartitionBatch(attempt, collector, partition, batch);
            }
        }
    }
}
