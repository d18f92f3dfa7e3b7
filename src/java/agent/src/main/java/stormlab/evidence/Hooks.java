package stormlab.evidence;

import java.util.List;
import org.apache.storm.daemon.Task;
import org.apache.storm.generated.ExecutorStats;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.spout.ISpout;
import org.apache.storm.spout.ISpoutOutputCollector;
import org.apache.storm.stats.CommonStats;
import org.apache.storm.task.IBolt;
import org.apache.storm.topology.IWindowedBolt;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.windowing.TupleWindow;
import org.apache.storm.windowing.WaterMarkEventGenerator;
import stormlab.reflect.Reflection;

/** The methods that Storm's rewritten classes call. See storm-rewrites.ts. */
public final class Hooks {
    private Hooks() {}

    /** Replaces {@code Task.getOutgoingTasks} for a plain emit. */
    public static List<Integer> route(Task task, String stream, List<Object> values) {
        List<Integer> targets = task.getOutgoingTasks(stream, values);
        EmitWatch.of(task).observe(stream, values, targets.size());
        Origins.noteEmit(task, stream, values, targets);
        return targets;
    }

    /** Replaces {@code Task.getOutgoingTasks} for a direct emit, which Storm drops if the target does not subscribe. */
    public static List<Integer> routeDirect(Task task, Integer target, String stream, List<Object> values) {
        List<Integer> targets = task.getOutgoingTasks(target, stream, values);
        EmitWatch watch = EmitWatch.of(task);
        watch.observe(stream, values, targets.size());
        Origins.noteEmit(task, stream, values, targets);
        if (targets.isEmpty()) {
            watch.noteStray(stream, target);
        }
        return targets;
    }

    /** Replaces {@code ISpout.nextTuple}. */
    public static void poll(ISpout spout) {
        CallWatch.countCall();
        spout.nextTuple();
    }

    /** Replaces {@code IBolt.execute}, only in a local run. */
    public static void deliver(IBolt bolt, Tuple tuple) {
        EmitWatch.checkReceived(tuple);
        Origins.setInput(Origins.take(bolt, tuple));
        bolt.execute(tuple);
        Origins.setInput(null);
    }

    /** Replaces {@code ISpoutOutputCollector.emit}, only in a local run. */
    public static List<Integer> emit(ISpoutOutputCollector collector, String stream, List<Object> values, Object id) {
        Origins.setMessageId(id);
        return collector.emit(stream, values, id);
    }

    /** Replaces {@code WaterMarkEventGenerator.track}, only in a local run. Returns false if the tuple is late. */
    public static boolean track(WaterMarkEventGenerator<?> generator, GlobalStreamId stream, long atMs) {
        boolean isInTime = generator.track(stream, atMs);
        Origins.Origin origin = Origins.getInput();
        if (origin != null) {
            OrderWatch.ALL
                    .computeIfAbsent(generator, key -> new OrderWatch(Reflection.<Integer>get(key, "eventTsLag")))
                    .add(stream, origin.partition, origin.number, atMs, !isInTime);
        }
        return isInTime;
    }

    /** Replaces {@code IWindowedBolt.execute}. */
    public static void deliverWindow(IWindowedBolt bolt, TupleWindow window) {
        WindowWatch.noteClosed(bolt);
        // A window's results descend from many records.
        Origins.setInput(null);
        bolt.execute(window);
    }

    /** Receives the result of {@code renderStats}, which goes into the worker's heartbeat. */
    public static ExecutorStats addEvidence(ExecutorStats stats, CommonStats source) {
        String evidence = ExecutorEvidence.describe(source, stats);
        return evidence == null ? stats : new StatsWithEvidence(stats, evidence);
    }
}
