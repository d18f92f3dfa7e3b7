package stormlab.waits;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.WindowedBoltExecutor;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.windowing.Event;
import org.apache.storm.windowing.TimeTriggerPolicy;
import org.apache.storm.windowing.WindowManager;
import stormlab.reflect.Reflection;
import stormlab.waits.WindowSnapshot.SavedTuple;

/** Reads and fills one task's windows. Source of the fields: the package org.apache.storm.windowing of Storm 2.8. */
final class WindowContents {
    /** True if time alone empties the windows. */
    final boolean closesByTheClock;
    /** The settings for the length and the slide. */
    final Map<String, Object> shape;

    private final WindowManager<?> manager;
    private final TopologyContext context;
    private final boolean acksEarly;
    private final String settings;
    private final Collection<Event<Tuple>> events;
    private final Set<Event<Tuple>> seen;
    private final List<Tuple> expired;
    private final Object trigger;
    /** Null in processing time. */
    private final Object watermarks;

    WindowContents(
            WindowedBoltExecutor bolt,
            WindowManager<?> manager,
            Map<String, Object> conf,
            TopologyContext context,
            boolean acksEarly) {
        this.manager = manager;
        this.context = context;
        this.acksEarly = acksEarly;
        closesByTheClock = OpenWindows.closesByTheClock(bolt);
        events = Reflection.get(manager, "queue");
        seen = Reflection.get(manager, "prevWindowEvents");
        expired = Reflection.get(manager, "expiredEvents");
        trigger = Reflection.get(manager, "triggerPolicy");
        watermarks = Reflection.findValue(bolt, "waterMarkEventGenerator");
        shape = new TreeMap<>(conf);
        shape.keySet().removeIf(key -> !key.startsWith("topology.bolts.window.") || conf.get(key) == null);
        settings = shape + (watermarks == null ? " in processing time" : " in event time");
    }

    /** Keeps the thread of Storm's triggers out while {@code action} runs. Call it on the executor's thread. */
    void runExclusively(Callable<?> action) throws Exception {
        Object thread = Reflection.findValue(watermarks == null ? trigger : watermarks, "executor", "executorService");
        if (thread == null) {
            action.call();
        } else {
            ((ExecutorService) thread).submit(action).get();
        }
    }

    /** Returns the tuples that a later window may still need. */
    List<Tuple> listOpen() {
        List<Tuple> open = new ArrayList<>();
        for (Event<Tuple> event : events) {
            if (!acksEarly || !seen.contains(event)) {
                open.add(event.get());
            }
        }
        return open;
    }

    /** Returns true if only another tuple can change the windows. */
    boolean isSettled() throws Exception {
        if (watermarks != null) {
            long nextMs = (Long) Reflection.callDeclared(watermarks.getClass(), watermarks, "computeWaterMarkTs");
            return nextMs <= Reflection.<Long>get(watermarks, "lastWaterMarkTs");
        }
        if (closesByTheClock) {
            return listOpen().isEmpty();
        }
        return !(trigger instanceof TimeTriggerPolicy) || seen.containsAll(events);
    }

    WindowSnapshot takeSnapshot() {
        WindowSnapshot snapshot = new WindowSnapshot();
        snapshot.topologyId = context.getStormId();
        snapshot.settings = settings;
        for (Event<Tuple> event : events) {
            snapshot.tuples.add(new SavedTuple(context, event.get(), event.getTimestamp(), seen.contains(event)));
        }
        expired.forEach(tuple -> snapshot.expired.add(new SavedTuple(context, tuple, 0, true)));
        manager.getState().forEach((key, state) -> snapshot.policyStates.put(key, state.orElse(null)));
        if (watermarks != null) {
            snapshot.latestTimestamps.putAll(getLatestTimestamps());
            snapshot.watermarkMs = Reflection.get(watermarks, "lastWaterMarkTs");
        }
        return snapshot;
    }

    boolean fits(WindowSnapshot snapshot) {
        return settings.equals(snapshot.settings);
    }

    /** Call it before the triggers start, with a snapshot that fits. */
    void restore(WindowSnapshot snapshot) {
        for (SavedTuple saved : snapshot.tuples) {
            Event<Tuple> event = new RestoredEvent(saved.toTuple(context), saved.timestampMs);
            events.add(event);
            if (saved.isSeen) {
                seen.add(event);
            }
        }
        snapshot.expired.forEach(saved -> expired.add(saved.toTuple(context)));
        Map<String, Optional<?>> states = new HashMap<>();
        snapshot.policyStates.forEach((key, state) -> states.put(key, Optional.ofNullable(state)));
        manager.restoreState(states);
        if (watermarks != null) {
            getLatestTimestamps().putAll(snapshot.latestTimestamps);
            Reflection.set(watermarks, "lastWaterMarkTs", snapshot.watermarkMs);
        }
    }

    private Map<GlobalStreamId, Long> getLatestTimestamps() {
        return Reflection.get(watermarks, "streamToTs");
    }

    /** Storm's own class has no public constructor. */
    private static final class RestoredEvent implements Event<Tuple> {
        private final Tuple tuple;
        private final long timestampMs;

        RestoredEvent(Tuple tuple, long timestampMs) {
            this.tuple = tuple;
            this.timestampMs = timestampMs;
        }

        @Override
        public long getTimestamp() {
            return timestampMs;
        }

        @Override
        public Tuple get() {
            return tuple;
        }

        @Override
        public boolean isWatermark() {
            return false;
        }
    }
}
