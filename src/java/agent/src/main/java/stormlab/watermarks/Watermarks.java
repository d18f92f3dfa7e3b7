package stormlab.watermarks;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.storm.daemon.Task;
import org.apache.storm.executor.Executor;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.topology.BaseStatefulBoltExecutor;
import org.apache.storm.topology.WindowedBoltExecutor;
import org.apache.storm.topology.base.BaseWindowedBolt;
import org.apache.storm.windowing.Event;
import stormlab.channel.Json;
import stormlab.reflect.Reflection;

/** Reads the watermarks of running bolts, from any thread. Source of the fields: WindowedBoltExecutor of Storm 2.8. */
public final class Watermarks {
    /** The open windows of a task with more tuples than this are not computed. */
    private static final int TUPLES_MAX = 50_000;

    private Watermarks() {}

    /** Returns a {@code TaskProgress} of watermark-status.ts for each prepared task that has windows in event time. */
    public static List<Map<String, Object>> read(Executor executor) {
        List<Map<String, Object>> found = new ArrayList<>();
        if (!executor.getOpenOrPrepareWasCalled().get()) {
            return found;
        }
        for (Task task : Reflection.<List<Task>>get(Executor.class, executor, "idToTask")) {
            Object bolt = task == null ? null : task.getTaskObject();
            if (bolt instanceof BaseStatefulBoltExecutor) {
                bolt = Reflection.findValue(bolt, "bolt");
            }
            Object generator =
                    bolt instanceof WindowedBoltExecutor ? Reflection.findValue(bolt, "waterMarkEventGenerator") : null;
            if (generator != null) {
                List<Object> watermarks = Collections.singletonList(describe(bolt, generator));
                Map<String, Object> progress =
                        Json.object("componentId", executor.getComponentId(), "watermarks", watermarks);
                progress.put("decidingMs", findDecidingTimestamp(generator));
                found.add(progress);
            }
        }
        return found;
    }

    /** Returns the {@code decidingMs} of timestamp-jump.ts. */
    private static Long findDecidingTimestamp(Object generator) {
        long watermarkMs = Reflection.get(generator, "lastWaterMarkTs");
        int lagMs = Reflection.get(generator, "eventTsLag");
        return watermarkMs == 0 ? null : watermarkMs + lagMs;
    }

    private static Map<String, Object> describe(Object bolt, Object generator) {
        long atMs = Reflection.get(generator, "lastWaterMarkTs");
        Map<GlobalStreamId, Long> latest = Reflection.get(generator, "streamToTs");
        Collection<GlobalStreamId> inputs = Reflection.get(generator, "inputStreams");
        String heldBy = inputs.stream()
                .min(Comparator.comparing(input -> latest.getOrDefault(input, Long.MIN_VALUE)))
                .map(GlobalStreamId::get_componentId)
                .orElse("");
        Map<String, Object> status = Json.object("atMs", atMs == 0 ? null : atMs, "heldBy", heldBy);
        status.put("hasTuples", !latest.isEmpty());
        List<Long> ends = listOpenEnds(bolt, atMs);
        if (ends != null) {
            status.put("endsMs", ends);
        }
        return status;
    }

    /**
     * Returns the ends of the open windows. Returns null for count windows, and for persistent windows, which are not
     * thread-safe.
     */
    private static List<Long> listOpenEnds(Object bolt, long watermarkMs) {
        Object length = Reflection.findValue(bolt, "windowLengthDuration");
        Object slideMs = Reflection.findValue(Reflection.findValue(bolt, "triggerPolicy"), "slidingIntervalMs");
        Object queue = Reflection.findValue(Reflection.findValue(bolt, "windowManager"), "queue");
        if (length == null || slideMs == null || !(queue instanceof ConcurrentLinkedQueue)) {
            return null;
        }
        WindowEnds ends = new WindowEnds(((BaseWindowedBolt.Duration) length).value, (Long) slideMs, watermarkMs);
        int count = 0;
        for (Object event : (Collection<?>) queue) {
            if (++count > TUPLES_MAX) {
                return null;
            }
            ends.add(((Event<?>) event).getTimestamp());
        }
        return ends.list();
    }
}
