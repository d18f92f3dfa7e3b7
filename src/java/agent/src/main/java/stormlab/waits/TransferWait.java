package stormlab.waits;

import java.util.concurrent.TimeUnit;
import org.apache.storm.utils.JCQueue;

/** Lets a worker's transfer thread block. In Storm it has no wait strategy, and polls every millisecond. */
public final class TransferWait {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** This many waiting tuples end a pause. It is half of the queue's default capacity. */
    private static final int BATCH_TUPLES = 512;

    /** A worker is busy while it sends this many tuples in each period, which is 50,000 a second. */
    private static final int BUSY_TUPLES = 5000;

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final ThreadLocal<TransferWait> OF_THREAD = ThreadLocal.withInitial(TransferWait::new);

    private long periodStartNanos;
    private int tuplesInPeriod;
    private boolean isBusy;

    TransferWait() {}

    /** Called instead of {@code JCQueue.consume}. It never returns 0, after which Storm would sleep again. */
    public static int consume(JCQueue queue, JCQueue.Consumer consumer) throws InterruptedException {
        int count = queue.consume(consumer);
        if (OF_THREAD.get().isBusyAfter(count, System.nanoTime()) && count < BATCH_TUPLES) {
            // Storm pauses only after finding nothing, and so sends many tiny batches. Each wakes the receiver.
            WakingQueue.await(PAUSE_NANOS, BATCH_TUPLES);
        } else if (count == 0) {
            // Keep Storm's pause, so that the batches have the same size.
            Thread.sleep(1);
            WakingQueue.await(TIMEOUT_NANOS);
        }
        return 1;
    }

    /** Counts the tuples that have just been sent. Only a whole period decides, so a short burst never waits. */
    boolean isBusyAfter(int count, long nowNanos) {
        long elapsedNanos = nowNanos - periodStartNanos;
        if (elapsedNanos >= PERIOD_NANOS || elapsedNanos < 0) {
            isBusy = tuplesInPeriod >= BUSY_TUPLES && elapsedNanos < 2 * PERIOD_NANOS;
            periodStartNanos = nowNanos;
            tuplesInPeriod = 0;
        }
        tuplesInPeriod += count;
        return isBusy;
    }
}
