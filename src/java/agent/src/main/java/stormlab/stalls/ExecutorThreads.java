package stormlab.stalls;

import java.util.HashMap;
import java.util.Map;
import org.apache.storm.executor.Executor;
import org.apache.storm.utils.Utils;
import stormlab.reflect.Reflection;

/** Finds the executors of this process by their threads. Source: Utils.asyncLoop of Storm 2.8. */
public final class ExecutorThreads {
    private ExecutorThreads() {}

    /** Returns the executor of each live thread that runs one. The package java.lang must be open for reflection. */
    public static Map<Thread, Executor> list() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        // The extra room is for threads that start meanwhile.
        Thread[] threads = new Thread[2 * root.activeCount()];
        root.enumerate(threads);
        Map<Thread, Executor> executors = new HashMap<>();
        for (Thread thread : threads) {
            Object loop = thread instanceof Utils.SmartThread ? findLoop(thread) : null;
            if (loop instanceof Executor) {
                executors.put(thread, (Executor) loop);
            }
        }
        return executors;
    }

    private static Object findLoop(Thread thread) {
        // Java 19 has moved a thread's Runnable into a holder.
        Object holder = Reflection.findValue(thread, "holder");
        Object runnable = Reflection.findValue(holder == null ? thread : holder, "target", "task");
        return Reflection.findValue(runnable, "val$afn");
    }
}
