package stormlab.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.apache.storm.Config;
import org.apache.storm.topology.IStatefulBolt;
import org.apache.storm.topology.WindowedBoltExecutor;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.utils.ObjectReader;
import org.apache.storm.windowing.DefaultEvictionContext;
import org.apache.storm.windowing.Event;
import org.apache.storm.windowing.EvictionContext;
import org.apache.storm.windowing.EvictionPolicy;
import org.apache.storm.windowing.TriggerPolicy;
import org.apache.storm.windowing.WaterMarkEvent;
import org.apache.storm.windowing.WaterMarkEventGenerator;
import org.apache.storm.windowing.WindowManager;
import stormlab.reflect.Reflection;

/**
 * Replaces the timers of a windowed bolt. Only storm-lab advances the time, so windows do not depend on the machine's
 * speed. The fields that it reads and writes are those of WindowedBoltExecutor and WindowManager in Storm 2.8.
 */
final class Windows implements TriggerPolicy<Tuple, Object> {
    private final WindowManager<Tuple> manager;
    private final Collection<Event<Tuple>> queue;
    private final EvictionPolicy<Tuple, Object> eviction;

    /** Storm's own policy. Only windows of event time use it. */
    private final TriggerPolicy<Tuple, Object> trigger;

    /** The watermark generator, or null for processing-time windows. */
    private final WaterMarkEventGenerator<Tuple> watermarks;

    private final Object firstEvictionState;
    private final Object firstTriggerState;

    /** The length and the slide are each either a count or a duration; the unused field is 0. */
    private final int lengthCount;

    private final int lengthMs;
    private final int slideCount;
    private final int slideMs;

    /** The time of arrival that each tuple gets: the end of the next window. */
    private long nowMs = System.currentTimeMillis();

    /** The number of tuples that have arrived since the last window. */
    private int arrived;

    private volatile boolean isStarted;
    private volatile int size;

    /** Call it after prepare, with a conf from {@code configure}. */
    Windows(WindowedBoltExecutor executor, Map<String, Object> conf) {
        manager = Reflection.get(WindowedBoltExecutor.class, executor, "windowManager");
        eviction = Reflection.get(WindowedBoltExecutor.class, executor, "evictionPolicy");
        trigger = Reflection.get(WindowedBoltExecutor.class, executor, "triggerPolicy");
        watermarks = Reflection.get(WindowedBoltExecutor.class, executor, "waterMarkEventGenerator");
        queue = Reflection.get(WindowManager.class, manager, "queue");
        lengthCount = getNumber(conf, Config.TOPOLOGY_BOLTS_WINDOW_LENGTH_COUNT, 0);
        lengthMs = lengthCount > 0 ? 0 : getNumber(conf, Config.TOPOLOGY_BOLTS_WINDOW_LENGTH_DURATION_MS, 0);
        int intervalMs = getNumber(conf, Config.TOPOLOGY_BOLTS_SLIDING_INTERVAL_DURATION_MS, 0);
        slideCount = getNumber(conf, Config.TOPOLOGY_BOLTS_SLIDING_INTERVAL_COUNT, intervalMs > 0 ? 0 : 1);
        slideMs = slideCount > 0 ? 0 : intervalMs;
        if (watermarks == null) {
            trigger.shutdown();
            eviction.setContext(new DefaultEvictionContext(nowMs));
            // Storm's timer may have fired already, and have added its drift to the window's length. An interval of 0
            // resets the drift.
            eviction.setContext(new DefaultEvictionContext(nowMs, null, null, 0L));
            restoreState(trigger.getState());
        }
        firstEvictionState = eviction.getState();
        firstTriggerState = getState();
        // A stateful bolt starts its windows when it has its state.
        isStarted = !(executor instanceof IStatefulBolt);
        manager.setTriggerPolicy(this);
        Reflection.set(WindowedBoltExecutor.class, executor, "triggerPolicy", this);
    }

    /** Returns the conf for prepare, which disables Storm's watermark timer but keeps its window timeout check. */
    static Map<String, Object> configure(Map<String, Object> conf) {
        Map<String, Object> changed = new HashMap<>(conf);
        changed.put(Config.TOPOLOGY_BOLTS_WATERMARK_EVENT_INTERVAL_MS, Integer.MAX_VALUE);
        changed.put(Config.TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS, CheckWorker.getTimeoutsSetting());
        return changed;
    }

    /** True means that this thread is starting one of Storm's timers for windows. */
    static boolean isStartingTimer() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            if (frame.getClassName().startsWith("org.apache.storm.windowing.")
                    && frame.getMethodName().equals("start")) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of tuples in open windows. Any thread may call it. */
    int countTuples() {
        return isStarted ? size : 0;
    }

    void stopTimer() {
        if (watermarks != null) {
            watermarks.shutdown();
        }
    }

    void advanceWatermark() {
        if (isStarted && watermarks != null) {
            watermarks.run();
        }
    }

    /** Advances the clock by one window length. */
    void advanceClock() {
        if (!isStarted || watermarks != null) {
            return;
        }
        if (slideMs > 0) {
            long endMs = nowMs + lengthMs + slideMs;
            while (nowMs <= endMs && (lengthMs > 0 || arrived > 0)) {
                evaluate();
                nowMs += slideMs;
            }
        } else {
            nowMs += lengthMs;
        }
    }

    /**
     * Ends the input by evaluating all remaining windows and acking their tuples. Later tuples start new windows unless
     * they are late.
     */
    void close() {
        if (countTuples() == 0) {
            return;
        }
        long lastMs = Long.MIN_VALUE;
        for (Event<Tuple> event : queue) {
            lastMs = Math.max(lastMs, event.getTimestamp());
        }
        if (watermarks != null) {
            passWatermark(slideMs == 0 ? lastMs : lastMs + lengthMs + slideMs - 1);
            long markMs = Reflection.get(WaterMarkEventGenerator.class, watermarks, "lastWaterMarkTs");
            Reflection.set(WaterMarkEventGenerator.class, watermarks, "lastWaterMarkTs", Math.max(markMs, lastMs));
        } else if (slideMs > 0) {
            advanceClock();
        }
        if (slideCount > 0) {
            evaluateOnly(listUnfinished(lastMs), lastMs);
        }
        evaluateOnly(Collections.emptyList(), lastMs);
        eviction.restoreState(firstEvictionState);
        restoreState(firstTriggerState);
    }

    /** Returns the tuples of the window that waits for more tuples. */
    private List<Event<Tuple>> listUnfinished(long lastMs) {
        List<Event<Tuple>> events = new ArrayList<>();
        int fresh = watermarks == null ? arrived : 0;
        for (Event<Tuple> event : queue) {
            if (watermarks != null && event.getTimestamp() > (Long) trigger.getState()) {
                fresh++;
            }
            if (lengthMs == 0 || event.getTimestamp() > lastMs - lengthMs) {
                events.add(event);
            }
        }
        if (fresh == 0) {
            return Collections.emptyList();
        }
        int kept = lengthCount == 0 ? events.size() : Math.max(0, lengthCount - slideCount + fresh);
        return events.subList(Math.max(0, events.size() - kept), events.size());
    }

    private void evaluate() {
        eviction.setContext(new DefaultEvictionContext(nowMs));
        manager.onTrigger();
    }

    /** Evaluates a window with only these events, and expires all other tuples. */
    private void evaluateOnly(List<Event<Tuple>> events, long endMs) {
        manager.setEvictionPolicy(new FixedEviction(events, endMs));
        manager.onTrigger();
        manager.setEvictionPolicy(eviction);
    }

    /**
     * Advances the watermark after sorting the queue. Storm stops a window's scan at the first tuple beyond its lag,
     * and a check's shortened sleeps put tuples further out of order.
     */
    private void passWatermark(long markMs) {
        if (queue instanceof Queue) {
            List<Event<Tuple>> events = new ArrayList<>(queue);
            events.sort(Comparator.comparingLong(Event::getTimestamp));
            queue.clear();
            queue.addAll(events);
        }
        trigger.track(new WaterMarkEvent<>(markMs));
    }

    @Override
    public void track(Event<Tuple> event) {
        // A later tuple with exactly the watermark's time is not late, so its window stays open.
        if (event.isWatermark()) {
            passWatermark(event.getTimestamp() - 1);
        } else {
            size++;
        }
        if (watermarks != null) {
            return;
        }
        Reflection.set(event, "ts", nowMs);
        if (isStarted && ++arrived == slideCount) {
            evaluate();
        }
    }

    /** Storm calls this after each window. */
    @Override
    public void reset() {
        arrived = 0;
        size = countQueue();
    }

    @Override
    public void start() {
        isStarted = true;
        size = countQueue();
        if (watermarks != null) {
            trigger.start();
        }
    }

    @Override
    public void shutdown() {}

    @Override
    public Object getState() {
        return watermarks == null && slideCount > 0 ? (Object) arrived : trigger.getState();
    }

    @Override
    public void restoreState(Object state) {
        if (watermarks == null && slideCount > 0) {
            arrived = (Integer) state;
        } else {
            trigger.restoreState(state);
        }
    }

    /** Counts the queued events, because the queue of a persistent window does not report its size. */
    private int countQueue() {
        int count = 0;
        for (Event<Tuple> event : queue) {
            count++;
        }
        return count;
    }

    private static int getNumber(Map<String, Object> conf, String key, int otherwise) {
        return ObjectReader.getInt(conf.get(key), otherwise);
    }

    private static final class FixedEviction implements EvictionPolicy<Tuple, Object> {
        private final Set<Event<Tuple>> kept;
        private final EvictionContext context;

        FixedEviction(List<Event<Tuple>> kept, long endMs) {
            this.kept = new HashSet<>(kept);
            context = new DefaultEvictionContext(endMs);
        }

        @Override
        public Action evict(Event<Tuple> event) {
            return kept.contains(event) ? Action.PROCESS : Action.EXPIRE;
        }

        @Override
        public EvictionContext getContext() {
            return context;
        }

        @Override
        public void setContext(EvictionContext context) {}

        @Override
        public void track(Event<Tuple> event) {}

        @Override
        public void reset() {}

        @Override
        public Object getState() {
            return null;
        }

        @Override
        public void restoreState(Object state) {}
    }
}
