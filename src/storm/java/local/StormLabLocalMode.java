import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.storm.ProcessSimulator;
import org.apache.storm.daemon.nimbus.Nimbus;
import org.apache.storm.daemon.supervisor.Supervisor;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.executor.Executor;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.generated.TopologyInitialStatus;
import org.apache.storm.shade.net.minidev.json.JSONValue;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.Time;
import org.apache.storm.utils.Utils;

/**
 * Storm's LocalCluster calls these methods in place of those of its nimbus and supervisors. See loopback-jar.ts.
 *
 * A submission returns when the spouts and bolts have started, so a program that sleeps for a second gives them that second.
 * Before a topology ends, its workers tell their counts, and storm-lab gets the time to read them.
 */
public final class StormLabLocalMode {
    private static final long POLL_MS = 20;
    private static final long START_SECS = 30;
    private static final long COUNTS_SECS = 5;

    public static void submitTopology(Nimbus nimbus, String name, String jar, String conf, StormTopology topology) throws TException {
        submitTopologyWithOpts(nimbus, name, jar, conf, topology, new SubmitOptions(TopologyInitialStatus.ACTIVE));
    }

    public static void submitTopologyWithOpts(
        Nimbus nimbus, String name, String jar, String conf, StormTopology topology, SubmitOptions options) throws TException {
        nimbus.submitTopologyWithOpts(name, jar, applyOverrides(conf), topology, options);
        // Nothing starts in an inactive topology, or while a test holds the clock.
        if (options.get_initial_status() != TopologyInitialStatus.ACTIVE || Time.isSimulating()) return;
        String id = Utils.getTopologyId(name, nimbus);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECS);
        try {
            while (!hasStarted(id) && System.nanoTime() < deadline) Thread.sleep(POLL_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ReflectiveOperationException | LinkageError thrown) {
            System.err.println("submitTopology cannot wait for the workers of this Storm: " + thrown);
        }
    }

    public static void killTopologyWithOpts(Nimbus nimbus, String name, KillOptions options) throws TException {
        sendCounts();
        nimbus.killTopologyWithOpts(name, options);
    }

    public static void shutdown(Nimbus nimbus) {
        sendCounts();
        nimbus.shutdown();
    }

    /** LocalCluster launches a supervisor before it gives it the nimbus. On a slow machine its first event comes between, and ends Java. */
    public static void launch(Supervisor supervisor) {}

    /** LocalCluster calls this right after `launch`. Here both happen in the safe order. */
    public static void setLocalNimbus(Supervisor supervisor, org.apache.storm.generated.Nimbus.Iface nimbus) throws Exception {
        supervisor.setLocalNimbus(nimbus);
        supervisor.launch();
    }

    /** StormSubmitter lets the keys of -c win over the program's own. A LocalCluster by itself takes them only as defaults. */
    private static String applyOverrides(String json) {
        String keys = System.getProperty("storm-lab.conf.keys", "");
        if (keys.isEmpty()) return json;
        Map<String, Object> conf = new HashMap<>(Utils.parseJson(json));
        Map<String, Object> given = Utils.readCommandLineOpts();
        for (String key : keys.split(",")) conf.put(key, given.get(key));
        return JSONValue.toJSONString(conf);
    }

    /** True when `open` or `prepare` of each task has returned. */
    private static boolean hasStarted(String id) throws ReflectiveOperationException {
        Set<Integer> tasks = null;
        Set<Integer> started = new HashSet<>();
        for (Worker worker : listWorkers()) {
            WorkerState state = (WorkerState) readField(worker, "workerState");
            if (!state.getTopologyId().equals(id)) continue;
            tasks = state.getTaskToComponent().keySet();
            for (Object running : (List<?>) ((AtomicReference<?>) readField(worker, "executorsAtom")).get()) {
                Executor executor = (Executor) readField(running, "executor");
                if (executor.getOpenOrPrepareWasCalled().get()) started.addAll(executor.getTaskIds());
            }
        }
        return tasks != null && started.containsAll(tasks);
    }

    /** storm-lab removes the file when it has read the counts. */
    private static void sendCounts() {
        File file = new File(System.getProperty("storm-lab.counts.file"));
        try {
            List<Worker> workers = listWorkers();
            if (workers.isEmpty()) return;
            for (Worker worker : workers) worker.doExecutorHeartbeats();
            file.createNewFile();
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(COUNTS_SECS);
            while (file.exists() && System.nanoTime() < deadline) Thread.sleep(POLL_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException | LinkageError thrown) {
            System.err.println("The last counts may be missing: " + thrown);
        }
    }

    /** A worker is listed once it has made its executors. */
    private static List<Worker> listWorkers() {
        List<Worker> workers = new ArrayList<>();
        for (Object process : ProcessSimulator.getAllProcessHandles()) {
            if (process instanceof Worker) workers.add((Worker) process);
        }
        return workers;
    }

    private static Object readField(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
