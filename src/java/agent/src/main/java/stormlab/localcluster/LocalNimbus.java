package stormlab.localcluster;

import com.esotericsoftware.kryo.Kryo;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import org.apache.storm.Config;
import org.apache.storm.LocalDRPC;
import org.apache.storm.ProcessSimulator;
import org.apache.storm.StormTimer;
import org.apache.storm.daemon.StormCommon;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.generated.TopologyInitialStatus;
import org.apache.storm.generated.TopologyStatus;
import org.apache.storm.messaging.IContext;
import org.apache.storm.policy.IWaitStrategy;
import org.apache.storm.policy.WaitStrategyProgressive;
import org.apache.storm.shade.net.minidev.json.JSONValue;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.ConfigUtils;
import org.apache.storm.utils.DRPCClient;
import org.apache.storm.utils.ObjectReader;
import org.apache.storm.utils.ServerUtils;
import org.apache.storm.utils.Time;
import org.apache.storm.utils.Utils;
import org.apache.storm.utils.WrappedAlreadyAliveException;
import org.apache.storm.utils.WrappedInvalidTopologyException;
import org.apache.storm.utils.WrappedNotAliveException;
import org.apache.storm.validation.ConfigValidation;
import stormlab.launcher.Launcher;
import stormlab.local.LocalLauncher;
import stormlab.local.LocalWorkers;
import stormlab.local.Monitor;
import stormlab.reflect.Reflection;
import stormlab.standins.NimbusStandIn;
import stormlab.standins.SupervisorStandIn;
import stormlab.standins.ZooKeeperStandIn;
import stormlab.waits.BoltWait;

/**
 * Runs a program's topologies in Storm's own workers, without daemons. It takes the launcher's arguments.
 * docs/design/java.md says why.
 */
public final class LocalNimbus extends NimbusStandIn {
    /** The number of slots of Storm's LocalCluster. */
    private static final int SLOTS = 6;

    private static final int FIRST_PORT = 1024;

    /** The default of Storm's LocalCluster. */
    private static final int BATCH_INTERVAL_MS = 50;

    /** storm-lab removes this folder after the run. */
    private static final String RUN_FOLDER = System.getProperty("storm-lab.run.folder");

    /**
     * After a kill, spouts have this long to be deactivated, and bolts to finish, before the program can close its
     * cluster.
     */
    private static final long DEACTIVATE_MS = 300;

    /** StormSubmitter makes these calls. */
    private static final String SUBMITTER_CALLS = "submitTopology.*|(begin|finish)FileUpload|uploadChunk";

    /** The workers of each topology by its name, and then by their ids. */
    private final Map<String, Map<String, WorkerState>> topologies = new ConcurrentHashMap<>();

    private final IContext transport = new LocalTransport();
    private int submissions;

    public static void main(String[] args) throws Exception {
        // Storm writes its logs and metrics below its home.
        System.setProperty("storm.home", new File(RUN_FOLDER, "tmp").getPath());
        new LocalNimbus().install();
        // This loads many classes while the program is being compiled.
        if (args.length == 0) {
            ConfigUtils.readStormConfig();
            new Kryo();
        }
        LocalLauncher.run(args, Rehearsal::run);
        // The topologies keep running until storm-lab ends this JVM.
        Thread.sleep(Long.MAX_VALUE);
    }

    @Override
    protected Object answer(Method method, Object[] args) throws TException {
        if (method.getName().equals("isTopologyNameAllowed")) {
            return !topologies.containsKey(args[0]);
        }
        if (method.getName().matches(SUBMITTER_CALLS)) {
            return super.answer(method, args);
        }
        throw new UnsupportedOperationException(method.getName() + " requires nimbus; set STORM_LAB_LOCAL_DAEMONS=1");
    }

    @Override
    public synchronized void submit(
            String name, Map<String, Object> given, StormTopology topology, SubmitOptions options) throws TException {
        if (!Utils.isValidConf(given)) {
            throw new IllegalArgumentException("Topology conf is not json-serializable");
        }
        Map<String, Object> own = DaemonCalls.applyOverrides(JSONValue.toJSONString(given));
        try {
            Utils.validateTopologyName(name);
            ConfigValidation.validateTopoConf(own);
        } catch (IllegalArgumentException refusal) {
            throw new WrappedInvalidTopologyException(refusal.getMessage());
        }
        if (topologies.containsKey(name)) {
            throw new WrappedAlreadyAliveException(name + " is already alive");
        }
        submissions++;
        String id = name + "-" + submissions + "-" + Time.currentTimeSecs();
        own.put(Config.TOPOLOGY_NAME, name);
        Map<String, Object> conf = completeConf(id, own, topology);
        StormTopology normalized = callNimbus("normalizeTopology", conf, topology);
        List<List<Integer>> executors = listExecutors(conf, normalized);
        try {
            // Storm's local mode also serves a DRPCSpout that has no LocalDRPC of its own.
            if (LocalLauncher.getZooKeeperPort().isPresent() && !DRPCClient.isLocalOverride()) {
                new DRPCClient.LocalOverride(new LocalDRPC());
            }
            topologies.put(name, startWorkers(id, conf, normalized, executors));
        } catch (Throwable thrown) {
            // Exit directly, so that the program cannot catch a worker's fatal error.
            Launcher.exitWith(thrown);
        }
        if (options != null && options.get_initial_status() != TopologyInitialStatus.ACTIVE) {
            return;
        }
        setStatus(topologies.get(name), TopologyStatus.ACTIVE);
        Monitor.awaitStart(id);
    }

    /** As on a cluster, the spouts stop at once, and the workers after the wait time. */
    @Override
    public void kill(String name, KillOptions options) throws TException {
        Map<String, WorkerState> workers = topologies.get(name);
        if (workers == null) {
            throw new WrappedNotAliveException(name + " is not alive");
        }
        Monitor.prepareKill(name);
        setStatus(workers, TopologyStatus.KILLED);
        Utils.sleep(DEACTIVATE_MS);
        Object timeoutSecs =
                workers.values().iterator().next().getTopologyConf().get(Config.TOPOLOGY_MESSAGE_TIMEOUT_SECS);
        int waitSecs = options.is_set_wait_secs() ? options.get_wait_secs() : ObjectReader.getInt(timeoutSecs);
        new Thread(() -> removeAfter(waitSecs, name, workers), "storm-lab-kill").start();
    }

    private void removeAfter(int waitSecs, String name, Map<String, WorkerState> workers) {
        Utils.sleep(TimeUnit.SECONDS.toMillis(waitSecs));
        topologies.remove(name, workers);
        workers.values().forEach(LocalWorkers::prepareClose);
        try {
            workers.keySet().forEach(ProcessSimulator::killProcess);
        } catch (RuntimeException thrown) {
            Launcher.exitWith(thrown);
        }
    }

    @Override
    public void closeCluster() {
        Monitor.prepareKill(null);
        topologies.clear();
        LocalWorkers.closeAll();
    }

    static Map<String, Object> completeConf(String id, Map<String, Object> own, StormTopology topology)
            throws TException {
        Map<String, Object> conf = ConfigUtils.readStormConfig();
        // Storm's LocalCluster has these defaults.
        conf.put(Config.TOPOLOGY_SKIP_MISSING_KRYO_REGISTRATIONS, true);
        conf.put(Config.TOPOLOGY_TRIDENT_BATCH_EMIT_INTERVAL_MILLIS, BATCH_INTERVAL_MS);
        replaceDefault(conf, Config.TOPOLOGY_SPOUT_WAIT_STRATEGY, SpoutWaitStrategy.class);
        replaceDefault(conf, Config.TOPOLOGY_BOLT_WAIT_STRATEGY, BoltWait.class);
        conf.putAll(callNimbus("normalizeConf", conf, own, topology));
        conf.put(Config.TOPOLOGY_SUBMITTER_USER, System.getProperty("user.name"));
        SupervisorStandIn.configure(conf, id, new File(RUN_FOLDER, "supervisor").getPath());
        int zooKeeperPort = LocalLauncher.getZooKeeperPort().orElse(SupervisorStandIn.CLOSED_PORT);
        if (own.containsKey(Config.STORM_ZOOKEEPER_SERVERS)) {
            // The program's components may read these keys to find a ZooKeeper of its own.
            conf.put(Config.STORM_ZOOKEEPER_SERVERS, own.get(Config.STORM_ZOOKEEPER_SERVERS));
            conf.put(Config.STORM_ZOOKEEPER_PORT, own.getOrDefault(Config.STORM_ZOOKEEPER_PORT, zooKeeperPort));
        } else {
            conf.put(Config.STORM_ZOOKEEPER_PORT, zooKeeperPort);
        }
        return conf;
    }

    private static void replaceDefault(Map<String, Object> conf, String key, Class<? extends IWaitStrategy> strategy) {
        conf.replace(key, WaitStrategyProgressive.class.getName(), strategy.getName());
    }

    /** Calls a static method of Storm's nimbus, so that the workers get the same conf and tasks as from the daemon. */
    @SuppressWarnings("unchecked")
    static <T> T callNimbus(String name, Object... args) throws TException {
        Class<?>[] types = new Class<?>[args.length];
        for (int i = 0; i < args.length; i++) {
            types[i] = args[i] instanceof Map ? Map.class : StormTopology.class;
        }
        try {
            Method method = org.apache.storm.daemon.nimbus.Nimbus.class.getDeclaredMethod(name, types);
            method.setAccessible(true);
            return (T) method.invoke(null, args);
        } catch (ReflectiveOperationException thrown) {
            if (thrown.getCause() instanceof TException) {
                throw (TException) thrown.getCause();
            }
            throw new IllegalStateException(thrown);
        }
    }

    /** Returns the tasks of each executor, in their order. Throws if the topology is invalid. */
    static List<List<Integer>> listExecutors(Map<String, Object> conf, StormTopology topology) throws TException {
        Map<String, Object> components = StormCommon.allComponents(StormCommon.systemTopology(conf, topology));
        Map<String, List<Integer>> tasks = Utils.reverseMap(new TreeMap<>(StormCommon.stormTaskInfo(topology, conf)));
        List<List<Integer>> executors = new ArrayList<>();
        for (String id : new TreeMap<>(tasks).keySet()) {
            executors.addAll(Utils.partitionFixed(StormCommon.numStartExecutors(components.get(id)), tasks.get(id)));
        }
        return executors;
    }

    private Map<String, WorkerState> startWorkers(
            String id, Map<String, Object> conf, StormTopology topology, List<List<Integer>> executors)
            throws Exception {
        int count = Math.min(ObjectReader.getInt(conf.get(Config.TOPOLOGY_WORKERS)), Math.min(SLOTS, executors.size()));
        SupervisorStandIn supervisor = new SupervisorStandIn(conf, topology);
        // Start inactive, because a tuple sent to a worker that has not started yet would be delayed by five seconds.
        ZooKeeperStandIn.setStatus(id, TopologyStatus.INACTIVE);
        extractResources(new File(ConfigUtils.supervisorStormDistRoot(conf, id), "resources"));
        for (int i = 0; i < executors.size(); i++) {
            supervisor.assign(
                    Collections.min(executors.get(i)), Collections.max(executors.get(i)), FIRST_PORT + i % count);
        }
        Map<String, WorkerState> workers = new HashMap<>();
        for (int port = FIRST_PORT; port < FIRST_PORT + count; port++) {
            String workerId = "worker-" + submissions + "-" + port;
            // A ShellBolt's process writes its pid to this folder.
            new File(ConfigUtils.workerPidsRoot(conf, workerId)).mkdirs();
            Worker worker = supervisor.startWorker(transport, port, workerId);
            ProcessSimulator.registerProcess(workerId, worker);
            workers.put(workerId, LocalWorkers.getState(worker));
        }
        return workers;
    }

    /** Extracts the jars' resources to the folder where ShellBolt scripts run. The program's own jar has priority. */
    private static void extractResources(File folder) throws IOException {
        folder.mkdirs();
        List<String> classPath =
                Arrays.asList(System.getProperty("java.class.path").split(File.pathSeparator));
        File own = new File(System.getProperty("storm.jar"));
        Collections.reverse(classPath);
        for (String path : classPath) {
            if (!new File(path).isFile()) {
                continue;
            }
            try (JarFile jar = new JarFile(path)) {
                ServerUtils.extractZipFile(jar, folder, "resources/");
            }
            if (new File(path).equals(own)) {
                return;
            }
        }
    }

    private static void setStatus(Map<String, WorkerState> workers, TopologyStatus status) {
        for (WorkerState worker : workers.values()) {
            ZooKeeperStandIn.setStatus(worker.getTopologyId(), status);
            // Refresh on the worker's own timer thread, so that its periodic refresh cannot overwrite the status with
            // an older value.
            StormTimer timer = Reflection.get(worker, "refreshActiveTimer");
            timer.schedule(0, worker::refreshStormActive);
        }
    }
}
