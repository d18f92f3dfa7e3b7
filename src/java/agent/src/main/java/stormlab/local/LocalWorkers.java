package stormlab.local;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.executor.Executor;
import stormlab.reflect.Reflection;
import stormlab.stalls.ExecutorThreads;

/** Finds the workers that run in this process. */
public final class LocalWorkers {
    private LocalWorkers() {}

    /** Returns the state of a worker that has started. */
    public static WorkerState getState(Worker worker) {
        return Reflection.get(worker, "workerState");
    }

    /** Lists the workers that have created their executors. */
    static List<Worker> list() {
        List<Worker> workers = new ArrayList<>();
        for (Object process : (Iterable<?>) callProcessSimulator("getAllProcessHandles")) {
            if (process instanceof Worker) {
                workers.add((Worker) process);
            }
        }
        return workers;
    }

    static List<Executor> listExecutors(Worker worker) {
        AtomicReference<List<?>> running = Reflection.get(worker, "executorsAtom");
        List<Executor> executors = new ArrayList<>();
        for (Object each : running.get()) {
            executors.add(Reflection.get(each, "executor"));
        }
        return executors;
    }

    /**
     * Call it before the worker closes. Storm closes a spout even if its nextTuple still waits for a socket or a
     * subprocess, and would halt the JVM when that call then throws.
     */
    public static void prepareClose(WorkerState state) {
        ExecutorThreads.list().forEach((thread, executor) -> {
            if (executor.getWorkerData() == state) {
                thread.setUncaughtExceptionHandler((ended, thrown) -> {});
            }
        });
    }

    /** Calls {@code close} of all spouts and {@code cleanup} of all bolts. */
    public static void closeAll() {
        list().forEach(worker -> prepareClose(getState(worker)));
        callProcessSimulator("killAllProcesses");
    }

    /** Uses reflection, because the launcher may be compiled against a client-only Storm without ProcessSimulator. */
    private static Object callProcessSimulator(String method) {
        try {
            return Class.forName("org.apache.storm.ProcessSimulator")
                    .getMethod(method)
                    .invoke(null);
        } catch (ReflectiveOperationException thrown) {
            throw new IllegalStateException(thrown);
        }
    }
}
