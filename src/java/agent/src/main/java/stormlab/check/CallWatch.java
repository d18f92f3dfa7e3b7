package stormlab.check;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import stormlab.channel.Json;

/** Determines whether a long call into user code is computing, blocked, or starved of processor time. */
final class CallWatch {
    /** A shorter call is not examined. */
    private static final long LONG_NS = TimeUnit.SECONDS.toNanos(1);

    private final Thread thread = Thread.currentThread();
    private volatile long beginNs = System.nanoTime();

    /** The start time of the last examined call, and the thread's processor time when that call was first examined. */
    private long examinedBeginNs;

    private long firstCpuNs;

    /** Marks the start of a call. Must run on the executor's thread. */
    void begin() {
        beginNs = System.nanoTime();
    }

    /** Returns true if the thread is sleeping, waiting for another thread, or in a system call such as a read. */
    boolean isWaiting() {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        return info == null || info.getThreadState() != Thread.State.RUNNABLE || info.isInNative();
    }

    /** Returns the processor time that the current call has used since it was first examined. */
    synchronized long measureCpuNs() {
        long cpuNs = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId());
        if (examinedBeginNs != beginNs) {
            examinedBeginNs = beginNs;
            firstCpuNs = cpuNs;
        }
        return cpuNs - firstCpuNs;
    }

    /** Returns the LongCall of messages.ts. Null means that the call is short so far. */
    Map<String, Object> describe(boolean isWorking) {
        long elapsedNs = System.nanoTime() - beginNs;
        if (elapsedNs < LONG_NS) {
            return null;
        }
        String frame = Arrays.stream(thread.getStackTrace())
                .filter(each -> Scenario.current().isOwnClass(each.getClassName()))
                .map(StackTraceElement::toString)
                .findFirst()
                .orElse("");
        Map<String, Object> call = Json.object("frame", frame, "isWorking", isWorking, "isWaiting", isWaiting());
        call.put("elapsedMs", TimeUnit.NANOSECONDS.toMillis(elapsedNs));
        call.put("cpuMs", TimeUnit.NANOSECONDS.toMillis(measureCpuNs()));
        return call;
    }
}
