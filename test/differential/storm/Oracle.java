import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.generated.InvalidTopologyException;
import org.apache.storm.generated.KillOptions;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.utils.Utils;

/**
 * Runs descriptions on Storm's LocalCluster, several at once. It reads one request a line, {id, javaClass, description}, and answers
 * with one line: {id, result}, {id, error} or {id, failure}. Arguments: how many runs at once, and the milliseconds that one may take.
 */
public final class Oracle {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long POLL_MS = 10;
    /** An idle executor sleeps this long. With Storm's millisecond, a hundred idle executors would use both cores. */
    private static final int IDLE_MICROSECONDS = 15_000;

    private final LocalCluster cluster;
    private final long timeoutMs;

    private Oracle(LocalCluster cluster, long timeoutMs) {
        this.cluster = cluster;
        this.timeoutMs = timeoutMs;
    }

    public static void main(String[] args) throws Exception {
        PrintStream responses = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        System.setOut(System.err);
        System.setProperty("zookeeper.forceSync", "no");
        Configurator.setRootLevel(Level.WARN);
        // Each ShellBolt logs a long error when its topology is killed, which would hide all others. An earlier error reaches its run.
        Configurator.setLevel("org.apache.storm.task.ShellBolt", Level.OFF);
        Runtime.getRuntime().addShutdownHook(new Thread(Oracle::explainExit));
        int runs = Integer.parseInt(args[0]);
        // A slot needs some seconds to become free again, and a run through the bridge takes two.
        LocalCluster.Builder builder = new LocalCluster.Builder().withSupervisors(1).withPortsPerSupervisor(runs * 6);
        builder.withDaemonConf("supervisor.monitor.frequency.secs", 1).withDaemonConf("nimbus.monitor.freq.secs", 1);
        builder.withDaemonConf("supervisor.worker.shutdown.sleep.secs", 1);
        builder.withDaemonConf("nimbus.blobstore.class", MemoryBlobStore.class.getName());
        builder.withDaemonConf("storm.metricstore.class", "org.apache.storm.metricstore.NoOpMetricStore");
        // This delay counts from the submission. If nimbus cleans up before the worker has stopped, the supervisor ends the process.
        builder.withDaemonConf("nimbus.topology.blobstore.deletion.delay.ms", 2 * Integer.parseInt(args[1]));
        // A worker that is started again would repeat its run. On a busy machine it is only slow.
        for (String key : new String[] {"supervisor.worker.timeout.secs", "nimbus.task.timeout.secs", "nimbus.task.launch.secs"}) {
            builder.withDaemonConf(key, 600);
        }
        Oracle oracle = new Oracle(builder.build(), Long.parseLong(args[1]));
        ExecutorService pool = Executors.newFixedThreadPool(runs);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = requests.readLine()) != null; ) {
            JsonNode request = JSON.readTree(line);
            pool.execute(() -> responses.println(oracle.respond(request)));
        }
        Runtime.getRuntime().halt(0);
    }

    /** Storm ends the whole process when one of its threads fails. Its own hooks would then bury the cause under further errors. */
    private static void explainExit() {
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            String stack = Arrays.toString(frames);
            if (stack.contains("Runtime.exit")) System.err.println(thread.getName() + " ends the process: " + stack);
        });
        Runtime.getRuntime().halt(1);
    }

    private String respond(JsonNode request) {
        int id = request.get("id").intValue();
        String name = "run" + id;
        try {
            Class<?> type = Class.forName(request.get("javaClass").textValue());
            Interpreter run = (Interpreter) type.getDeclaredConstructor().newInstance();
            run.name = name;
            run.description = request.get("description");
            Interpreter.RUNNING.put(name, run);
            return execute(id, run);
        } catch (Throwable failure) {
            failure.printStackTrace();
            return JSON.valueToTree(Map.of("id", id, "failure", failure.toString())).toString();
        } finally {
            // From now on the guards call no component of this run. One that is being called may still look for its run.
            Interpreter run = Interpreter.find(name);
            if (run != null && run.error == null) run.error = new IllegalStateException("the run is over");
        }
    }

    private String execute(int id, Interpreter run) throws Exception {
        Config conf = createConf();
        StormTopology topology;
        try {
            topology = run.build(conf);
        } catch (RuntimeException refusal) {
            return formatError(id, refusal);
        }
        Guards.addTo(topology, run.name);
        try {
            cluster.submitTopology(run.name, conf, topology);
        } catch (Exception refusal) {
            if (!Utils.exceptionCauseIsInstanceOf(InvalidTopologyException.class, refusal)) throw refusal;
            return formatError(id, refusal);
        }
        try {
            return awaitOutcome(id, run);
        } finally {
            KillOptions atOnce = new KillOptions();
            atOnce.set_wait_secs(0);
            cluster.killTopologyWithOpts(run.name, atOnce);
        }
    }

    private String awaitOutcome(int id, Interpreter run) throws Exception {
        long deadlineMs = System.currentTimeMillis() + timeoutMs;
        while (run.error == null && !run.isOver()) {
            if (System.currentTimeMillis() > deadlineMs) throw new IllegalStateException("the run on Storm has not ended");
            Thread.sleep(POLL_MS);
        }
        if (run.error != null) return formatError(id, run.error);
        synchronized (run) {
            return JSON.writeValueAsString(Json.createObject("id", id, "result", run.getResult()));
        }
    }

    private static String formatError(int id, Throwable error) throws Exception {
        return JSON.writeValueAsString(Json.createObject("id", id, "error", error.toString()));
    }

    private static Config createConf() {
        Config conf = new Config();
        conf.setNumWorkers(1);
        conf.put(Config.TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE, 4096);
        // No run fills such a queue. So turn off the timer that ends back pressure, which can end the process at a worker's shutdown.
        conf.put(Config.TOPOLOGY_BACKPRESSURE_CHECK_MILLIS, 3_600_000);
        for (String kind : new String[] {"spout", "bolt"}) {
            conf.put("topology." + kind + ".wait.strategy", "org.apache.storm.policy.WaitStrategyPark");
            conf.put("topology." + kind + ".wait.park.microsec", IDLE_MICROSECONDS);
        }
        return conf;
    }
}
