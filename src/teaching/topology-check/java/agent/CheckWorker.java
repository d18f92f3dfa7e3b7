package stormlab.check;

import java.io.File;
import java.io.PrintStream;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.storm.Config;
import org.apache.storm.Constants;
import org.apache.storm.daemon.StormCommon;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.generated.Bolt;
import org.apache.storm.generated.ComponentObject;
import org.apache.storm.generated.SpoutSpec;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.multilang.JsonSerializer;
import org.apache.storm.serialization.KryoValuesSerializer;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.TupleImpl;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.ConfigUtils;
import org.apache.storm.utils.ObjectReader;
import org.apache.storm.utils.Utils;
import stormlab.standins.SupervisorStandIn;

/**
 * Runs Storm's own worker for a check. It starts ahead of its run, and waits for the command `start`.
 * Arguments: the folder that Capture has filled, a folder of its own, and for a warm process the user's jars.
 */
public final class CheckWorker {
    static final String TOPOLOGY_ID = "check-1-0";
    /** Spouts keep pending tuples in two buckets, and each tick drops the older one. Source: SpoutExecutor of Storm 2.8. */
    private static final int SPOUT_BUCKETS = 2;
    /** A stateful bolt acks only at a checkpoint, so a longer interval than Storm's default would only cost time. */
    private static final int CHECKPOINT_MS_MAX = 1000;

    /** The StartCommand of messages.ts. */
    static Map<String, Object> scenario;
    /** True: the spouts emit nothing more. */
    static volatile boolean isStopping;
    /** The topology's own topology.enable.message.timeouts. */
    static Object hasTimeouts;
    static WorkerState state;
    /** The programs of all ShellBolts run here. */
    static String resourcesFolder;
    private static boolean isWarm;
    private static Worker worker;
    /** The number of the scenario's pauses that are over. */
    private static volatile int pausesOver;

    public static void main(String[] args) {
        Channel.open();
        try {
            List<String> jars = Arrays.asList(args).subList(2, args.length);
            // Storm looks for its conf and its services in the user's jars, too.
            WarmProcess.loadClasses(jars);
            Map<String, Object> conf = ConfigUtils.readStormConfig();
            StormTopology topology = Utils.deserialize(readFile(args[0], Capture.TOPOLOGY_FILE), StormTopology.class);
            conf.putAll(Utils.fromCompressedJsonConf(readFile(args[0], Capture.CONF_FILE)));
            configure(conf, topology, args[1]);
            resourcesFolder = new File(args[0], "resources").getPath();
            isWarm = !jars.isEmpty();
            if (isWarm) WarmKryoFactory.install(conf);
            // This loads Kryo while the worker has nothing else to do.
            new KryoValuesSerializer(conf);
            scenario = Utils.parseJson(Channel.receive());
            LogAppender.install((List<?>) scenario.get("ownClasses"));
            for (;; scenario = Utils.parseJson(Channel.receive())) {
                try (URLClassLoader loader = WarmProcess.loadClasses(jars)) {
                    runUntilKilled(new HashMap<>(conf), topology.deepCopy());
                }
                Channel.send("killed");
            }
        } catch (Throwable thrown) {
            Channel.exitWith(thrown);
        }
    }

    private static void runUntilKilled(Map<String, Object> conf, StormTopology topology) throws Exception {
        isStopping = false;
        pausesOver = 0;
        RedirectedFiles.beginRun((String) scenario.get("overlay"));
        RunStore.load((Map<?, ?>) scenario.get("store"));
        System.setOut(new PrintStream(new WatchedTask.Output(), true, "UTF-8"));
        if (scenario.get("trident") != null) Trident.configure(conf, topology, (Map<?, ?>) scenario.get("trident"));
        Relay relay = start(conf, topology);
        for (String line = Channel.receive(); !line.equals("kill"); line = Channel.receive()) obey(line, relay);
        for (WatchedTask task : WatchedTask.ALL) if (task.subprocess != null) task.subprocess.kill();
        // Storm would call the hooks of a worker.
        if (!isWarm || topology.get_worker_hooks_size() > 0) WarmProcess.halt();
        WarmProcess.kill(worker);
    }

    private static byte[] readFile(String folder, String name) throws Exception {
        return Files.readAllBytes(new File(folder, name).toPath());
    }

    private static void configure(Map<String, Object> conf, StormTopology topology, String folder) {
        SupervisorStandIn.configure(conf, TOPOLOGY_ID, folder);
        conf.put(Config.TOPOLOGY_ACKER_EXECUTORS, Math.min(1, ObjectReader.getInt(conf.get(Config.TOPOLOGY_ACKER_EXECUTORS), 1)));
        // storm-lab decides when tuples time out, so a slow machine fails none.
        hasTimeouts = conf.put(Config.TOPOLOGY_ENABLE_MESSAGE_TIMEOUTS, false);
        // With loads, a shuffle prefers its own worker, and would hide what happens on a busy cluster.
        conf.put(Config.TOPOLOGY_DISABLE_LOADAWARE_MESSAGING, true);
        // No tuple waits in its executor, where a kill would lose it after its emit.
        conf.put(Config.TOPOLOGY_PRODUCER_BATCH_SIZE, 1);
        conf.put(Config.TOPOLOGY_TRANSFER_BATCH_SIZE, 1);
        conf.put(Config.TOPOLOGY_TRANSFER_BUFFER_SIZE, 1 << 16);
        conf.put(Config.TOPOLOGY_BOLT_WAIT_STRATEGY, Plugins.Idle.class.getName());
        conf.put(Config.TOPOLOGY_SPOUT_WAIT_STRATEGY, Plugins.Idle.class.getName());
        conf.replace(Config.TOPOLOGY_MULTILANG_SERIALIZER, JsonSerializer.class.getName(), Subprocess.WatchedSerializer.class.getName());
        int checkpointMs = ObjectReader.getInt(conf.get(Config.TOPOLOGY_STATE_CHECKPOINT_INTERVAL), CHECKPOINT_MS_MAX);
        conf.put(Config.TOPOLOGY_STATE_CHECKPOINT_INTERVAL, Math.min(checkpointMs, CHECKPOINT_MS_MAX));
        conf.put(Config.TOPOLOGY_DEBUG, false);
        conf.put(Config.TOPOLOGY_EVENTLOGGER_EXECUTORS, 0);
        conf.put(Config.TOPOLOGY_METRICS_CONSUMER_REGISTER, null);
        conf.put(Config.TOPOLOGY_METRICS_REPORTERS, null);
        conf.put(Config.WORKER_METRICS, new HashMap<>());
        append(conf, Config.TOPOLOGY_AUTO_TASK_HOOKS, Arrays.asList(Plugins.Hook.class.getName()));
        // A topology for one worker need not register its classes. A cluster never serializes its tuples, but a check spreads it.
        if (ObjectReader.getInt(conf.get(Config.TOPOLOGY_WORKERS), 1) == 1) {
            conf.put(Config.TOPOLOGY_FALL_BACK_ON_JAVA_SERIALIZATION, true);
            append(conf, Config.TOPOLOGY_KRYO_REGISTER, Json.object(TupleImpl.class.getName(), Plugins.TupleSerializer.class.getName()));
        }
        // Nimbus does this at a submission.
        for (Object component : StormCommon.allComponents(topology).values())
            for (String key : Arrays.asList(Config.TOPOLOGY_KRYO_REGISTER, Config.TOPOLOGY_KRYO_DECORATORS))
                append(conf, key, StormCommon.componentConf(component).get(key));
    }

    private static void append(Map<String, Object> conf, String key, Object items) {
        List<Object> all = new ArrayList<>();
        for (Object each : Arrays.asList(conf.get(key), items)) {
            if (each instanceof Collection) all.addAll((Collection<?>) each);
            else if (each != null) all.add(each);
        }
        conf.put(key, all);
    }

    private static Relay start(Map<String, Object> conf, StormTopology topology) throws Exception {
        int index = ObjectReader.getInt(scenario.get("worker"));
        conf.put(Config.TOPOLOGY_NAME, scenario.get("name"));
        conf.put(Config.TOPOLOGY_WORKERS, scenario.get("workers"));
        wrapComponents(topology);
        SupervisorStandIn supervisor = new SupervisorStandIn(conf, topology);
        List<Object> tasks = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Map.Entry<Integer, String> task : new TreeMap<>(StormCommon.stormTaskInfo(topology, conf)).entrySet()) {
            String component = task.getValue();
            int taskIndex = counts.merge(component, 1, Integer::sum) - 1;
            int worker = ObjectReader.getInt(getPlacement(component).get(taskIndex));
            long id = task.getKey();
            // A worker's number serves as its port.
            supervisor.assign(id, id, worker);
            if (worker != index) Activity.REMOTE_TASKS.add(task.getKey());
            if (!Utils.isSystemId(component))
                tasks.add(Json.object("id", id, "component", component, "index", taskIndex, "worker", worker));
        }
        Relay relay = new Relay();
        worker = supervisor.startWorker(relay, index, "worker");
        state = (WorkerState) Json.read(Worker.class.getDeclaredField("workerState"), worker);
        Channel.send("ready", "tasks", tasks);
        // The relay is ready at once. Storm's timer would notice that up to a second later.
        state.getIsWorkerActive().countDown();
        return relay;
    }

    static boolean isReference() {
        return (Boolean) scenario.get("isReference");
    }

    static boolean readsClock() {
        return (Boolean) scenario.get("readsClock");
    }

    /** Returns one of the numbers of limits.ts. */
    static int getLimit(String name) {
        return ObjectReader.getInt(((Map<?, ?>) scenario.get("limits")).get(name));
    }

    /** Returns the index of the message before which the spouts pause next. */
    static int getPause() {
        List<?> pauses = (List<?>) scenario.get("pauses");
        int next = pausesOver;
        return next < pauses.size() ? ObjectReader.getInt(pauses.get(next)) : Integer.MAX_VALUE;
    }

    static List<?> getPlacement(String component) {
        List<?> workers = (List<?>) ((Map<?, ?>) scenario.get("placement")).get(component);
        return workers == null ? Arrays.asList(0) : workers;
    }

    private static void wrapComponents(StormTopology topology) throws Exception {
        for (SpoutSpec spout : topology.get_spouts().values())
            spout.set_spout_object(ComponentObject.serialized_java(Utils.javaSerialize(new WatchedSpout(spout.get_spout_object()))));
        for (Bolt bolt : topology.get_bolts().values())
            bolt.set_bolt_object(ComponentObject.serialized_java(Utils.javaSerialize(new WatchedBolt(bolt.get_bolt_object()))));
        for (Map.Entry<String, Object> component : StormCommon.allComponents(topology).entrySet()) {
            Map<String, Object> conf = StormCommon.componentConf(component.getValue());
            conf.put(Config.TOPOLOGY_TASKS, getPlacement(component.getKey()).size());
            conf.remove(Config.TOPOLOGY_SPOUT_WAIT_STRATEGY);
            StormCommon.getComponentCommon(component.getValue()).set_json_conf(Json.format(conf));
        }
    }

    private static void obey(String line, Relay relay) throws InterruptedException {
        String[] words = line.split(" ", 3);
        String command = words[0];
        if (command.equals("resume")) pausesOver++;
        if (command.equals("tuple")) relay.deliver(Integer.parseInt(words[1]), words[2]);
        else if (command.equals("allow")) TridentCoordinator.lastTxid = Long.parseLong(words[1]);
        else if (command.equals("call")) DrpcCalls.isWaiting = false;
        else if (command.equals("stop")) isStopping = true;
        // Storm's system task has no wait strategy of ours.
        else if (command.equals("probe")) Activity.report(state.getLocalExecutors().size() - 1);
        else for (WatchedTask task : WatchedTask.ALL) {
            boolean expires = task.isSpout() && (task.isInternal() || command.equals("expire"));
            if (command.equals("tick")) tick(task, task.tickSecs > 0 ? 1 : 0);
            else if (command.startsWith("expire")) tick(task, expires ? SPOUT_BUCKETS : 0);
            else task.take(command, line.substring(Math.min(line.length(), command.length() + 1)));
        }
        if (!command.equals("probe")) Activity.count();
    }

    /** Sends the tuples that Storm's timer sends. */
    private static void tick(WatchedTask task, int count) throws InterruptedException {
        for (int i = 0; i < count; i++) {
            TupleImpl tick = new TupleImpl(state.getWorkerTopologyContext(), new Values(task.tickSecs),
                Constants.SYSTEM_COMPONENT_ID, (int) Constants.SYSTEM_TASK_ID, Constants.SYSTEM_TICK_STREAM_ID);
            state.getLocalReceiveQueues().get(task.id).publish(new AddressedTuple(AddressedTuple.BROADCAST_DEST, tick));
        }
    }
}
