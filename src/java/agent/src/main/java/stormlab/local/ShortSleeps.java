package stormlab.local;

import java.util.Arrays;
import java.util.List;
import org.apache.storm.utils.Time;

/**
 * Some of Storm's classes call these methods in place of {@code sleep}, so that a local run starts sooner. See
 * storm-rewrites.ts.
 */
public final class ShortSleeps {
    /** The shortened polling interval of loops that wait for work. */
    static final long SHORT_SLEEP_MS = 50;

    /** The sleep time that Storm's Slot hard-codes while it waits for an assignment. */
    private static final long IDLE_SLOT_SLEEP_MS = 1000;

    /**
     * The threads of a supervisor's timers. Their first event must not come before LocalCluster has given the
     * supervisor its nimbus.
     */
    private static final List<String> SUPERVISOR_TIMERS = Arrays.asList("HBTimer", "WorkerHBTimer", "EventTimer");

    private ShortSleeps() {}

    /** Called by a StormTimer when no event is due. */
    public static void sleepInTimer(long ms) throws InterruptedException {
        Time.sleep(shortenTimerSleep(Thread.currentThread().getName(), ms));
    }

    /** Called by a supervisor's slot. */
    public static void sleepInSlot(long ms) throws InterruptedException {
        Time.sleep(shortenSlotSleep(ms));
    }

    /** Called by nimbus while it has no assignment to send. */
    public static void sleepInNimbus(long ms) throws InterruptedException {
        Time.sleep(Math.min(ms, SHORT_SLEEP_MS));
    }

    /** Called by ZooKeeper's client after it has closed its socket. */
    public static void sleepAfterClose(long ms) throws InterruptedException {
        Thread.sleep(1);
    }

    static long shortenTimerSleep(String threadName, long ms) {
        return SUPERVISOR_TIMERS.contains(threadName) ? ms : Math.min(ms, SHORT_SLEEP_MS);
    }

    /** Shortens only a slot's idle sleep. Its other sleeps, such as a worker's shutdown time, come from the conf. */
    static long shortenSlotSleep(long ms) {
        boolean isWaitingForAssignment = ms == IDLE_SLOT_SLEEP_MS;
        return isWaitingForAssignment ? SHORT_SLEEP_MS : ms;
    }
}
