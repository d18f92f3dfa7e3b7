package stormlab.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import stormlab.channel.Channel;
import stormlab.channel.Json;

/** Detects without timeouts whether this worker has work left, and stops the worker between two steps for a kill. */
final class Activity {
    private static final Set<Integer> REMOTE_TASKS = ConcurrentHashMap.newKeySet();

    /** The tuples for other workers that have not left this process yet. */
    private static final AtomicLong UNSENT = new AtomicLong();

    /** Whether the worker in a warm process has been killed. Each of its threads then exits at its next step. */
    private static volatile boolean isKilled;

    /** Two idle polls are required, because the first may have read the queue just before the last activity. */
    private static final int IDLE_CALLS_MIN = 2;

    /** The maximum time that a dying worker waits for its last tuples to be sent. */
    private static final long DRAIN_MS = 10_000;

    private static final long POLL_MS = 5;

    private static final AtomicLong COUNT = new AtomicLong();
    private static final Map<Thread, Long> IDLE_CALLS = new ConcurrentHashMap<>();
    private static Map<Thread, Long> idleCallsBefore = new HashMap<>();
    private static long countBefore = -1;
    private static volatile int stepsInProgress;
    private static boolean isDying;

    private Activity() {}

    /** Resets the state. Call it once all threads of the killed worker have exited. */
    static synchronized void reset() {
        REMOTE_TASKS.clear();
        UNSENT.set(0);
        IDLE_CALLS.clear();
        countBefore = -1;
        stepsInProgress = 0;
        isDying = false;
        isKilled = false;
    }

    static void markKilled() {
        isKilled = true;
    }

    /** Ends the calling thread if its worker is killed. */
    static void throwIfKilled() {
        if (isKilled) {
            throw WarmProcess.createKillError();
        }
    }

    static void addRemoteTask(int task) {
        REMOTE_TASKS.add(task);
    }

    static void noteEmitTo(int task) {
        if (REMOTE_TASKS.contains(task)) {
            UNSENT.incrementAndGet();
        }
    }

    /** Records that a tuple was sent to another worker. */
    static void noteSent() {
        UNSENT.decrementAndGet();
    }

    /** Records activity. Call it after anything that may give an executor new work. */
    static void count() {
        COUNT.incrementAndGet();
    }

    static void countIdle() {
        IDLE_CALLS.merge(Thread.currentThread(), 1L, Long::sum);
    }

    /** Sends the WorkerStatus of messages.ts. */
    static void report(int executors) {
        long count = COUNT.get();
        if (count != countBefore) {
            idleCallsBefore = new HashMap<>(IDLE_CALLS);
        }
        countBefore = count;
        int idle = 0;
        for (Map.Entry<Thread, Long> calls : IDLE_CALLS.entrySet()) {
            if (calls.getValue() >= idleCallsBefore.getOrDefault(calls.getKey(), 0L) + IDLE_CALLS_MIN) {
                idle++;
            }
        }
        List<Object> tasks = new ArrayList<>();
        for (WatchedTask task : WatchedTask.ALL) {
            if (task.isBlocked()) {
                idle++;
            }
            tasks.add(task.describe());
        }
        boolean isIdle = idle >= executors && stepsInProgress == 0 && UNSENT.get() == 0 && count == COUNT.get();
        Channel.send("onStatus", Json.object("activity", count, "isIdle", isIdle, "tasks", tasks));
    }

    /** Begins a step, or blocks forever in a dying worker. Call {@code endStep} once Storm has performed the step. */
    static synchronized void beginStep() {
        while (isDying || isKilled) {
            await();
        }
        stepsInProgress++;
        count();
    }

    /** Ends a step. This counts as activity, because an executor may have polled before the step's tuple arrived. */
    static synchronized void endStep() {
        count();
        stepsInProgress--;
    }

    /**
     * Stops all tasks before their next step, flushes their tuples, and asks storm-lab to kill the worker. Never
     * returns.
     */
    static synchronized void die(Map<String, Object> cause) {
        while (isDying || isKilled) {
            await();
        }
        isDying = true;
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DRAIN_MS);
        while ((stepsInProgress > 0 || UNSENT.get() > 0) && System.nanoTime() < deadline) {
            await();
        }
        Channel.send("onDying", cause);
        while (true) {
            await();
        }
    }

    private static void await() {
        throwIfKilled();
        try {
            Activity.class.wait(POLL_MS);
        } catch (InterruptedException ignored) {
            // Only the kill ends this wait.
        }
    }
}
