package stormlab.check;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.storm.Thrift;
import org.apache.storm.generated.ComponentObject;
import org.apache.storm.generated.JavaObject;
import org.apache.storm.task.ShellBolt;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.utils.ObjectReader;
import org.apache.storm.utils.Utils;

/** What the wrappers of spouts and bolts share: they record the events of runner.ts, and meet the faults of their task. */
public abstract class WatchedTask implements Serializable {
    static final List<WatchedTask> ALL = new CopyOnWriteArrayList<>();
    /** The task of this thread. A thread that the task starts belongs to it, too. */
    static final ThreadLocal<WatchedTask> CURRENT = new InheritableThreadLocal<WatchedTask>() {
        @Override
        protected WatchedTask childValue(WatchedTask parent) {
            if (parent != null && !Windows.isStartingTimer() && !isStartingHelper()) parent.hasThreads = true;
            return parent;
        }
    };
    /** A longer printed line is cut. */
    private static final int LINE_BYTES_MAX = 1 << 16;

    int id;
    int index;
    String component;
    /** 0: the task gets no tick tuples. */
    int tickSecs;
    /** True while nextTuple or execute runs. */
    volatile boolean isWorking;
    /** True: open or prepare has returned. */
    volatile boolean isStarted;
    volatile boolean isInUserCode;
    volatile boolean hasThreads;
    /** True while a map state of Trident works. Its files are no result, since it is asked for its values. */
    boolean isInMapState;
    /** Null: the task is no ShellBolt. */
    transient volatile Subprocess subprocess;
    /** The file that the last step has emptied. Its writes up to the next step are one with that, so no kill comes between them. */
    volatile String rewrittenFile;

    /** The ComponentObject of the user, which Java cannot serialize by itself. */
    private final byte[] code;
    private final Queue<String> commands = new ConcurrentLinkedQueue<>();
    private final AtomicInteger steps = new AtomicInteger();
    private transient Thread executor;
    private volatile boolean isClosing;
    private volatile boolean isClosed;

    WatchedTask(ComponentObject code) {
        this.code = Utils.thriftSerialize(code);
    }

    /** The user's classes call this in place of Thread.sleep; see java-runner.ts. Only a pause in nextTuple or execute gets shorter. */
    public static void sleep(long ms) throws InterruptedException {
        WatchedTask task = CURRENT.get();
        if (task == null || !task.isWorking || task.executor != Thread.currentThread()) Thread.sleep(ms);
        else if (!task.isSilent()) Thread.sleep(Math.min(ms, 1));
    }

    public static void sleep(TimeUnit unit, long time) throws InterruptedException {
        if (time > 0) sleep(unit.toMillis(time));
    }

    /** Takes the place of Storm's Utils.sleep. */
    public static void sleepUnchecked(long ms) {
        try {
            sleep(ms);
        } catch (InterruptedException thrown) {
            Thread.currentThread().interrupt();
            throw new RuntimeException(thrown);
        }
    }

    /** A coordinated bolt has a thread that only forgets old requests, and a pool one that closes idle connections. Subprocess watches a ShellBolt's. */
    private static boolean isStartingHelper() {
        return Arrays.stream(new Throwable().getStackTrace()).map(StackTraceElement::getClassName)
            .anyMatch(name -> name.endsWith(".utils.TimeCacheMap") || name.endsWith(".impl.EvictionTimer")
                || name.equals(ShellBolt.class.getName()));
    }

    /** Storm's own streams and components have such ids. */
    static boolean isInternal(String id) {
        return id.startsWith("__") || id.startsWith("$") || id.endsWith("/coord-stream");
    }

    boolean isInternal() {
        return isInternal(component);
    }

    /** The tasks of a worker share a static field, so only the first one shows it. */
    boolean showsStatics() {
        List<?> workers = CheckWorker.getPlacement(component);
        return workers.indexOf(workers.get(index)) == index;
    }

    abstract boolean isSpout();

    /** Returns the number of tracked tuples that the task has neither seen acked nor failed. */
    abstract int countPending();

    /** Returns the number of tuples that the scenario holds back. */
    abstract int countHeld();

    /** Carries out a command other than `close`, in the executor's thread. */
    void obey(String command) {}

    abstract void finish();

    /** True: the task is a spout that is asked again at once, since it has had no tuple. */
    boolean isSilent() {
        return false;
    }

    /** True: the task waits for input from outside, inside the user's code. */
    boolean isBlocked() {
        return false;
    }

    /** Returns the TaskStatus of messages.ts. */
    Map<String, Object> describe() {
        return Json.object("id", id, "component", component, "isSpout", isSpout(), "isInternal", isInternal(), "pending", countPending(),
            "held", countHeld(), "hasThreads", hasThreads, "hasTicks", tickSecs > 0, "isClosed", isClosed, "isBlocked", isBlocked());
    }

    /** Returns the user's object. Call it first, in the executor's thread. */
    Object create(TopologyContext context) {
        id = context.getThisTaskId();
        index = context.getThisTaskIndex();
        component = context.getThisComponentId();
        executor = Thread.currentThread();
        CURRENT.set(this);
        ALL.add(this);
        Object object = Utils.getSetComponentObject(Utils.thriftDeserialize(ComponentObject.class, code));
        if (object instanceof JavaObject) return Thrift.instantiateJavaObject((JavaObject) object);
        return Trident.adapt(RecordedSpout.replace(DrpcCalls.replace(object)), this);
    }

    void start() {
        record("start", Json.object());
        isStarted = true;
    }

    /** Takes a Command of messages.ts. An argument names the only component that it is for. */
    void take(String command, String argument) {
        if (argument.isEmpty() || argument.equals(component)) commands.add(command);
    }

    void obeyCommands() {
        for (String command = commands.poll(); command != null; command = commands.poll()) {
            if (command.equals("close")) {
                isClosing = true;
                guard(this::finish);
                isClosed = true;
                // Storm calls nothing of a task after its end.
                for (;;) Utils.sleep(Integer.MAX_VALUE);
            }
            String current = command;
            guard(() -> obey(current));
            Activity.count();
        }
    }

    /** An exception ends the worker, as in Storm. Storm only logs one of close or cleanup. */
    void guard(Runnable userCode) {
        isInUserCode = true;
        try {
            if (Activity.isKilled) throw WarmProcess.createKillError();
            userCode.run();
        } catch (Throwable thrown) {
            if (isClosing) return;
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace));
            Activity.die("task", id, "trace", trace.toString());
        } finally {
            isWorking = false;
            isInUserCode = false;
        }
    }

    /** True: the Fault or MessageRef of runner.ts names this task. */
    boolean isOwn(Map<?, ?> reference) {
        return component.equals(reference.get("component")) && ObjectReader.getInt(reference.get("taskIndex")) == index;
    }

    /** Returns the position of this task's fault whose `counter`, step, tuple, message or txid, has this value. -1: there is none. */
    int findFault(String counter, int value) {
        List<?> faults = (List<?>) CheckWorker.scenario.get("faults");
        for (int i = 0; i < faults.size() && !isClosing; i++) {
            Map<?, ?> fault = (Map<?, ?>) faults.get(i);
            if (fault != null && isOwn(fault) && ObjectReader.getInt(fault.get(counter), -1) == value) return i;
        }
        return -1;
    }

    void record(String kind, Map<String, Object> event) {
        perform(() -> null, kind, event);
    }

    /** What open and prepare print is no result. */
    void print(String line) {
        if (isStarted) step(() -> null, "print", Json.object("text", line));
    }

    /** Records one of the stepKinds of runner.ts, and lets Storm do it. A kill comes before both, or after both. */
    <T> T step(Supplier<T> action, String kind, Map<String, Object> event) {
        int fault = isStarted ? findFault("step", steps.getAndIncrement()) : -1;
        if (fault >= 0) Activity.die("fault", fault);
        return perform(action, kind, event);
    }

    private <T> T perform(Supplier<T> action, String kind, Map<String, Object> event) {
        event.put("kind", kind);
        event.put("task", id);
        Trident.separateBatch(event);
        if (isInMapState) event.put("isInMapState", true);
        rewrittenFile = null;
        boolean isLocated = kind.equals("emit") || kind.equals("ack") || kind.equals("open");
        if (isLocated && (isSpout() || CheckWorker.isReference())) addSite(event);
        Activity.beginStep();
        try {
            Channel.send("event", "event", event);
            return action.get();
        } finally {
            Activity.endStep();
        }
    }

    /** Adds the line of the user's code that runs now, if any. */
    private static void addSite(Map<String, Object> event) {
        List<?> ownClasses = (List<?>) CheckWorker.scenario.get("ownClasses");
        for (StackTraceElement frame : new Throwable().getStackTrace())
            if (frame.getFileName() != null && frame.getLineNumber() > 0 && ownClasses.contains(frame.getClassName()))
                event.putIfAbsent("site", frame.getFileName() + ":" + frame.getLineNumber());
    }

    /** Gives each line of the standard output to the task that has printed it. */
    static final class Output extends OutputStream {
        private final ThreadLocal<ByteArrayOutputStream> lines = ThreadLocal.withInitial(ByteArrayOutputStream::new);

        @Override
        public void write(int each) {
            ByteArrayOutputStream line = lines.get();
            if (each != '\n' && each != '\r' && line.size() < LINE_BYTES_MAX) line.write(each);
            if (each != '\n') return;
            String text = new String(line.toByteArray(), StandardCharsets.UTF_8);
            line.reset();
            WatchedTask task = CURRENT.get();
            if (task != null) task.print(text);
        }
    }
}
