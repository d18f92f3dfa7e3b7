package stormlab.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.storm.generated.ComponentObject;
import org.apache.storm.generated.ShellComponent;
import org.apache.storm.spout.ISpout;
import org.apache.storm.spout.ISpoutOutputCollector;
import org.apache.storm.spout.ShellSpout;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.utils.ObjectReader;
import org.apache.storm.utils.Utils;

/** Wraps a spout of the user. It limits, reverses or slows its tuples, as the scenario says. */
final class WatchedSpout extends WatchedTask implements ISpout {
    /** A spout that stays in nextTuple for so long, and emits nothing, is silent. */
    private static final long BLOCKED_NS = 3_000_000_000L;
    /** A slow spout pauses so long before the tuples 1, 3 and 9. */
    private static final long PAUSE_MS = 700;
    /** A spout at its limit is asked for further tuples only to reach a replay behind them: so long at a time, and so often in all. */
    private static final long SKIP_NS = 10_000_000;
    private static final int DROPPED_MAX = 200_000;

    private final AtomicInteger pending = new AtomicInteger();
    private final Deque<Runnable> held = new ConcurrentLinkedDeque<>();
    /** The values of each message id, as JSON. */
    private final Map<String, String> valuesById = new HashMap<>();
    /** A message id may change before its ack, so its text is that of its emit. */
    private final Map<Object, String> idTexts = Collections.synchronizedMap(new IdentityHashMap<>());
    /** The message ids that have failed, and were not emitted again. */
    private final Set<String> failed = new HashSet<>();
    private transient ISpout spout;
    private String input;
    private int tuplesMax;
    private int emitted;
    private int calls;
    private volatile int dropped;
    private volatile int awaitedReplays;
    private volatile boolean isReleased;
    private boolean wasSilent;
    private volatile boolean hasPaused;
    private volatile long activeNs;

    WatchedSpout(ComponentObject code) {
        super(code);
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        input = (String) CheckWorker.scenario.get("input");
        tuplesMax = ObjectReader.getInt(CheckWorker.scenario.get("tuplesMax"));
        guard(() -> {
            Object object = start(context);
            spout = object instanceof ShellComponent ? new ShellSpout((ShellComponent) object) : (ISpout) object;
            spout.open(conf, context, new SpoutOutputCollector(new Collector(collector)));
        });
    }

    @Override
    public void nextTuple() {
        if (!CheckWorker.isStopping) guard(isReleased && !held.isEmpty() ? held.pollLast() : this::askSpout);
    }

    private void askSpout() {
        long startNs = System.nanoTime();
        for (boolean asks = dropped == 0 || (awaitedReplays > 0 && dropped < DROPPED_MAX); asks; ) {
            int callsBefore = calls;
            activeNs = System.nanoTime();
            isWorking = true;
            spout.nextTuple();
            wasSilent = calls == callsBefore;
            asks = !wasSilent && dropped > 0 && awaitedReplays > 0 && System.nanoTime() - startNs < SKIP_NS;
        }
    }

    @Override
    public void ack(Object messageId) {
        settle("spout-ack", messageId);
        guard(() -> spout.ack(messageId));
    }

    @Override
    public void fail(Object messageId) {
        settle("spout-fail", messageId);
        guard(() -> spout.fail(messageId));
    }

    private synchronized void settle(String kind, Object messageId) {
        wasSilent = false;
        pending.decrementAndGet();
        String text = idTexts.get(messageId);
        if (text == null) return;
        if (kind.equals("spout-fail")) failed.add(text);
        awaitedReplays = failed.size();
        record(kind, "messageId", text);
    }

    /** Returns false for a new tuple beyond the limit. */
    private synchronized boolean admit(String messageId, String values) {
        calls++;
        hasPaused |= wasSilent;
        String replayed = failed.contains(messageId) ? messageId : null;
        for (String each : failed) if (replayed == null && values.equals(valuesById.get(each))) replayed = each;
        failed.remove(replayed);
        awaitedReplays = failed.size();
        if (replayed == null && emitted >= tuplesMax) {
            // A spout that never leaves nextTuple must not fill the memory.
            if (++dropped > DROPPED_MAX) Utils.sleep(1);
            return false;
        }
        if (replayed == null) emitted++;
        if (messageId != null) valuesById.put(messageId, values);
        return true;
    }

    private List<Integer> emit(String stream, List<Object> values, Object messageId, Supplier<List<Integer>> send) {
        Supplier<List<Integer>> counted = () -> {
            if (messageId != null) pending.incrementAndGet();
            return send.get();
        };
        if (isInternal(stream)) return counted.get();
        String text = messageId == null ? null : Json.toText(messageId);
        if (CheckWorker.isStopping || !admit(text, Json.format(values))) return new ArrayList<>();
        if (messageId != null) idTexts.put(messageId, text);
        activeNs = System.nanoTime();
        if (input.equals("slow") && (emitted == 2 || emitted == 4 || emitted == 10)) {
            Channel.send("pause");
            Utils.sleep(PAUSE_MS);
        }
        Supplier<List<Integer>> step =
            () -> step(counted, "emit", "stream", stream, "values", values, "messageId", text, "anchors", Collections.emptyList());
        if (!input.equals("reversed") || isReleased) return step.get();
        held.add(step::get);
        Activity.count();
        return new ArrayList<>();
    }

    @Override
    public void activate() {
        guard(spout::activate);
    }

    @Override
    public void deactivate() {}

    @Override
    public void close() {}

    @Override
    boolean isSpout() {
        return true;
    }

    @Override
    int countPending() {
        return pending.get();
    }

    @Override
    int countHeld() {
        return held.size();
    }

    @Override
    void release() {
        isReleased = true;
    }

    @Override
    void finish() {
        spout.close();
    }

    @Override
    boolean isBlocked() {
        return isWorking && pending.get() == 0 && System.nanoTime() - activeNs > BLOCKED_NS;
    }

    @Override
    Map<String, Object> describe() {
        Map<String, Object> status = super.describe();
        status.putAll(Json.object("isLimited", dropped > 0, "awaitsReplay", awaitedReplays > 0, "hasPaused", hasPaused));
        return status;
    }

    private final class Collector implements ISpoutOutputCollector {
        private final SpoutOutputCollector storm;

        Collector(SpoutOutputCollector storm) {
            this.storm = storm;
        }

        @Override
        public List<Integer> emit(String stream, List<Object> tuple, Object messageId) {
            List<Object> values = new ArrayList<>(tuple);
            return WatchedSpout.this.emit(stream, values, messageId, () -> storm.emit(stream, values, messageId));
        }

        @Override
        public void emitDirect(int task, String stream, List<Object> tuple, Object messageId) {
            List<Object> values = new ArrayList<>(tuple);
            WatchedSpout.this.emit(stream, values, messageId, () -> {
                storm.emitDirect(task, stream, values, messageId);
                return null;
            });
        }

        @Override
        public long getPendingCount() {
            return storm.getPendingCount() + held.size();
        }

        @Override
        public void flush() {
            storm.flush();
        }

        @Override
        public void reportError(Throwable error) {
            storm.reportError(error);
        }
    }
}
