package stormlab.waits;

import java.util.concurrent.TimeUnit;
import org.apache.storm.utils.JCQueue;

/** The thread that sends tuples to other workers has no wait strategy. It polls its queue once a millisecond. */
public final class TransferWait {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private TransferWait() {}

    /** Is called instead of {@code JCQueue.consume}. It never returns 0, after which Storm would sleep again. */
    public static int consume(JCQueue queue, JCQueue.Consumer consumer) throws InterruptedException {
        if (queue.consume(consumer) == 0) {
            // Storm's own pause stays, so that a busy worker sends batches of the same size.
            Thread.sleep(1);
            WakingQueue.await(TIMEOUT_NANOS);
        }
        return 1;
    }
}
