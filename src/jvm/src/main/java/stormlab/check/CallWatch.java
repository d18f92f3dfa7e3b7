package stormlab.check;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import stormlab.channel.Json;

/** Tells whether a long call of the user's code computes, waits, or only gets too little processor time. */
final class CallWatch {
    /** A shorter call is not examined. */
    private static final long LONG_NS = TimeUnit.SECONDS.toNanos(1);

    private final Thread thread = Thread.currentThread();
    private volatile long beginNs = System.nanoTime();

    /** The beginning of the call that was last examined, and the thread's processor time at the first look. */
    private long examinedBeginNs;

    private long firstCpuNs;

    /** Call it in the executor's thread, before each call. */
    void begin() {
        beginNs = System.nanoTime();
    }

    /** True means that the thread sleeps, waits for another one, or is in a call of the system, such as a read. */
    boolean isWaiting() {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        return info == null || info.getThreadState() != Thread.State.RUNNABLE || info.isInNative();
    }

    /** Returns the processor time that the present call has used since the first look at it. */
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
