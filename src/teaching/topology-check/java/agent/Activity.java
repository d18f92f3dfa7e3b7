package stormlab.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Knows whether this worker has work left, without a clock. It also ends the worker between two steps. */
final class Activity {
    static final Set<Integer> REMOTE_TASKS = ConcurrentHashMap.newKeySet();
    /** The tuples for other workers that have not left this process yet. */
    static final AtomicLong UNSENT = new AtomicLong();

    /** An executor may have looked into its queue just before the last activity. Its next look comes after it. */
    private static final int IDLE_CALLS_MIN = 2;
    /** A dying worker waits so long for its last tuples to leave. */
    private static final long DRAIN_MS = 10_000;

    private static final AtomicLong COUNT = new AtomicLong();
    private static final Map<Thread, Long> IDLE_CALLS = new ConcurrentHashMap<>();
    private static Map<Thread, Long> idleCallsBefore = new HashMap<>();
    private static long countBefore = -1;
    private static int stepsInProgress;
    private static boolean isDying;

    static void count() {
        COUNT.incrementAndGet();
    }

    static void countIdle() {
        IDLE_CALLS.merge(Thread.currentThread(), 1L, Long::sum);
    }

    /** Sends the WorkerStatus of messages.ts. */
    static void report(int executors) {
        long count = COUNT.get();
        if (count != countBefore) idleCallsBefore = new HashMap<>(IDLE_CALLS);
        countBefore = count;
        int idle = 0;
        for (Map.Entry<Thread, Long> calls : IDLE_CALLS.entrySet())
            if (calls.getValue() >= idleCallsBefore.getOrDefault(calls.getKey(), 0L) + IDLE_CALLS_MIN) idle++;
        List<Object> tasks = new ArrayList<>();
        for (WatchedTask task : WatchedTask.ALL) {
            if (task.isBlocked()) idle++;
            tasks.add(task.describe());
        }
        Channel.send("status", "activity", count, "isIdle", idle >= executors && UNSENT.get() == 0 && count == COUNT.get(), "tasks", tasks);
    }

    /** Never returns in a dying worker. Call `endStep` when Storm has done the step. */
    static synchronized void beginStep() {
        while (isDying) await();
        stepsInProgress++;
        count();
    }

    static synchronized void endStep() {
        stepsInProgress--;
    }

    /** Stops all tasks before their next step, lets their tuples leave, and asks storm-lab for the kill. Never returns. */
    static synchronized void die(Object... cause) {
        while (isDying) await();
        isDying = true;
        long deadline = System.nanoTime() + DRAIN_MS * 1_000_000;
        while ((stepsInProgress > 0 || UNSENT.get() > 0) && System.nanoTime() < deadline) await();
        Channel.send("dying", cause);
        for (;;) await();
    }

    private static void await() {
        try {
            Activity.class.wait(5);
        } catch (InterruptedException ignored) {
            // Only the kill ends this wait.
        }
    }
}
