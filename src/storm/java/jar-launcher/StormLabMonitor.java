import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.storm.Config;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.executor.Executor;
import org.apache.storm.executor.spout.SpoutExecutor;
import org.apache.storm.utils.MutableLong;
import org.apache.storm.utils.Utils;

/** Writes the counts of all workers of this process into the folder of a local run. local/run-status.ts describes the files. */
public final class StormLabMonitor implements Runnable {
    /** A short run is looked at often, so that it ends at once. */
    private static final long POLL_MS_MIN = 20;
    private static final long POLL_MS_MAX = 250;
    /** The pause grows with the age of the newest topology, which is so many times longer. */
    private static final long AGE_PER_POLL = 30;
    private static final long START_SECS = 30;
    /** A program that ends its topology right after the submission still sees some tuples, as with daemons that are slow to close. */
    private static final long RUN_MS_MIN = 1000;
    /** StormLabKafka.java sets this property. */
    private static final String TOPICS = "storm-lab.kafka.topics";

    private static final Map<String, Topology> TOPOLOGIES = new LinkedHashMap<>();

    static volatile boolean hasReturned;
    /** How often the launcher has sent the last ticks. */
    static volatile int tickRounds;
    private static volatile boolean isExiting;
    private static volatile boolean isHeld;
    private static volatile long startedMs = readClockMs();

    /** It keeps the executors of workers that have ended, since they have the last counts. */
    private static final class Topology {
        final Map<Integer, Executor> executorsByTask = new TreeMap<>();
        WorkerState state;
        boolean hasWorkers;
        boolean isKilled;
    }

    static void start() {
        Thread thread = new Thread(new StormLabMonitor(), "storm-lab-monitor");
        thread.setDaemon(true);
        thread.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            isExiting = true;
            for (int tries = 0; !writeStatus() && tries < 10; tries++) Utils.sleepNoSimulation(POLL_MS_MIN);
        }));
    }

    @Override
    public void run() {
        try {
            for (;;) {
                writeStatus();
                Thread.sleep(Math.max(POLL_MS_MIN, Math.min(POLL_MS_MAX, (readClockMs() - startedMs) / AGE_PER_POLL)));
            }
        } catch (Throwable thrown) {
            StormLabLauncher.exitWith(thrown);
        }
    }

    /** Returns when `open` or `prepare` of each task has returned. So a program that sleeps for a second gives them that second. */
    static void awaitStart(String id) {
        long deadlineMs = readClockMs() + TimeUnit.SECONDS.toMillis(START_SECS);
        while (!hasStarted(id) && readClockMs() < deadlineMs) Utils.sleepNoSimulation(POLL_MS_MIN / 2);
        startedMs = readClockMs();
    }

    /** Call it before the program ends the topology with this name. Null means all of them. */
    static void prepareKill(String name) {
        if (!listWorkers().isEmpty()) Utils.sleepNoSimulation(Math.max(0, startedMs + RUN_MS_MIN - readClockMs()));
        if (!listWorkers().isEmpty()) holdIfStaying();
        synchronized (StormLabMonitor.class) {
            findExecutors();
            for (Topology each : TOPOLOGIES.values())
                each.isKilled |= name == null || name.equals(each.state.getTopologyConf().get(Config.TOPOLOGY_NAME));
        }
    }

    /** Many programs end their topology after some seconds, before anybody has typed a record. See local/staying.ts. */
    private static void holdIfStaying() {
        String until = System.getProperty("storm-lab.until");
        boolean stays = "ctrl-c".equals(until) || ("auto".equals(until) && System.getProperty(TOPICS) != null);
        // A shutdown hook must not keep Java from ending.
        while (stays && !StormLabLauncher.isShuttingDown()) {
            isHeld = true;
            Utils.sleepNoSimulation(POLL_MS_MAX);
        }
    }

    /** A worker is listed once it has made its executors. */
    static List<Worker> listWorkers() {
        List<Worker> workers = new ArrayList<>();
        for (Object process : (Iterable<?>) callProcessSimulator("getAllProcessHandles")) {
            if (process instanceof Worker) workers.add((Worker) process);
        }
        return workers;
    }

    /** A Storm that only submits may lack this class, and the launcher is compiled with its jars. */
    static Object callProcessSimulator(String method) {
        try {
            return Class.forName("org.apache.storm.ProcessSimulator").getMethod(method).invoke(null);
        } catch (ReflectiveOperationException thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    static WorkerState getState(Worker worker) {
        return (WorkerState) readField(worker, "workerState");
    }

    private static synchronized boolean hasStarted(String id) {
        findExecutors();
        return TOPOLOGIES.containsKey(id) && countStartingTasks(TOPOLOGIES.get(id)) == 0;
    }

    private static int countStartingTasks(Topology topology) {
        int count = 0;
        for (Integer task : topology.state.getTaskToComponent().keySet()) {
            Executor executor = topology.executorsByTask.get(task);
            if (executor == null || !executor.getOpenOrPrepareWasCalled().get()) count++;
        }
        return count;
    }

    private static void findExecutors() {
        for (Topology topology : TOPOLOGIES.values()) topology.hasWorkers = false;
        for (Worker worker : listWorkers()) {
            WorkerState state = getState(worker);
            if (!TOPOLOGIES.containsKey(state.getTopologyId())) addTopology(state);
            Topology topology = TOPOLOGIES.get(state.getTopologyId());
            topology.state = state;
            topology.hasWorkers = true;
            for (Object running : (List<?>) ((AtomicReference<?>) readField(worker, "executorsAtom")).get()) {
                Executor executor = (Executor) readField(running, "executor");
                for (Integer task : executor.getTaskIds()) topology.executorsByTask.put(task, executor);
            }
        }
    }

    private static void addTopology(WorkerState state) {
        try {
            Files.write(getPath("code-" + TOPOLOGIES.size()), Utils.thriftSerialize(state.getTopology()));
            Files.write(getPath("conf-" + TOPOLOGIES.size()), Utils.toCompressedJsonConf(state.getTopologyConf()));
        } catch (IOException thrown) {
            throw new IllegalStateException(thrown);
        }
        TOPOLOGIES.put(state.getTopologyId(), new Topology());
    }

    /** Returns false if the file was not replaced. Windows refuses that while storm-lab reads it. */
    private static synchronized boolean writeStatus() {
        Map<String, Object> status = new HashMap<>();
        // These are read first, so the counts have all that has happened before them.
        status.put("timeMs", readClockMs());
        status.put("hasReturned", hasReturned);
        status.put("tickRounds", tickRounds);
        findExecutors();
        List<Object> topologies = new ArrayList<>();
        for (Topology topology : TOPOLOGIES.values()) topologies.add(describe(topology));
        status.put("topologies", topologies);
        status.put("isExiting", isExiting);
        status.put("isHeld", isHeld);
        status.put("kafkaTopics", System.getProperty(TOPICS));
        try {
            Files.write(getPath("status.new"), Utils.toCompressedJsonConf(status));
        } catch (IOException thrown) {
            throw new IllegalStateException(thrown);
        }
        try {
            Files.move(getPath("status.new"), getPath("status"), StandardCopyOption.ATOMIC_MOVE);
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    private static Map<String, Object> describe(Topology topology) {
        Map<String, Object> status = new HashMap<>();
        status.put("id", topology.state.getTopologyId());
        status.put("hasWorkers", topology.hasWorkers);
        status.put("isKilled", topology.isKilled);
        status.put("startingTasks", countStartingTasks(topology));
        List<Object> executors = new ArrayList<>();
        for (Map.Entry<Integer, Executor> entry : topology.executorsByTask.entrySet()) {
            Executor executor = entry.getValue();
            boolean isFirstTask = entry.getKey().equals(executor.getTaskIds().get(0));
            if (isFirstTask && !Utils.isSystemId(executor.getComponentId())) executors.add(describe(executor));
        }
        status.put("executors", executors);
        return status;
    }

    private static Map<String, Object> describe(Executor executor) {
        Map<String, Object> status = new HashMap<>();
        status.put("componentId", executor.getComponentId());
        status.put("executor", executor.getExecutorId());
        status.put("uptimeSecs", executor.getWorkerData().getUptime().upTime());
        status.put("stats", Base64.getEncoder().encodeToString(Utils.thriftSerialize(executor.getStats().renderStats())));
        // Storm counts each such call twice: after the call, and before its pause.
        if (executor instanceof SpoutExecutor) status.put("emptyCalls", ((MutableLong) readField(executor, "emptyEmitStreak")).get() / 2);
        return status;
    }

    private static Path getPath(String name) {
        return StormLabLauncher.getRunFile(name).toPath();
    }

    private static long readClockMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    static Object readField(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException thrown) {
            throw new IllegalStateException("storm-lab cannot read the counts of this version of Storm", thrown);
        }
    }
}
