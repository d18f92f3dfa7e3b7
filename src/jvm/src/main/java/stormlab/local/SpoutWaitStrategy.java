package stormlab.local;

import java.util.concurrent.atomic.AtomicInteger;
import stormlab.waits.SpoutWait;

/**
 * Storm pauses for a millisecond after a call of {@code nextTuple} without an emit. On request, this leaves out such
 * pauses.
 */
public final class SpoutWaitStrategy extends SpoutWait {
    private static final AtomicInteger REQUESTS = new AtomicInteger();
    private static volatile int requestedSkips;

    private int seenRequests = REQUESTS.get();
    private int skipsLeft;

    /** Lets each running spout skip its next pauses. */
    static void skipPauses(int count) {
        requestedSkips = count;
        REQUESTS.incrementAndGet();
    }

    @Override
    public int idle(int count) throws InterruptedException {
        if (seenRequests != REQUESTS.get()) {
            seenRequests = REQUESTS.get();
            skipsLeft = requestedSkips;
        }
        if (skipsLeft == 0) {
            return super.idle(count);
        }
        skipsLeft--;
        return count;
    }
}
