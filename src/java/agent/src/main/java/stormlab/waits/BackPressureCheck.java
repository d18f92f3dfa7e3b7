package stormlab.waits;

import java.util.concurrent.Semaphore;
import org.apache.storm.StormTimer;
import org.apache.storm.daemon.worker.BackPressureTracker;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.netty.BackPressureStatus;
import stormlab.reflect.Reflection;

/** Suspends the timer that looks for the end of back pressure 20 times a second, while a worker has none. */
public final class BackPressureCheck {
    /** The timer keeps its rhythm between two spells of back pressure that are fewer checks apart. */
    static final int CALM_CHECKS_MAX = 20;

    /** A worker's process runs one topology. */
    private static final BackPressureCheck OF_WORKER = new BackPressureCheck();

    /** One permit for each time that a task has come under back pressure. */
    private final Semaphore starts = new Semaphore(0);

    private volatile BackPressureTracker tracker;
    private int calmChecks;

    BackPressureCheck() {}

    /** Replaces {@code StormTimer.scheduleRecurringMs}, with which a worker also schedules its flush tuples. */
    public static void schedule(StormTimer timer, long delayMs, long recurMs, Runnable event) {
        boolean isCheck = Reflection.<Thread>get(timer, "task").getName().equals("backpressure-check-timer");
        timer.scheduleRecurringMs(delayMs, recurMs, isCheck ? () -> OF_WORKER.runAndWait(event) : event);
    }

    /** Replaces {@code BackPressureTracker.recordBackPressure}. */
    public static boolean record(BackPressureTracker tracker, BackPressureTracker.BackpressureState task) {
        return OF_WORKER.noteFullQueue(tracker, task);
    }

    /** Replaces {@code IConnection.sendBackPressureStatus}. */
    public static void send(IConnection peers, BackPressureStatus earlier) {
        OF_WORKER.sendCurrent(peers);
    }

    /** Returns true if the task's back pressure is new. */
    boolean noteFullQueue(BackPressureTracker tracker, BackPressureTracker.BackpressureState task) {
        this.tracker = tracker;
        boolean isNew = tracker.recordBackPressure(task);
        if (isNew) {
            starts.release();
        }
        return isNew;
    }

    /**
     * The timer may end a task's back pressure before the receiving thread has reported its start. If that report came
     * last, the peers would wait forever. Storm relies on Netty's thread for the order, which DirectReads bypasses.
     */
    synchronized void sendCurrent(IConnection peers) {
        peers.sendBackPressureStatus(tracker.getCurrStatus());
    }

    /** Returns when another check is needed. */
    void runAndWait(Runnable check) {
        check.run();
        boolean isCalm = starts.drainPermits() == 0
                && (tracker == null || tracker.getCurrStatus().bpTasks.isEmpty());
        calmChecks = isCalm ? calmChecks + 1 : 0;
        if (calmChecks < CALM_CHECKS_MAX) {
            return;
        }
        calmChecks = 0;
        try {
            starts.acquire();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }
}
