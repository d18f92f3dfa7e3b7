package stormlab.stalls;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.storm.executor.Executor;
import org.apache.storm.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples all executors of this process once a second. */
public final class StallWatch {
    private static final long INTERVAL_MS = 1000;

    /** The same as {@code stallRepeatSecs} of stalls.ts. */
    private static final int REPEAT_SECS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);

    private StallWatch() {}

    /** Also starts the {@link HeapWatch}. The listener gets each running executor and its stall, which may be null. */
    public static void start(BiConsumer<Executor, Stall> listener) {
        startThread("storm-lab-stalls", () -> samplePeriodically(listener));
    }

    private static void startThread(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        // Storm's own handler would end the worker.
        thread.setUncaughtExceptionHandler((ended, thrown) -> LOG.warn("The watch {} has ended", name, thrown));
        thread.start();
    }

    /** The listener for a cluster's worker. It reports an overdue call as an error of its component. */
    public static void report(Executor executor, Stall stall) {
        if (stall == null || !stall.isOverdue || stall.seconds % REPEAT_SECS != 0) {
            return;
        }
        try {
            executor.getReportError().report(stall);
        } catch (RuntimeException thrown) {
            LOG.warn("Stuck tuples cannot be reported now: {}", thrown.toString());
        }
    }

    private static void samplePeriodically(BiConsumer<Executor, Stall> listener) {
        Map<Thread, ExecutorWatch> watches = new HashMap<>();
        HeapWatch heap = new HeapWatch();
        startThread("storm-lab-heap", heap);
        while (true) {
            Utils.sleepNoSimulation(INTERVAL_MS);
            Map<Thread, Executor> running = ExecutorThreads.list();
            heap.noteBusiest(running.keySet());
            watches.keySet().retainAll(running.keySet());
            running.forEach((thread, executor) -> {
                ExecutorWatch watch = watches.computeIfAbsent(thread, key -> new ExecutorWatch(thread, executor));
                listener.accept(executor, watch.sample());
            });
        }
    }
}
