package stormlab.bridge;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.storm.executor.Executor;
import org.apache.storm.executor.ExecutorTransfer;
import org.apache.storm.executor.spout.SpoutExecutor;
import org.apache.storm.tuple.AddressedTuple;
import stormlab.reflect.Reflection;

/**
 * Holds an executor's tuples while a receiver's queue is full. Storm 2 sends them only after the component's call has
 * returned. Storm 1 had a thread for that, so old components may never return. See docs/design/java.md.
 */
final class Outbox extends ExecutorTransfer {
    /** An emit waits when this many tuples are held. Most calls emit fewer, so their latency includes no waiting. */
    private static final int CAPACITY = 1024;

    private static final long EMIT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long RETRY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long IDLE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long DEADLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Stands for all held tuples among the executor's pending emits, so that Storm's own back pressure applies. */
    private static final AddressedTuple MARKER = new AddressedTuple(AddressedTuple.BROADCAST_DEST, null);

    private final Executor executor;
    private final ExecutorTransfer storm;
    private final Inbox inbox;

    /** A bolt on a cycle may be waiting for itself. So its capacity doubles whenever a wait looks like a deadlock. */
    private final boolean isOnCycle;

    private volatile long capacity = CAPACITY;

    private final Queue<AddressedTuple> held = new ArrayDeque<>();

    /** The size of {@code held}, for reading without the lock. */
    private volatile int heldCount;

    private boolean hasSender;

    private Outbox(Executor executor, Inbox inbox, boolean isOnCycle) {
        super(executor.getWorkerData(), executor.getTopoConf());
        this.executor = executor;
        this.storm = executor.getExecutorTransfer();
        this.inbox = inbox;
        this.isOnCycle = isOnCycle;
    }

    static void install(Executor executor, Inbox inbox, boolean isOnCycle) {
        Outbox outbox = new Outbox(executor, inbox, isOnCycle);
        executor.setLocalExecutorTransfer(outbox);
        // Acks can fill a spout's queue even if none of its own tuples was ever held.
        if (executor instanceof SpoutExecutor) {
            outbox.startSender();
        }
    }

    /** {@code pendingEmits} is null when the executor retries one of them. */
    @Override
    public boolean tryTransfer(AddressedTuple tuple, Queue<AddressedTuple> pendingEmits) {
        if (pendingEmits == null) {
            return tuple == MARKER ? sendHeld() : storm.tryTransfer(tuple, null);
        }
        if ((heldCount == 0 || sendHeld()) && storm.tryTransfer(tuple, null)) {
            return true;
        }
        hold(tuple);
        if (!isOnCycle && pendingEmits.isEmpty()) {
            pendingEmits.add(MARKER);
        }
        return false;
    }

    @Override
    public void flush() throws InterruptedException {
        storm.flush();
    }

    /**
     * Blocks while the outbox is full, until the executor is shut down. The shutdown's interrupt is thrown as the cause
     * of a RuntimeException, which ends the executor's thread. Any other interrupt is left to the caller.
     */
    void awaitRoom() {
        inbox.deliverExcess();
        if (heldCount < capacity) {
            return;
        }
        boolean isInterrupted = false;
        long start = System.nanoTime();
        while (heldCount >= capacity) {
            if (isOnCycle && System.nanoTime() - start > DEADLOCK_NANOS) {
                capacity = 2L * heldCount;
            }
            LockSupport.parkNanos(EMIT_PAUSE_NANOS);
            isInterrupted |= Thread.interrupted();
            if (inbox.isClosed()) {
                if (isInterrupted) {
                    throw new RuntimeException(new InterruptedException("the topology was stopped during an emit"));
                }
                return;
            }
            inbox.drain();
            sendHeld();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void hold(AddressedTuple tuple) {
        // After the shutdown the outbox still fills up, so that an endless loop reaches the wait, and ends there.
        if (heldCount < capacity || !inbox.isClosed()) {
            held.add(tuple);
            heldCount = held.size();
            startSender();
        }
    }

    /** Sends in order, up to the first full queue. Returns true if nothing is left. */
    private synchronized boolean sendHeld() {
        while (!held.isEmpty() && storm.tryTransfer(held.peek(), null)) {
            held.remove();
        }
        heldCount = held.size();
        return held.isEmpty();
    }

    private synchronized void startSender() {
        if (hasSender) {
            return;
        }
        hasSender = true;
        Thread sender = new Thread(this::sendUntilClosed, executor.getComponentId() + "-outbox");
        sender.setDaemon(true);
        // An error, such as a value that cannot be serialized, counts as one of the executor.
        sender.setUncaughtExceptionHandler(Reflection.get(Executor.class, executor, "reportErrorDie"));
        sender.start();
    }

    /** Keeps tuples and acks moving while the component neither emits nor returns. */
    private void sendUntilClosed() {
        while (!inbox.isClosed()) {
            boolean hasDrained = inbox.drain();
            LockSupport.parkNanos(sendHeld() && !hasDrained ? IDLE_PAUSE_NANOS : RETRY_PAUSE_NANOS);
        }
    }
}
