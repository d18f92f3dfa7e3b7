/* What "Flink, tuned" adds to the queries with windows. */
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import org.apache.flink.api.common.functions.ReduceFunction;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.api.java.tuple.Tuple;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.api.windowing.assigners.EventTimeSessionWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/**
 * Adds up by slice of time and key until the next watermark or checkpoint, as the local aggregation
 * of Flink's SQL does.
 */
class SliceCombiner<T> extends AbstractStreamOperator<T> implements OneInputStreamOperator<T, T> {
    private final long sliceMs;
    private final KeySelector<T, Object> key;
    private final ReduceFunction<T> add;
    private final HashMap<Long, HashMap<Object, StreamRecord<T>>> slices = new HashMap<>();
    private HashMap<Object, StreamRecord<T>> current;
    private long startMs;

    SliceCombiner(long sliceMs, KeySelector<T, Object> key, ReduceFunction<T> add) {
        this.sliceMs = sliceMs;
        this.key = key;
        this.add = add;
    }

    public void processElement(StreamRecord<T> record) throws Exception {
        long timeMs = record.getTimestamp();
        if (current == null || timeMs < startMs || timeMs >= startMs + sliceMs) {
            startMs = timeMs - timeMs % sliceMs;
            current = slices.computeIfAbsent(startMs, start -> new HashMap<>());
        }
        Object own = key.getKey(record.getValue());
        StreamRecord<T> sum = current.get(own);
        if (sum == null) current.put(own, new StreamRecord<>(record.getValue(), startMs));
        else sum.replace(add.reduce(sum.getValue(), record.getValue()));
    }

    public void processWatermark(Watermark watermark) throws Exception {
        flush();
        super.processWatermark(watermark);
    }

    public void prepareSnapshotPreBarrier(long checkpointId) {
        flush();
    }

    private void flush() {
        for (var sums : slices.values()) for (StreamRecord<T> sum : sums.values()) output.collect(sum);
        slices.clear();
        current = null;
    }
}

/** Sessions of combined bids, which have their first and their last time in the fields 2 and 3. */
class SpanSessions extends EventTimeSessionWindows {
    SpanSessions(Duration gap) {
        super(gap.toMillis());
    }

    public Collection<TimeWindow> assignWindows(Object span, long timeMs, WindowAssignerContext context) {
        return List.of(new TimeWindow(((Tuple) span).<Long>getField(2), ((Tuple) span).<Long>getField(3) + sessionTimeout));
    }
}
