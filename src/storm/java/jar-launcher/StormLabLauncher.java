import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.storm.Constants;
import org.apache.storm.daemon.worker.Worker;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.TupleImpl;
import org.apache.storm.utils.JCQueue;
import org.apache.storm.utils.Time;

/**
 * Runs the main method of the class that the first argument names.
 *
 * If main throws, Java ends with exit code 1. By itself it would wait for ever for the threads of a LocalCluster.
 * Windows has no SIGTERM. There, Java makes the file that STORM_LAB_STOP_FILE begins to name, and exits in order when it is removed.
 *
 * In a local run, storm-lab gives orders as files in the folder that the property storm-lab.run.folder names. Each but the first is removed
 * when it is done.
 * - `program` names the jars, the class and its arguments. Without arguments, the launcher waits for it.
 * - `ticks`: the bolts get their last ticks. See last-ticks.ts.
 * - `hurry`: the spouts are called without a pause for a while. See StormLabLocalNimbus.java.
 * - `stop`: all workers close their spouts and bolts, and Java ends.
 */
public final class StormLabLauncher implements Runnable {
    private static final long POLL_MS = 50;
    /** The time for the program's shutdown hooks. */
    private static final long EXIT_MS = 3000;
    /** A tuple may be on its way between two workers, or in the process of a ShellBolt, although all queues are empty. */
    private static final long TRANSIT_MS = 100;
    /** Java's exit code after SIGTERM. */
    private static final int TERMINATED = 143;

    /** The threads of a supervisor's timers. Their first event must not come before LocalCluster has given the supervisor its nimbus. */
    private static final List<String> SUPERVISOR_TIMERS = Arrays.asList("HBTimer", "WorkerHBTimer", "EventTimer");

    private static final FileInputStream INPUT = new FileInputStream(FileDescriptor.in);

    /** Null: this is no local run. */
    private static final String RUN_FOLDER = System.getProperty("storm-lab.run.folder");

    /** How often the file `hurry` has come. */
    static volatile int hurryRounds;
    private static volatile boolean exiting;

    /** True: this thread watches for the end of storm-lab, not for the stop file. */
    private boolean watchesParent;

    /** Null: this system has signals. */
    private static File signalFile;

    public static void main(String[] args) throws IOException {
        String signalPrefix = System.getenv("STORM_LAB_STOP_FILE");
        if (signalPrefix != null) {
            signalFile = new File(signalPrefix + ManagementFactory.getRuntimeMXBean().getName().split("@")[0]);
            signalFile.createNewFile();
            signalFile.deleteOnExit();
        }
        if (RUN_FOLDER != null) {
            ignoreInterrupt();
            startWatcher(true);
        }
        startWatcher(false);
        try {
            if (args.length == 0) args = awaitProgram(getRunFile("program"));
            if (RUN_FOLDER != null) StormLabMonitor.start();
            Method main = Class.forName(args[0]).getMethod("main", String[].class);
            main.setAccessible(true);
            // Unlike reflection, a method handle neither wraps the exception nor adds frames to it.
            MethodHandles.lookup().unreflect(main).asFixedArity().invoke(Arrays.copyOfRange(args, 1, args.length));
            if (RUN_FOLDER != null) StormLabMonitor.hasReturned = true;
        } catch (Throwable thrown) {
            exitWith(thrown);
        }
    }

    /** Ends Java as if main had thrown this. */
    static void exitWith(Throwable thrown) {
        printFailure(thrown);
        exiting = true;
        System.exit(1);
    }

    private static void printFailure(Throwable thrown) {
        synchronized (System.err) {
            System.err.print("Exception in thread \"main\" ");
            thrown.printStackTrace();
        }
    }

    static File getRunFile(String name) {
        return new File(RUN_FOLDER, name);
    }

    private static boolean hasOrder(String name) {
        return RUN_FOLDER != null && getRunFile(name).exists();
    }

    /** In the local mode, StormTimer calls this in place of Time.sleep, and so finds new events sooner. See short-sleeps.ts. */
    public static void sleepInTimer(long ms) throws InterruptedException {
        Time.sleep(SUPERVISOR_TIMERS.contains(Thread.currentThread().getName()) ? ms : Math.min(ms, POLL_MS));
    }

    /** An idle slot sleeps for a second. Its other sleeps come from the conf, and stay. */
    public static void sleepInSlot(long ms) throws InterruptedException {
        Time.sleep(ms == 1000 ? POLL_MS : ms);
    }

    public static void sleepInNimbus(long ms) throws InterruptedException {
        Time.sleep(Math.min(ms, POLL_MS));
    }

    /** ZooKeeper's client pauses after it has closed its socket. */
    public static void sleepAfterClose(long ms) throws InterruptedException {
        Thread.sleep(1);
    }

    private static void startWatcher(boolean watchesParent) {
        StormLabLauncher watcher = new StormLabLauncher();
        watcher.watchesParent = watchesParent;
        Thread thread = new Thread(watcher, "storm-lab-launcher");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * The file has fields with a NUL between them: the program's jar, the length of its class path, that path, the class, its arguments.
     * Returns the last two.
     */
    private static String[] awaitProgram(File file) throws IOException, InterruptedException, ReflectiveOperationException {
        while (!file.exists()) Thread.sleep(POLL_MS / 5);
        String[] fields = new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8).split("\0", -1);
        int end = 2 + Integer.parseInt(fields[1]);
        // Java's own agents add jars with this method.
        ClassLoader loader = ClassLoader.getSystemClassLoader();
        Method append = loader.getClass().getDeclaredMethod("appendToClassPathForInstrumentation", String.class);
        append.setAccessible(true);
        for (String jar : Arrays.copyOfRange(fields, 2, end)) {
            append.invoke(loader, jar);
            System.setProperty("java.class.path", System.getProperty("java.class.path") + File.pathSeparator + jar);
        }
        System.setProperty("storm.jar", fields[0]);
        return Arrays.copyOfRange(fields, end, fields.length);
    }

    /** Nothing is written to the standard input. It ends when storm-lab has ended, even by SIGKILL. */
    private static void watchParent() {
        try {
            // Reading System.in would hold its lock.
            while (INPUT.read() >= 0) continue;
            Runtime.getRuntime().halt(1);
        } catch (IOException closed) {
            // The program has closed its input.
        }
    }

    /** Ctrl-C reaches storm-lab, too, which then writes the stop file. Without this, Java would end before any cleanup(). */
    private static void ignoreInterrupt() {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object interrupt = signal.getConstructor(String.class).newInstance("INT");
            signal.getMethod("handle", signal, handler).invoke(null, interrupt, handler.getField("SIG_IGN").get(null));
        } catch (ReflectiveOperationException unsupported) {
            // This Java ends at Ctrl-C, as any program does.
        }
    }

    /** The file has fields with a NUL between them: the topology's id, and for each bolt in turn its id and its seconds between ticks. */
    private static void sendLastTicks(File file) {
        try {
            String[] fields = new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8).split("\0");
            List<WorkerState> workers = new ArrayList<>();
            for (Worker worker : StormLabMonitor.listWorkers()) workers.add(StormLabMonitor.getState(worker));
            workers.removeIf(worker -> !worker.getTopologyId().equals(fields[0]));
            for (int i = 1; i < fields.length; i += 2) {
                int seconds = Integer.parseInt(fields[i + 1]);
                if (seconds > 0) Thread.sleep(TRANSIT_MS);
                for (WorkerState worker : workers) finishBolt(worker, fields[i], seconds);
            }
        } catch (IOException | InterruptedException | RuntimeException | LinkageError thrown) {
            System.err.println("The bolts get no last tick: " + thrown);
        }
        file.delete();
        StormLabMonitor.tickRounds++;
    }

    /** Sends the bolt's executors a tick unless seconds is 0. Returns when they have executed all they had, or when the run stops. */
    private static void finishBolt(WorkerState worker, String id, int seconds) throws InterruptedException {
        for (Map.Entry<List<Long>, JCQueue> executor : worker.getExecutorReceiveQueueMap().entrySet()) {
            if (!id.equals(worker.getTaskToComponent().get(executor.getKey().get(0).intValue()))) continue;
            JCQueue queue = executor.getValue();
            if (seconds > 0) queue.publish(createSystemTuple(worker, Constants.SYSTEM_TICK_STREAM_ID, seconds));
            // The first flush sends what the bolt has emitted. When the executor takes the second, it has done that.
            for (int i = 0; i < 2; i++) queue.publish(createSystemTuple(worker, Constants.SYSTEM_FLUSH_STREAM_ID));
            queue.flush();
            while (queue.size() > 0 && !hasOrder("stop")) Thread.sleep(1);
        }
    }

    private static AddressedTuple createSystemTuple(WorkerState worker, String stream, Object... values) {
        TupleImpl tuple = new TupleImpl(worker.getWorkerTopologyContext(), Arrays.asList(values),
            Constants.SYSTEM_COMPONENT_ID, (int) Constants.SYSTEM_TASK_ID, stream);
        return new AddressedTuple(AddressedTuple.BROADCAST_DEST, tuple);
    }

    /** At its own end, Java removes the signal's file, too. That must not change the exit code. */
    static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }

    @Override
    public void run() {
        if (watchesParent) {
            watchParent();
            return;
        }
        try {
            while (!exiting && !hasOrder("stop")) {
                if (signalFile != null && !signalFile.exists() && !isShuttingDown()) System.exit(TERMINATED);
                if (hasOrder("ticks")) sendLastTicks(getRunFile("ticks"));
                if (hasOrder("hurry") && getRunFile("hurry").delete()) hurryRounds++;
                Thread.sleep(POLL_MS / 5);
            }
            if (exiting) Thread.sleep(EXIT_MS);
            else StormLabMonitor.callProcessSimulator("killAllProcesses");
        } catch (IllegalStateException | InterruptedException thrown) {
            // A component's own exception lies below those of the reflective call.
            boolean isWrapped = thrown.getCause() instanceof InvocationTargetException;
            printFailure(isWrapped ? thrown.getCause().getCause() : thrown);
            exiting = true;
        }
        System.out.flush();
        // Java waits 300 ms for the thread that reads its input. storm-lab need not.
        if (!exiting && hasOrder("stop")) getRunFile("stop").delete();
        Runtime.getRuntime().halt(exiting ? 1 : 0);
    }
}
