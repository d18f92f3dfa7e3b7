package stormlab.check;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.storm.Constants;
import org.apache.storm.multilang.BoltMsg;
import org.apache.storm.multilang.JsonSerializer;
import org.apache.storm.multilang.NoOutputException;
import org.apache.storm.multilang.ShellMsg;
import org.apache.storm.task.ShellBolt;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.task.WorkerTopologyContext;
import org.apache.storm.utils.ShellBoltMessageQueue;
import org.apache.storm.utils.ShellProcess;
import stormlab.channel.Json;
import stormlab.reflect.Reflection;

/**
 * Watches the program of a ShellBolt. A heartbeat follows each tuple, and its answer shows that the program has done
 * its work. So the program's steps lie inside {@code execute}, as those of a bolt in Java do. The private fields are
 * those of Storm 2.8.
 */
public final class Subprocess {
    /** A program that does not answer a heartbeat within this time counts as a thread, which may act at any time. */
    private static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(10);

    private static final long POLL_MS = 5;

    private final ShellBolt bolt;
    private final WatchedTask task;
    private final Semaphore answers = new Semaphore(0);
    private volatile String lastError;

    Subprocess(ShellBolt bolt, WatchedTask task) {
        this.bolt = bolt;
        this.task = task;
    }

    /**
     * Call it before a ShellBolt or a ShellSpout starts its program. files/python-overlay.ts explains the variables.
     */
    static void prepareLaunch(Object shell, Class<?> type, WatchedTask task, TopologyContext context) {
        new File(context.getPIDDir()).mkdirs();
        // A relative path must name the same file in each worker.
        Reflection.set(WorkerTopologyContext.class, context, "codeDir", CheckWorker.getResourcesFolder());
        Map<String, String> env = new HashMap<>(Reflection.<Map<String, String>>get(type, shell, "env"));
        String path = env.getOrDefault("PYTHONPATH", System.getenv("PYTHONPATH"));
        env.put("PYTHONPATH", Scenario.current().getOverlay() + (path == null ? "" : File.pathSeparator + path));
        env.put("PYTHONDONTWRITEBYTECODE", "1");
        env.put("CHECKED_TASK", String.valueOf(task.id));
        Reflection.set(type, shell, "env", env);
        task.record("subprocess", Json.object());
    }

    /** Call it after the bolt's prepare. */
    void start() {
        this.<ExecutorService>read("heartBeatExecutorService").shutdownNow();
        if (!(this.<ShellProcess>read("process").serializer instanceof WatchedSerializer)) {
            task.hasThreads = true;
        }
        awaitWork();
    }

    /** Throws if the program has ended. */
    void awaitWork() {
        if (task.hasThreads) {
            return;
        }
        BoltMsg heartbeat = new BoltMsg();
        heartbeat.setId("0");
        heartbeat.setTask(Constants.SYSTEM_TASK_ID);
        heartbeat.setStream(ShellBolt.HEARTBEAT_STREAM_ID);
        heartbeat.setTuple(new ArrayList<>());
        try {
            this.<ShellBoltMessageQueue>read("pendingWrites").putBoltMsg(heartbeat);
            long startNs = System.nanoTime();
            while (!task.hasThreads && !answers.tryAcquire(POLL_MS, TimeUnit.MILLISECONDS)) {
                Activity.throwIfKilled();
                Throwable failure = read("exception");
                if (failure != null) {
                    throw explain(failure);
                }
                if (System.nanoTime() - startNs > ANSWER_NS) {
                    task.hasThreads = true;
                }
            }
        } catch (InterruptedException thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    /** A supervisor kills the programs of a dead worker, so they flush nothing. */
    void kill() throws InterruptedException {
        stopThreads();
        ShellProcess shell = read("process");
        Process process = shell == null ? null : Reflection.get(shell, "subprocess");
        if (process != null) {
            process.destroyForcibly().waitFor(1, TimeUnit.SECONDS);
        }
    }

    /** The last line of Python's traceback has the error. */
    private RuntimeException explain(Throwable failure) {
        stopThreads();
        if (lastError == null) {
            return new RuntimeException(failure);
        }
        System.err.println(lastError);
        return new RuntimeException(task.component + ": " + lastError.substring(lastError.lastIndexOf('\n') + 1));
    }

    private void stopThreads() {
        Reflection.set(ShellBolt.class, bolt, "running", false);
    }

    private <T> T read(String name) {
        return Reflection.get(ShellBolt.class, bolt, name);
    }

    /** What the program of a bolt logs counts as printed. */
    public static final class WatchedSerializer extends JsonSerializer {
        private static final long serialVersionUID = 1L;

        @Override
        public ShellMsg readShellMsg() throws IOException, NoOutputException {
            ShellMsg message = super.readShellMsg();
            Subprocess subprocess = WatchedTask.CURRENT.get().subprocess;
            if (subprocess == null) {
                return message;
            }
            if ("sync".equals(message.getCommand())) {
                subprocess.answers.release();
            }
            if ("error".equals(message.getCommand())) {
                subprocess.lastError = String.valueOf(message.getMsg()).trim();
            }
            if ("log".equals(message.getCommand())
                    && message.getLogLevel().compareTo(ShellMsg.ShellLogLevel.INFO) >= 0) {
                for (String line : String.valueOf(message.getMsg()).split("\r?\n")) {
                    subprocess.task.print(line);
                }
            }
            return message;
        }
    }
}
