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
    /** True: the worker of a warm process is killed. Each of its threads ends at its next step. */
    static volatile boolean isKilled;

    /** An executor may have looked into its queue just before the last activity. Its next look comes after it. */
    private static final int IDLE_CALLS_MIN = 2;
    /** A dying worker waits so long for its last tuples to leave. */
    private static final long DRAIN_MS = 10_000;

    private static final AtomicLong COUNT = new AtomicLong();
    private static final Map<Thread, Long> IDLE_CALLS = new ConcurrentHashMap<>();
    private static Map<Thread, Long> idleCallsBefore = new HashMap<>();
    private static long countBefore = -1;
    private static volatile int stepsInProgress;
    private static boolean isDying;

    /** Call it when all threads of the killed worker have ended. */
    static synchronized void reset() {
        REMOTE_TASKS.clear();
        UNSENT.set(0);
        IDLE_CALLS.clear();
        countBefore = -1;
        stepsInProgress = 0;
        isDying = false;
        isKilled = false;
    }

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
        boolean isIdle = idle >= executors && stepsInProgress == 0 && UNSENT.get() == 0 && count == COUNT.get();
        Channel.send("status", "activity", count, "isIdle", isIdle, "tasks", tasks);
    }

    /** Never returns in a dying worker. Call `endStep` when Storm has done the step. */
    static synchronized void beginStep() {
        while (isDying || isKilled) await();
        stepsInProgress++;
        count();
    }

    /** An executor may have looked into its queue after the step's begin, and before its tuple was there. */
    static synchronized void endStep() {
        count();
        stepsInProgress--;
    }

    /** Stops all tasks before their next step, lets their tuples leave, and asks storm-lab for the kill. Never returns. */
    static synchronized void die(Object... cause) {
        while (isDying || isKilled) await();
        isDying = true;
        long deadline = System.nanoTime() + DRAIN_MS * 1_000_000;
        while ((stepsInProgress > 0 || UNSENT.get() > 0) && System.nanoTime() < deadline) await();
        Channel.send("dying", cause);
        for (;;) await();
    }

    private static void await() {
        if (isKilled) throw WarmProcess.createKillError();
        try {
            Activity.class.wait(5);
        } catch (InterruptedException ignored) {
            // Only the kill ends this wait.
        }
    }
}
