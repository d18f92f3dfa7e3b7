/*
 * Counts words in Flink's keyed state. These are operators, since a function can neither list its keys nor see
 * a checkpoint coming.
 */
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.runtime.state.VoidNamespace;
import org.apache.flink.runtime.state.VoidNamespaceSerializer;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.BoundedOneInput;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

abstract class KeyedCounter<T> extends AbstractStreamOperator<Void> implements OneInputStreamOperator<T, Void>, BoundedOneInput {
    private final String folder;
    private final String meterPrefix;
    /**
     * True: the job fails if it ends without a checkpoint, since it has then not done the work that it is measured for.
     */
    private final boolean needsCheckpoint;
    private final ValueStateDescriptor<Long> descriptor = new ValueStateDescriptor<>("count", Types.LONG);
    private transient ValueState<Long> count;
    /** The count of the meter at the last checkpoint. */
    private transient ListState<Long> total;
    private transient Meter meter;
    private transient int task;
    private transient boolean hasCheckpoint;

    KeyedCounter(String folder, String meterPrefix, boolean needsCheckpoint) {
        this.folder = folder;
        this.meterPrefix = meterPrefix;
        this.needsCheckpoint = needsCheckpoint;
    }

    @Override
    public void initializeState(StateInitializationContext context) throws Exception {
        super.initializeState(context);
        hasCheckpoint = context.isRestored();
        // A job that begins again with its first row would count exactly, too.
        if (getRuntimeContext().getTaskInfo().getAttemptNumber() > 0 && !hasCheckpoint) {
            throw new IllegalStateException("the task was restarted without a checkpoint");
        }
        total = context.getOperatorStateStore().getListState(new ListStateDescriptor<>("total", Types.LONG));
    }

    @Override
    public void snapshotState(StateSnapshotContext context) throws Exception {
        super.snapshotState(context);
        total.update(List.of(meter.getCount()));
    }

    @Override
    public void open() throws Exception {
        super.open();
        count = getPartitionedState(descriptor);
        task = getRuntimeContext().getTaskInfo().getIndexOfThisSubtask();
        meter = new Meter(folder, meterPrefix + task);
        for (long words : total.get()) meter.restore(words);
    }

    protected void add(long words) throws Exception {
        Long before = count.value();
        count.update(before == null ? words : before + words);
        meter.counted((int) words);
    }

    @Override
    public void notifyCheckpointComplete(long checkpointId) throws Exception {
        super.notifyCheckpointComplete(checkpointId);
        hasCheckpoint = true;
    }

    /** Writes the counts for ../count-check.ts. */
    @Override
    public void endInput() throws Exception {
        if (needsCheckpoint && !hasCheckpoint) throw new IllegalStateException("no checkpoint was completed");
        StringBuilder lines = new StringBuilder();
        this.<String>getKeyedStateBackend().applyToAllKeys(VoidNamespace.INSTANCE, VoidNamespaceSerializer.INSTANCE, descriptor,
                (word, state) -> lines.append(word).append(' ').append(state.value()).append('\n'));
        Meter.writeWhole(Path.of(folder, "counts-" + task), lines.toString());
    }
}

class WordCounter extends KeyedCounter<String> {
    WordCounter(String folder, boolean needsCheckpoint) {
        super(folder, "sink-", needsCheckpoint);
    }

    @Override
    public void processElement(StreamRecord<String> word) throws Exception {
        add(1);
    }
}

class SumCounter extends KeyedCounter<Tuple2<String, Long>> {
    SumCounter(String folder, boolean needsCheckpoint) {
        super(folder, "sums-", needsCheckpoint);
    }

    @Override
    public void processElement(StreamRecord<Tuple2<String, Long>> sum) throws Exception {
        add(sum.getValue().f1);
    }
}

/**
 * Adds up equal words before they change tasks, as Trident does in each batch.
 * It is emptied at each checkpoint, so it needs no state. The rate is measured here, since the sums come in bursts.
 */
class Combiner extends AbstractStreamOperator<Tuple2<String, Long>>
        implements OneInputStreamOperator<String, Tuple2<String, Long>>, BoundedOneInput {
    private final String folder;
    private final Map<String, Long> sums = new HashMap<>();
    private transient Meter meter;

    Combiner(String folder) {
        this.folder = folder;
    }

    @Override
    public void open() throws Exception {
        super.open();
        meter = new Meter(folder, "sink-" + getRuntimeContext().getTaskInfo().getIndexOfThisSubtask());
    }

    @Override
    public void processElement(StreamRecord<String> word) {
        sums.merge(word.getValue(), 1L, Long::sum);
        meter.counted();
    }

    @Override
    public void prepareSnapshotPreBarrier(long checkpointId) {
        flush();
    }

    @Override
    public void endInput() {
        flush();
    }

    private void flush() {
        sums.forEach((word, sum) -> output.collect(new StreamRecord<>(Tuple2.of(word, sum))));
        sums.clear();
    }
}
