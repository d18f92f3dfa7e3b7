package stormlab.listening;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.storm.shade.io.netty.util.NetUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs refused connections at most once a minute per address and port, so that clients cannot fill the disk or memory.
 */
final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int LINES_PER_PERIOD_MAX = 20;

    /** The lines of the last period, with their times. */
    private static final Map<String, Long> RECENT = new HashMap<>();

    private RefusalLog() {}

    static void addAddress(InetAddress from, int port) {
        // Match the message of storm-lab's daemons, including their short IPv6 notation, which Netty produces and Java
        // does not.
        add("Refused a connection from " + NetUtil.toAddressString(from) + " to port " + port
                + ": the address is not on the cluster's allow list");
    }

    static synchronized void add(String line) {
        long now = System.nanoTime();
        RECENT.values().removeIf(logged -> now - logged >= PERIOD_NANOS);
        if (RECENT.size() < LINES_PER_PERIOD_MAX && RECENT.putIfAbsent(line, now) == null) {
            LOG.warn(line);
        }
    }
}
