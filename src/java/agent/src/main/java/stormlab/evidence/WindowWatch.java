package stormlab.evidence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.storm.Config;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.topology.WindowedBoltExecutor;
import org.apache.storm.windowing.Event;
import stormlab.channel.Json;
import stormlab.reflect.Reflection;

/** Reads the progress of one windowed task. Source of the fields: WindowedBoltExecutor of Storm 2.8. */
final class WindowWatch {
    /** The timestamps of this many waiting tuples are read. */
    private static final int TUPLES_MAX = 10_000;

    /** The user's bolts that have been given a window. */
    private static final Set<Object> CLOSED =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    private final WindowedBoltExecutor executor;
    private final Map<GlobalStreamId, Long> latestBefore = new HashMap<>();
    private final Map<GlobalStreamId, Integer> stillSecs = new HashMap<>();

    /** Timestamps are reported as doubles, because {@link Json} writes a large long as a string. */
    private Double earliestMs;

    WindowWatch(WindowedBoltExecutor executor) {
        this.executor = executor;
    }

    static void noteClosed(Object bolt) {
        CLOSED.add(bolt);
    }

    /** Call it once a second. */
    synchronized void sample() {
        readLatest().forEach((input, latestMs) -> {
            boolean isStill = latestMs.equals(latestBefore.put(input, latestMs));
            stillSecs.put(input, isStill ? stillSecs.get(input) + 1 : 0);
        });
    }

    /** Returns a {@code WindowEvidence} of task-evidence.ts. Null before prepare, and for a persistent window. */
    synchronized Map<String, Object> describe(Map<String, Object> conf) {
        Object queue = Reflection.findValue(Reflection.findValue(executor, "windowManager"), "queue");
        if (!(queue instanceof ConcurrentLinkedQueue)) {
            return null;
        }
        boolean hasClosed = CLOSED.contains(Reflection.get(WindowedBoltExecutor.class, executor, "bolt"));
        Map<String, Object> window = Json.object("hasClosed", hasClosed, "inputs", describeInputs());
        window.put("slideMs", conf.get("topology.bolts.window.sliding.interval.duration.ms"));
        window.put("slideCount", conf.get("topology.bolts.window.sliding.interval.count"));
        window.put("lengthMs", conf.get("topology.bolts.window.length.duration.ms"));
        window.put("lengthCount", conf.get("topology.bolts.window.length.count"));
        window.put("lagMs", Reflection.findValue(executor, "maxLagMs"));
        Collection<?> events = (Collection<?>) queue;
        if (!hasClosed || earliestMs == null) {
            events.stream()
                    .limit(TUPLES_MAX)
                    .mapToLong(event -> ((Event<?>) event).getTimestamp())
                    .min()
                    .ifPresent(timeMs -> earliestMs = (double) timeMs);
        }
        window.putAll(Json.object("earliestMs", earliestMs, "held", hasClosed ? null : events.size()));
        Object generator = Reflection.findValue(executor, "waterMarkEventGenerator");
        OrderWatch order = generator == null ? null : OrderWatch.ALL.get(generator);
        if (order != null && conf.get(Config.TOPOLOGY_BOLTS_LATE_TUPLE_STREAM) == null) {
            window.put("overtaken", order.describe());
        }
        return window;
    }

    private List<Object> describeInputs() {
        List<Object> described = new ArrayList<>();
        Object generator = Reflection.findValue(executor, "waterMarkEventGenerator");
        if (generator == null) {
            return described;
        }
        Map<GlobalStreamId, Long> latest = readLatest();
        for (GlobalStreamId input : Reflection.<Set<GlobalStreamId>>get(generator, "inputStreams")) {
            Map<String, Object> each =
                    Json.object("componentId", input.get_componentId(), "streamId", input.get_streamId());
            each.put(
                    "latestMs",
                    latest.containsKey(input) ? (Object) latest.get(input).doubleValue() : null);
            each.put("stillSecs", stillSecs.getOrDefault(input, 0));
            described.add(each);
        }
        return described;
    }

    private Map<GlobalStreamId, Long> readLatest() {
        Object generator = Reflection.findValue(executor, "waterMarkEventGenerator");
        return generator == null ? Collections.emptyMap() : Reflection.get(generator, "streamToTs");
    }
}
