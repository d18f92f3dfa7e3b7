package stormlab.stalls;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.storm.daemon.Acker;
import org.apache.storm.daemon.Task;
import org.apache.storm.executor.Executor;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.grouping.LoadAwareCustomStreamGrouping;
import org.apache.storm.grouping.LoadMapping;
import org.apache.storm.task.WorkerTopologyContext;
import stormlab.reflect.Reflection;

/**
 * Notices a bolt's calls of {@code resetTimeout}, as a further grouping of their stream that chooses no task. That
 * needs no rewritten class, and costs other tuples nothing.
 */
final class TimeoutResets implements LoadAwareCustomStreamGrouping {
    private static final long serialVersionUID = 1;

    /** The threads of OpenWindows.java reset timeouts whether or not their bolt is stuck. */
    private static final String WINDOW_THREADS = "open-windows-";

    private final AtomicBoolean hasReset = new AtomicBoolean();

    void watch(Executor executor) {
        for (Task task : Reflection.<List<Task>>get(Executor.class, executor, "idToTask")) {
            Map<String, List<LoadAwareCustomStreamGrouping>> groupings =
                    Reflection.get(Task.class, task, "streamToGroupers");
            // The executor may be reading the list, so it gets another one.
            groupings.computeIfPresent(Acker.ACKER_RESET_TIMEOUT_STREAM_ID, (stream, present) -> {
                List<LoadAwareCustomStreamGrouping> extended = new ArrayList<>(present);
                extended.add(this);
                return extended;
            });
        }
    }

    /** Returns true if the bolt has reset a timeout since the previous call. */
    boolean poll() {
        return hasReset.getAndSet(false);
    }

    @Override
    public List<Integer> chooseTasks(int task, List<Object> values) {
        if (!Thread.currentThread().getName().startsWith(WINDOW_THREADS)) {
            hasReset.set(true);
        }
        return Collections.emptyList();
    }

    @Override
    public void prepare(WorkerTopologyContext context, GlobalStreamId stream, List<Integer> targets) {}

    @Override
    public void refreshLoad(LoadMapping load) {}
}
