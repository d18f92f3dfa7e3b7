package stormlab.local;

import java.util.concurrent.atomic.AtomicInteger;

/** The pauses that one spout may skip. It's apart from the wait strategy, which fits only one version of Storm. */
public final class PauseSkips {
    private static final AtomicInteger REQUESTS = new AtomicInteger();
    private static volatile int requestedSkips;

    private int seenRequests = REQUESTS.get();
    private int skipsLeft;

    /** Lets each running spout skip its next pauses. */
    static void request(int count) {
        requestedSkips = count;
        REQUESTS.incrementAndGet();
    }

    /** Returns true if the spout skips this pause. */
    public boolean take() {
        if (seenRequests != REQUESTS.get()) {
            seenRequests = REQUESTS.get();
            skipsLeft = requestedSkips;
        }
        if (skipsLeft == 0) {
            return false;
        }
        skipsLeft--;
        return true;
    }
}
