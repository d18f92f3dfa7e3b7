// For storm-client 2.4.0. Each class with a main method is one case.
import java.util.*;
import org.apache.storm.hooks.BaseWorkerHook;
import org.apache.storm.task.WorkerTopologyContext;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.spout.*;
import org.apache.storm.trident.topology.TransactionAttempt;

class Json {
    public static void main(String[] args) {
        org.apache.storm.shade.org.json.simple.JSONValue.parse("1");
    }
}

class Hook extends BaseWorkerHook {
    @Override
    public void start(Map<String, Object> conf, WorkerTopologyContext context) {}

    public static void main(String[] args) {
        new TopologyBuilder().addWorkerHook(new Hook());
    }
}

class ShutdownHook extends BaseWorkerHook {
    @Override
    public void shutdown() {}

    public static void main(String[] args) {
        new TopologyBuilder().addWorkerHook(new ShutdownHook());
    }
}

class Opaque implements IOpaquePartitionedTridentSpout.Emitter<Object, ISpoutPartition, Object> {
    public Object emitPartitionBatch(TransactionAttempt tx, TridentCollector collector, ISpoutPartition partition, Object last) {
        return null;
    }

    public void refreshPartitions(List<ISpoutPartition> partitions) {}

    public List<ISpoutPartition> getOrderedPartitions(Object all) {
        return null;
    }

    public void close() {}

    public static void main(String[] args) {
        new Opaque();
    }
}

class Partitioned implements IPartitionedTridentSpout.Emitter<Object, ISpoutPartition, Object> {
    public Object emitPartitionBatchNew(TransactionAttempt tx, TridentCollector collector, ISpoutPartition partition, Object last) {
        return null;
    }

    public void emitPartitionBatch(TransactionAttempt tx, TridentCollector collector, ISpoutPartition partition, Object meta) {}

    public void refreshPartitions(List<ISpoutPartition> partitions) {}

    public List<ISpoutPartition> getOrderedPartitions(Object all) {
        return null;
    }

    public void close() {}

    public static void main(String[] args) {
        new Partitioned();
    }
}
