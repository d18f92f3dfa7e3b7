package stormlab.throughput;

import java.util.Arrays;
import java.util.List;
import org.apache.storm.daemon.Task;
import org.apache.storm.stats.BoltExecutorStats;

/**
 * Limits how often a bolt computes the gauge {@code __capacity}. Storm does so for each sampled tuple, and sums all
 * time windows of all input streams for it. The counts and latencies are recorded as in Storm.
 */
public final class Capacity {
    /** The gauge is the mean of its last three values, so all of them are renewed each second. */
    private static final int UPDATES_PER_SECOND = 3;

    /** Only an executor's own thread records its tuples. */
    private static final ThreadLocal<Capacity> OF_EXECUTOR = ThreadLocal.withInitial(Capacity::new);

    private long second = -1;
    private int updates;

    private Capacity() {}

    /** Replaces {@code BoltExecutorStats.boltExecuteTuple}. */
    @SuppressWarnings("unchecked")
    public static void record(
            BoltExecutorStats stats, String component, String stream, long latencyMs, long uptimeSecs, Task first) {
        if (OF_EXECUTOR.get().isDue(uptimeSecs)) {
            stats.boltExecuteTuple(component, stream, latencyMs, uptimeSecs, first);
            return;
        }
        List<String> key = Arrays.asList(component, stream);
        stats.getExecuted().incBy(key, stats.getRate());
        stats.getExecuteLatencies().record(key, latencyMs);
    }

    private boolean isDue(long uptimeSecs) {
        updates = uptimeSecs == second ? updates + 1 : 1;
        second = uptimeSecs;
        return updates <= UPDATES_PER_SECOND;
    }
}
