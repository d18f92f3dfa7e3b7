package stormlab.listening;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A name on the allow list, with the addresses that it had at its last lookup. */
final class HostName implements Runnable {
    /**
     * The minimum interval between lookups, which any client can trigger. listen-options.ts sets a shorter time for
     * Java's DNS cache.
     */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String name;
    private long startedNanos = System.nanoTime() - INTERVAL_NANOS;
    private volatile boolean isLookingUp;
    private volatile List<InetAddress> addresses = Collections.emptyList();

    HostName(String name) {
        this.name = name;
    }

    boolean has(InetAddress address) {
        return addresses.contains(address);
    }

    boolean isLookingUp() {
        return isLookingUp;
    }

    /** Resolves the name on its own thread (at most one), so that a slow lookup does not delay other names. */
    void lookUp() {
        if (isLookingUp || System.nanoTime() - startedNanos < INTERVAL_NANOS) {
            return;
        }
        startedNanos = System.nanoTime();
        isLookingUp = true;
        Thread thread = new Thread(this, "storm-lab-lookup");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void run() {
        try {
            addresses = Arrays.asList(InetAddress.getAllByName(name));
        } catch (UnknownHostException | RuntimeException unknown) {
            // Keep the old addresses while the resolver is unavailable. An uncaught exception would make Storm kill the
            // worker.
        } finally {
            isLookingUp = false;
        }
    }
}
