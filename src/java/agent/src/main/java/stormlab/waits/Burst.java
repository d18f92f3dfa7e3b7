package stormlab.waits;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.tuple.AddressedTuple;

/**
 * The tuples that a thread sends between two waits. At a steady, low rate, waking a bolt costs more than its tuples do,
 * so a thread whose bursts are short wakes each receiver once, at the end.
 *
 * <p>Tuples are queued at once, and only the wake-up of a {@linkplain WakingQueue#doze dozing} reader is postponed. If
 * a component blocks after an emit, those readers therefore wake by themselves, and its next bursts postpone nothing.
 */
public final class Burst {
    /** A burst is short for this long, which is the time for which Storm's own bolts sleep between two polls. */
    static final long SHORT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A thread postpones wake-ups after this many short bursts in a row. One that never waits has no bursts. */
    static final int SHORT_BURSTS_MIN = 8;

    private static final ThreadLocal<Burst> OF_THREAD = ThreadLocal.withInitial(() -> new Burst(System::nanoTime));

    private final LongSupplier clock;
    private final List<WakingQueue<?>> receivers = new ArrayList<>();
    private boolean hasBegun;
    private long startNanos;
    private int shortBursts;
    private boolean isServing;

    private Burst(LongSupplier clock) {
        this.clock = clock;
    }

    /** Replaces {@code ILocalTransferCallback.transfer}, which queues the tuples of one read from another worker. */
    public static void transfer(WorkerState.ILocalTransferCallback callback, ArrayList<AddressedTuple> tuples) {
        callback.transfer(tuples);
        ofThread().end();
    }

    /** Returns true while this thread may be doing another executor's work. See {@link WakingQueue#shareWork}. */
    public static boolean isServing() {
        return ofThread().isServing;
    }

    static Burst ofThread() {
        return OF_THREAD.get();
    }

    /** Gives this thread a new history, and a clock that returns nanoseconds. */
    static Burst startOnThread(LongSupplier clock) {
        OF_THREAD.set(new Burst(clock));
        return ofThread();
    }

    /** Returns false if the caller must wake the queue's reader itself. */
    boolean postpone(WakingQueue<?> queue) {
        if (isServing) {
            return false;
        }
        long nowNanos = clock.getAsLong();
        if (!hasBegun) {
            hasBegun = true;
            startNanos = nowNanos;
        }
        if (shortBursts < SHORT_BURSTS_MIN || nowNanos - startNanos >= SHORT_NANOS) {
            receivers.forEach(WakingQueue::wake);
            receivers.clear();
            return false;
        }
        if (!receivers.contains(queue)) {
            receivers.add(queue);
        }
        return true;
    }

    /** Call it before this thread waits. */
    void end() {
        if (!hasBegun) {
            return;
        }
        hasBegun = false;
        shortBursts = clock.getAsLong() - startNanos < SHORT_NANOS ? Math.min(shortBursts + 1, SHORT_BURSTS_MIN) : 0;
        isServing = true;
        // Shared work comes last, so that the other readers can run meanwhile.
        serveReceivers(false);
        serveReceivers(true);
        receivers.clear();
        isServing = false;
    }

    private void serveReceivers(boolean sharesWork) {
        for (int i = 0; i < receivers.size(); i++) {
            if (receivers.get(i).sharesWork() == sharesWork) {
                receivers.get(i).serve();
            }
        }
    }
}
