package stormlab.stalls;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Halts a JVM that does little but collect garbage in a full heap. Java 8's default collector has such a limit. The
 * serial one may go on for minutes without an OutOfMemoryError. The loop allocates nothing.
 */
final class HeapWatch implements Runnable {
    /** The share of the heap that is in use, and the share of the time that is spent on collecting. */
    private static final double FULL_SHARE = 0.9;

    /** Two periods in a row are needed, because a single collection is long if the machine was suspended. */
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(5);

    /** Storm prints the same, followed by the name of a thread. */
    private static final byte[] MESSAGE = "\nHalting due to Out Of Memory Error...".getBytes(StandardCharsets.UTF_8);

    /** Storm's worker redirects System.err to its log, which needs memory. */
    private final PrintStream errors = new PrintStream(new FileOutputStream(FileDescriptor.err));

    private final Runtime runtime = Runtime.getRuntime();
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

    /** The collectors that pause the program. */
    private final GarbageCollectorMXBean[] collectors = ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().matches(".*(Cycles|Concurrent).*"))
            .toArray(GarbageCollectorMXBean[]::new);

    private volatile byte[] busiestName = {};

    /** Remembers the running executor thread with the most processor time, while there is still memory to do so. */
    void noteBusiest(Collection<Thread> executors) {
        long mostNs = 0;
        for (Thread thread : executors) {
            long cpuNs = thread.getState() == Thread.State.RUNNABLE ? threads.getThreadCpuTime(thread.getId()) : 0;
            if (cpuNs > mostNs && !thread.getName().contains("-__")) {
                mostNs = cpuNs;
                busiestName = thread.getName().getBytes(StandardCharsets.UTF_8);
            }
        }
    }

    @Override
    public void run() {
        // The first call of a method may allocate, in order to link it.
        errors.write(MESSAGE, 0, 0);
        isFull();
        while (true) {
            if (measurePeriod() && measurePeriod() && isFull()) {
                byte[] name = busiestName;
                errors.write(MESSAGE, 0, MESSAGE.length);
                errors.write(name, 0, name.length);
                errors.write('\n');
                runtime.halt(1);
            }
        }
    }

    /** Waits for one period, and returns true if it was spent on collecting. */
    private boolean measurePeriod() {
        long startNs = System.nanoTime();
        long collectedNs = sumCollectionNs();
        LockSupport.parkNanos(PERIOD_NS);
        return sumCollectionNs() - collectedNs >= FULL_SHARE * (System.nanoTime() - startNs);
    }

    /** In a full heap this waits for several collections, so it is the last check. */
    private boolean isFull() {
        return runtime.totalMemory() - runtime.freeMemory() >= FULL_SHARE * runtime.maxMemory();
    }

    private long sumCollectionNs() {
        long sumMs = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            sumMs += collector.getCollectionTime();
        }
        return TimeUnit.MILLISECONDS.toNanos(sumMs);
    }
}
