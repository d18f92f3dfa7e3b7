package stormlab.stalls;

import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import org.apache.storm.Config;
import org.apache.storm.Constants;
import org.apache.storm.executor.Executor;
import org.apache.storm.executor.spout.SpoutExecutor;
import org.apache.storm.shade.org.jctools.queues.QueueProgressIndicators;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.utils.JCQueue;
import org.apache.storm.utils.MutableLong;
import org.apache.storm.utils.ObjectReader;
import stormlab.reflect.Reflection;

/**
 * Watches one executor from another thread, at no cost for a tuple. Storm 2 reads an executor's queues only between two
 * calls: its input, and the emitted tuples that did not fit into their target's queue.
 */
final class ExecutorWatch {
    /** The thread's stack is read only after this time without progress. */
    private static final int STILL_SECS_MIN = 5;

    /** The same as {@code stallSecsMin} of stalls.ts. */
    private static final int OVERDUE_SECS_MIN = 20;

    private static final List<String> METHODS =
            Arrays.asList("execute", "prepare", "nextTuple", "open", "activate", "ack", "fail");

    /** Code for Storm 1 emits through this class, which keeps sending during a call. */
    private static final String OUTBOX = "stormlab.bridge.Outbox";

    private final Thread thread;
    private final Executor executor;
    private final Queue<?> input;
    private final List<Queue<?>> queues;
    private final int overdueSecs;
    private final TimeoutResets resets = new TimeoutResets();
    private long progress = -1;
    private int stillSecs;

    /** For how long the current call has not reset a timeout, and for how long other tuples have waited for it. */
    private int secsWithoutReset;

    private int waitingSecs;

    ExecutorWatch(Thread thread, Executor executor) {
        this.thread = thread;
        this.executor = executor;
        input = Reflection.get(JCQueue.class, executor.getReceiveQueue(), "recvQueue");
        queues = Arrays.<Queue<?>>asList(
                executor.getPendingEmits(),
                input,
                Reflection.get(JCQueue.class, executor.getReceiveQueue(), "overflowQ"));
        Object timeoutSecs = executor.getTopoConf().get(Config.TOPOLOGY_MESSAGE_TIMEOUT_SECS);
        overdueSecs = Math.max(OVERDUE_SECS_MIN, ObjectReader.getInt(timeoutSecs, 0));
        resets.watch(executor);
    }

    /**
     * Returns the current stall, or null. Call it once a second. It counts these calls and reads no clock, so a pause
     * of the whole process is no stall.
     */
    Stall sample() {
        long before = progress;
        progress = readProgress();
        boolean isSpout = executor instanceof SpoutExecutor;
        int tuples = countUnsent() + (isSpout ? 0 : executor.getReceiveQueue().size());
        stillSecs = progress != before ? 0 : stillSecs + 1;
        secsWithoutReset = resets.poll() ? 0 : Math.min(stillSecs, secsWithoutReset + 1);
        waitingSecs = stillSecs > 0 && tuples > 0 && hasWaitingTuples() ? waitingSecs + 1 : 0;
        if (stillSecs < STILL_SECS_MIN) {
            return null;
        }
        StackTraceElement[] frames = cutAtCall(thread.getStackTrace());
        if (frames.length == 0 || readProgress() != progress || isWaitingForRoom(frames)) {
            stillSecs = 0;
            return null;
        }
        String method = frames[frames.length - 1].getMethodName();
        tuples += method.equals("execute") ? 1 : 0;
        // A spout may wait for its source as long as it likes, so a call that holds up no tuples is never overdue.
        // A bolt that resets its timeout is slow on purpose, but that does not help the tuples behind it.
        boolean isOverdue = tuples > 0 && Math.max(secsWithoutReset, Math.min(waitingSecs, stillSecs)) >= overdueSecs;
        return tuples > 0 || isSpout ? new Stall(method, stillSecs, tuples, isOverdue, frames) : null;
    }

    /** Ticks do not count. Storm fills the overflow queue only after the main one. */
    private boolean hasWaitingTuples() {
        for (Object element : input) {
            if (!Constants.SYSTEM_COMPONENT_ID.equals(((AddressedTuple) element).tuple.getSourceComponent())) {
                return true;
            }
        }
        return countUnsent() > 0;
    }

    private int countUnsent() {
        boolean hasOutbox = executor.getExecutorTransfer().getClass().getName().equals(OUTBOX);
        return hasOutbox ? 0 : executor.getPendingEmits().size();
    }

    /** Returns a number that changes when a queue is read, or when a spout without unsent tuples emits or returns. */
    private long readProgress() {
        long count = 0;
        for (Queue<?> queue : queues) {
            count += ((QueueProgressIndicators) queue).currentConsumerIndex();
        }
        if (executor instanceof SpoutExecutor && countUnsent() == 0) {
            count += Reflection.<MutableLong>get(executor, "emittedCount").get() << Integer.SIZE;
            count += Reflection.<MutableLong>get(executor, "emptyEmitStreak").get();
        }
        return count;
    }

    /** Returns the frames down to the component's method that Storm has called, or none outside such a call. */
    private static StackTraceElement[] cutAtCall(StackTraceElement[] frames) {
        int length = frames.length;
        while (length > 0 && !METHODS.contains(frames[length - 1].getMethodName())) {
            length--;
        }
        return Arrays.copyOf(frames, length);
    }

    /** The emit of code for Storm 1 waits at a full queue. The bolt behind that queue is then the one to name. */
    private static boolean isWaitingForRoom(StackTraceElement[] frames) {
        return Arrays.stream(frames).anyMatch(frame -> frame.getClassName().equals(OUTBOX));
    }
}
