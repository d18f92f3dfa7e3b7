package stormlab.local;

import org.apache.storm.StormTimer;

/** Lets a worker's timer close while one of its events is running. See storm-rewrites.ts. */
public final class RecurringEvents {
    private RecurringEvents() {}

    /** Schedules an event's next run. It ignores {@code checkActive}, since a closed timer never runs the event. */
    public static void reschedule(StormTimer timer, long delayMs, Runnable event, boolean checkActive, int jitterMs) {
        timer.scheduleMs(delayMs, event, false, jitterMs);
    }
}
