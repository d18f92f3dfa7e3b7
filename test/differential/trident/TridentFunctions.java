import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.grouping.CustomStreamGrouping;
import org.apache.storm.task.WorkerTopologyContext;
import org.apache.storm.topology.FailedException;
import org.apache.storm.trident.operation.Aggregator;
import org.apache.storm.trident.operation.BaseAggregator;
import org.apache.storm.trident.operation.BaseFilter;
import org.apache.storm.trident.operation.BaseFunction;
import org.apache.storm.trident.operation.CombinerAggregator;
import org.apache.storm.trident.operation.Consumer;
import org.apache.storm.trident.operation.FlatMapFunction;
import org.apache.storm.trident.operation.MapFunction;
import org.apache.storm.trident.operation.ReducerAggregator;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.operation.TridentOperationContext;
import org.apache.storm.trident.operation.builtin.Count;
import org.apache.storm.trident.operation.builtin.Sum;
import org.apache.storm.trident.operation.impl.CaptureCollector;
import org.apache.storm.trident.topology.TransactionAttempt;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.Values;

/** The functions and aggregators that descriptions name. functions.ts has the same for storm-lab. */
final class TridentFunctions {
    private static final long WEIGHT_LIMIT = 1000;
    private static final long CHECKSUM_MODULUS = 1_000_003;

    static long weigh(Object value) {
        if (value == null) return 1;
        if (value instanceof String text) return text.length();
        return value instanceof Long whole ? Math.abs(whole % WEIGHT_LIMIT) : 2;
    }

    static int countCopies(TridentTuple tuple) {
        return (int) (weigh(tuple.get(0)) + 1) % 3;
    }

    static Object createAggregator(String kind) {
        return switch (kind) {
            case "count" -> new Count();
            case "sum" -> new LongSum();
            case "least", "strict-least" -> new Least(kind.equals("least"));
            case "total", "checksum" -> new Reducer(kind.equals("checksum"));
            default -> new General(kind);
        };
    }

    static final class Numbers extends BaseFunction {
        @Override
        public void execute(TridentTuple tuple, TridentCollector collector) {
            for (long copy = 0; copy < countCopies(tuple); copy++) collector.emit(new Values(copy));
        }
    }

    static final class Odd extends BaseFilter {
        @Override
        public boolean isKeep(TridentTuple tuple) {
            return weigh(tuple.get(0)) % 2 == 1;
        }
    }

    record Reverse() implements MapFunction {
        @Override
        public Values execute(TridentTuple tuple) {
            Values values = new Values(tuple.toArray());
            Collections.reverse(values);
            return values;
        }
    }

    record Copies() implements FlatMapFunction {
        @Override
        public Iterable<Values> execute(TridentTuple tuple) {
            return Collections.nCopies(countCopies(tuple), new Values(tuple.toArray()));
        }
    }

    record Failure(String run, int at) implements Consumer {
        @Override
        public void accept(TridentTuple tuple) {
            if (Interpreter.<TridentInterpreter>find(run).passed.getAndIncrement() == at) throw new FailedException();
        }
    }

    static final class WeightGrouping implements CustomStreamGrouping {
        private List<Integer> tasks;

        @Override
        public void prepare(WorkerTopologyContext context, GlobalStreamId stream, List<Integer> targetTasks) {
            tasks = targetTasks;
        }

        @Override
        public List<Integer> chooseTasks(int taskId, List<Object> values) {
            return List.of(tasks.get((int) weigh(values.get(1)) % tasks.size()));
        }
    }

    /** Storm's zero is an Integer, which does not equal a Long. JavaScript has no such difference. */
    static final class LongSum extends Sum {
        @Override
        public Number zero() {
            return 0L;
        }
    }

    record Least(boolean takesNull) implements CombinerAggregator<Long> {
        @Override
        public Long init(TridentTuple tuple) {
            return weigh(tuple.get(0));
        }

        @Override
        public Long combine(Long first, Long second) {
            if (takesNull && second == null) return first;
            return Math.min(first, second);
        }

        @Override
        public Long zero() {
            return null;
        }
    }

    record Reducer(boolean isChecksum) implements ReducerAggregator<Long> {
        @Override
        public Long init() {
            return isChecksum ? 1L : 0L;
        }

        @Override
        public Long reduce(Long before, TridentTuple tuple) {
            long weight = weigh(tuple.get(0));
            return isChecksum ? (before * 31 + weight) % CHECKSUM_MODULUS : before + weight;
        }
    }

    static final class General extends BaseAggregator<List<Long>> {
        private final String kind;

        General(String kind) {
            this.kind = kind;
        }

        @Override
        public List<Long> init(Object batchId, TridentCollector collector) {
            return new ArrayList<>();
        }

        @Override
        public void aggregate(List<Long> weights, TridentTuple tuple, TridentCollector collector) {
            long weight = weigh(tuple.get(0));
            weights.add(weight);
            if (kind.equals("echo") && weight % 2 == 1) collector.emit(new Values(weight));
        }

        @Override
        public void complete(List<Long> weights, TridentCollector collector) {
            if (kind.equals("echo")) collector.emit(new Values((long) weights.size()));
            if (kind.equals("sequence")) collector.emit(new Values(weights));
        }
    }

    /** Drops the null that an aggregator emits instead of a tuple. */
    static final class WithoutNull<T> extends BaseAggregator<T> {
        private final Aggregator<T> aggregator;

        WithoutNull(Aggregator<T> aggregator) {
            this.aggregator = aggregator;
        }

        @Override
        public T init(Object batchId, TridentCollector collector) {
            return aggregator.init(batchId, collector);
        }

        @Override
        public void aggregate(T state, TridentTuple tuple, TridentCollector collector) {
            aggregator.aggregate(state, tuple, collector);
        }

        @Override
        public void complete(T state, TridentCollector collector) {
            CaptureCollector capture = new CaptureCollector();
            aggregator.complete(state, capture);
            for (List<Object> values : capture.captured) if (values != null) collector.emit(values);
        }
    }

    record Part(long txid, List<List<Object>> rows) {}

    /** Records a task's part of each batch. */
    static final class Probe extends BaseAggregator<Part> {
        private final String run;
        private final int operation;
        private int partition;

        Probe(String run, int operation) {
            this.run = run;
            this.operation = operation;
        }

        @Override
        public void prepare(Map<String, Object> conf, TridentOperationContext context) {
            partition = context.getPartitionIndex();
        }

        @Override
        public Part init(Object batchId, TridentCollector collector) {
            return new Part(((TransactionAttempt) batchId).getTransactionId(), new ArrayList<>());
        }

        @Override
        public void aggregate(Part part, TridentTuple tuple, TridentCollector collector) {
            part.rows().add(new ArrayList<>(tuple));
        }

        @Override
        public void complete(Part part, TridentCollector collector) {
            Interpreter.<TridentInterpreter>find(run).recordOutput(operation, part.txid(), partition, part.rows());
        }
    }
}
