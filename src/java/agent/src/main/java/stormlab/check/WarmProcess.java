package stormlab.check;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.utils.Utils;

/**
 * Reuses one JVM for successive workers. The process exits instead whenever stopping a worker might behave differently
 * from {@code kill -9}. See docs/design/check.md.
 */
final class WarmProcess {
    /** The timeout for a killed worker's threads to stop. */
    private static final long STOP_NS = TimeUnit.SECONDS.toNanos(1);

    /** The maximum number of workers per process, because each worker leaks some memory in Storm and the JVM. */
    private static final int WORKERS_MAX = 100;

    /**
     * Threads that may outlive a worker: Storm's shared MetricStatTimer, the JVM's process reapers, and the maintenance
     * threads of connection pools and JDBC drivers.
     */
    private static final String SHARED_THREADS = "metric/stat timer|process reaper.*|commons-pool-.*"
            + "|(?i)(abandoned connection|mysql|mariadb|hikari|druid-|c3p0|com\\.mchange).*";

    private static Set<Thread> threadsBefore;
    private static int workers;

    private WarmProcess() {}

    /** Loads the jars in a new class loader for this thread and its children, so that static fields are reset. */
    static URLClassLoader loadClasses(List<String> jars) throws IOException {
        URL[] urls = new URL[jars.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = new File(jars.get(i)).toURI().toURL();
        }
        URLClassLoader loader = new URLClassLoader(urls);
        Utils.setClassLoaderForJavaDeSerialize(loader);
        Thread.currentThread().setContextClassLoader(loader);
        threadsBefore = Thread.getAllStackTraces().keySet();
        return loader;
    }

    /**
     * Stops the worker without calling the user's {@code close} or {@code cleanup}. Returns only if it has stopped
     * completely.
     */
    static void kill(Worker worker) throws InterruptedException, IOException {
        long deadlineNs = System.nanoTime() + STOP_NS;
        for (WatchedTask task : WatchedTask.ALL) {
            if (task.hasThreads || task.isBlocked()) {
                halt();
            }
        }
        workers++;
        if (workers == WORKERS_MAX) {
            halt();
        }
        Activity.markKilled();
        PrivateServers.disconnect();
        // The user's code must not see the interruption.
        for (WatchedTask task : WatchedTask.ALL) {
            while (task.isInUserCode) {
                if (System.nanoTime() > deadlineNs) {
                    halt();
                }
                Thread.sleep(1);
            }
        }
        // Interrupt all threads at once, because Storm would interrupt and await them one by one.
        for (Thread thread : listThreads()) {
            thread.interrupt();
        }
        worker.shutdown();
        for (Thread thread : listThreads()) {
            TimeUnit.NANOSECONDS.timedJoin(thread, STOP_NS);
            if (thread.isAlive()) {
                halt();
            }
        }
        if (!listThreads().isEmpty()) {
            halt();
        }
        WatchedTask.ALL.clear();
        Activity.reset();
    }

    /**
     * Returns the error that a thread of a killed worker throws. Storm's loops end quietly when an interruption is the
     * cause.
     */
    static Error createKillError() {
        Error error = new Error(new InterruptedException());
        // A `finally` block might flush a file, which `kill -9` never does.
        if (Scenario.current().reachesOutside()) {
            for (StackTraceElement frame : error.getStackTrace()) {
                if (Scenario.current().isOwnClass(frame.getClassName())) {
                    halt();
                }
            }
        }
        return error;
    }

    static void halt() {
        Runtime.getRuntime().halt(0);
    }

    private static List<Thread> listThreads() {
        List<Thread> threads = new ArrayList<>(Thread.getAllStackTraces().keySet());
        threads.removeIf(
                thread -> threadsBefore.contains(thread) || thread.getName().matches(SHARED_THREADS));
        return threads;
    }
}
