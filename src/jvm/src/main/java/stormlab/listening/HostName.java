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
     * Strangers cause lookups, too, so their rate is bounded. listen-options.ts lets Java's own cache forget an answer
     * sooner.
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

    /** Each name has at most one thread. So a laptop that is switched off does not delay the answer for a host. */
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
            // The old addresses stay while the resolver is away. Storm ends a worker in which a thread throws.
        } finally {
            isLookingUp = false;
        }
    }
}
