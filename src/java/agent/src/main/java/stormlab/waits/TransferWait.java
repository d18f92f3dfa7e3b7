package stormlab.waits;

import java.util.concurrent.TimeUnit;
import org.apache.storm.utils.JCQueue;

/** Lets a worker's transfer thread block. In Storm it has no wait strategy, and polls every millisecond. */
public final class TransferWait {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private TransferWait() {}

    /** Called instead of {@code JCQueue.consume}. It never returns 0, after which Storm would sleep again. */
    public static int consume(JCQueue queue, JCQueue.Consumer consumer) throws InterruptedException {
        if (queue.consume(consumer) == 0) {
            // Keep Storm's pause, so that a busy worker sends batches of the same size.
            Thread.sleep(1);
            WakingQueue.await(TIMEOUT_NANOS);
        }
        return 1;
    }
}
