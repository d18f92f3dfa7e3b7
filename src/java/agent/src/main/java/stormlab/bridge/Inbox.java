package stormlab.bridge;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.storm.Constants;
import org.apache.storm.executor.Executor;
import org.apache.storm.executor.spout.SpoutExecutor;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.utils.JCQueue;
import org.objenesis.ObjenesisStd;
import org.slf4j.LoggerFactory;
import stormlab.reflect.Reflection;

/**
 * An executor's view of its receive queue. It notices the shutdown, and lets any thread drain a spout's acks. Otherwise
 * they would fill the queue during a long call, and stop the acker and then the bolts.
 *
 * <p>As in Storm 1, the spout gets them after its call, which may be iterating over a map that {@code ack} changes.
 */
final class Inbox extends JCQueue {
    /** Beyond this many deferred acks and fails, an emit delivers the oldest ones: one for each 2 KB of heap. */
    private static final int DEFERRED_MAX = (int) Math.min(Runtime.getRuntime().maxMemory() / 2048, 1 << 22);

    private Executor executor;
    private Deferred deferred;
    private volatile boolean isClosed;
    private volatile boolean hasWarned;

    /** What has been taken from a spout's queue, but not yet delivered. */
    private static final class Deferred implements Consumer {
        final Queue<Object> messages = new LinkedBlockingQueue<>();

        /** Only the last timeout tick is kept. Two in a row would fail tuples that have just been emitted. */
        final AtomicReference<Object> tick = new AtomicReference<>();

        final AtomicBoolean isDelivering = new AtomicBoolean();

        @Override
        public void accept(Object message) {
            String stream = ((AddressedTuple) message).getTuple().getSourceStreamId();
            if (stream.equals(Constants.SYSTEM_TICK_STREAM_ID)) {
                tick.set(message);
            } else {
                messages.add(message);
            }
        }

        @Override
        public void flush() {}
    }

    /** Never runs: an inbox shares the buffers of the original queue, to which the senders keep writing. */
    private Inbox() {
        super(null, null, 0, 0, 0, null, null, null, null, 0, null);
    }

    static Inbox install(Executor executor) {
        Inbox inbox = new ObjenesisStd(false).newInstance(Inbox.class);
        for (Field field : JCQueue.class.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                Object value = Reflection.read(field, executor.getReceiveQueue());
                Reflection.set(JCQueue.class, inbox, field.getName(), value);
            }
        }
        inbox.executor = executor;
        inbox.deferred = new Deferred();
        Reflection.set(Executor.class, executor, "receiveQueue", inbox);
        while (executor instanceof SpoutExecutor && isReadingElsewhere(((SpoutExecutor) executor).getThreadId())) {
            Thread.yield();
        }
        return inbox;
    }

    /** The queue allows one reader at a time, and a read that began before {@link #install} holds no lock. */
    private static boolean isReadingElsewhere(long threadId) {
        return Thread.currentThread().getId() != threadId
                && Thread.getAllStackTraces().entrySet().stream()
                        .filter(entry -> entry.getKey().getId() == threadId)
                        .flatMap(entry -> Arrays.stream(entry.getValue()))
                        .anyMatch(frame -> frame.getClassName().equals(JCQueue.class.getName()));
    }

    /** Only a spout's executor calls this overload, between its calls of the spout. */
    @Override
    public int consume(Consumer spoutExecutor) {
        deferAll();
        return deliver(deferred.messages.size(), true);
    }

    /** Empties a spout's queue, and returns whether it held anything. A bolt's queue stays full, for back pressure. */
    boolean drain() {
        return executor instanceof SpoutExecutor && size() > 0 && deferAll() > 0;
    }

    /** Bounds the memory of a spout that never returns. */
    void deliverExcess() {
        int excess = deferred.messages.size() - DEFERRED_MAX;
        if (excess > 0 && !hasWarned) {
            hasWarned = true;
            LoggerFactory.getLogger(Inbox.class)
                    .warn(
                            "{} has not returned for {} tuples. Unlike in Storm 1, its ack and fail are now called within"
                                    + " emit, to save memory. If they change what it iterates over, let nextTuple return.",
                            executor.getComponentId(),
                            DEFERRED_MAX);
        }
        deliver(excess, false);
    }

    private synchronized int deferAll() {
        return super.consume(deferred);
    }

    /** Returns the number of delivered messages. An emit within {@code ack} or {@code fail} delivers none. */
    private int deliver(int countMax, boolean mayTimeOut) {
        boolean hasTick = mayTimeOut && deferred.tick.get() != null;
        if ((countMax <= 0 && !hasTick) || !deferred.isDelivering.compareAndSet(false, true)) {
            return 0;
        }
        try {
            int count = 0;
            for (; count < countMax && !deferred.messages.isEmpty(); count++) {
                executor.accept(deferred.messages.remove());
            }
            if (hasTick) {
                executor.accept(deferred.tick.getAndSet(null));
            }
            return count;
        } finally {
            deferred.isDelivering.set(false);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        super.close();
    }

    boolean isClosed() {
        return isClosed;
    }
}
