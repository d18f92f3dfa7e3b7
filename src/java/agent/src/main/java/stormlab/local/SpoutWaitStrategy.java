package stormlab.local;

import java.util.concurrent.atomic.AtomicInteger;
import stormlab.waits.SpoutWait;

/** A wait strategy that can skip Storm's one-millisecond pause after a {@code nextTuple} call that emits nothing. */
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
