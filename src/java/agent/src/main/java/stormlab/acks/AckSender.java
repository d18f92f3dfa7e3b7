package stormlab.acks;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.apache.storm.executor.ExecutorTransfer;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.Tuple;
import org.slf4j.LoggerFactory;

/**
 * Sends all of one task's messages of the ack protocol, and holds them in batches while they follow each other quickly.
 * Each receiver gets them in their order, from whichever thread they come.
 */
final class AckSender {
    /** The time between two calls of {@link #sweep}, and so about the longest that a message is held. */
    static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A task is busy if it sends this many messages in a period. One that sleeps after each tuple never does. */
    static final int BUSY_MESSAGES = 32;

    private final IntPredicate acceptsBatches;
    private final LongSupplier clock;
    private final Runnable onBusy;

    /** One for each task to which this one has sent. */
    private final List<Lane> lanes = new ArrayList<>();

    /** Those of the latest message. The executor of a component for Storm 1 changes its transfer once. */
    private ExecutorTransfer transfer;

    private Queue<AddressedTuple> pendingEmits;

    /** True if the latest transfer had to wait. Its tuple may still be waiting, and no batch may overtake it. */
    private boolean isBlocked;

    private volatile boolean isBusy;
    private long periodStartNanos;
    private int messagesInPeriod;

    private static final class Lane {
        final AckBatch batch = new AckBatch();
        final int receiver;
        boolean isLogged;

        Lane(int receiver) {
            this.receiver = receiver;
        }
    }

    /**
     * @param acceptsBatches tells by a task's id whether its worker is known to unpack batches
     * @param clock returns nanoseconds
     * @param onBusy must cause a call of {@link #sweep} in each period, until {@link #isBusy} is false
     */
    AckSender(IntPredicate acceptsBatches, LongSupplier clock, Runnable onBusy) {
        this.acceptsBatches = acceptsBatches;
        this.clock = clock;
        this.onBusy = onBusy;
        periodStartNanos = clock.getAsLong();
    }

    boolean isBusy() {
        return isBusy;
    }

    /** Returns false if the message is among the pending emits. {@code mayWait} is false if it must not be held. */
    boolean send(
            int receiver,
            Tuple message,
            ExecutorTransfer transfer,
            Queue<AddressedTuple> pendingEmits,
            boolean mayWait) {
        synchronized (this) {
            this.transfer = transfer;
            this.pendingEmits = pendingEmits;
            countMessage();
            Lane lane = findLane(receiver);
            if (mayWait) {
                holdOrForward(lane, message);
                return !isBlocked;
            }
            flush(lane);
        }
        // A thread's first transfer builds a serializer, which is too slow for the lock if each tuple has a new thread.
        if (transfer.tryTransfer(new AddressedTuple(receiver, message), pendingEmits)) {
            return true;
        }
        synchronized (this) {
            isBlocked = true;
        }
        return false;
    }

    synchronized void flush() {
        for (Lane lane : lanes) {
            flush(lane);
        }
    }

    /** Sends what a component holds back by blocking, and ends the batches if it has become slow. */
    synchronized void sweep() {
        if (!isBusy) {
            return;
        }
        flush();
        long now = clock.getAsLong();
        if (now - periodStartNanos >= PERIOD_NANOS) {
            isBusy = messagesInPeriod >= BUSY_MESSAGES;
            startPeriod(now);
        }
    }

    private void holdOrForward(Lane lane, Tuple message) {
        if (isBusy
                && !isBlocked
                && pendingEmits.isEmpty()
                && AckBatch.mayHold(message.getSourceStreamId())
                && (lane.batch.size() > 0 || acceptsBatches.test(lane.receiver))) {
            lane.batch.add(message);
            if (lane.batch.size() == AckBatch.MESSAGES_MAX) {
                flush(lane);
            }
        } else {
            flush(lane);
            forward(new AddressedTuple(lane.receiver, message));
        }
    }

    private void countMessage() {
        if (++messagesInPeriod < BUSY_MESSAGES || isBusy) {
            return;
        }
        long now = clock.getAsLong();
        isBusy = now - periodStartNanos < PERIOD_NANOS;
        startPeriod(now);
        if (isBusy) {
            onBusy.run();
        }
    }

    private void startPeriod(long now) {
        periodStartNanos = now;
        messagesInPeriod = 0;
    }

    /** A task has few receivers: the ackers, or for an acker the spouts. */
    private Lane findLane(int receiver) {
        for (int i = 0; i < lanes.size(); i++) {
            if (lanes.get(i).receiver == receiver) {
                return lanes.get(i);
            }
        }
        Lane lane = new Lane(receiver);
        lanes.add(lane);
        return lane;
    }

    private void flush(Lane lane) {
        int size = lane.batch.size();
        if (size == 0) {
            return;
        }
        AddressedTuple batch = new AddressedTuple(lane.receiver, lane.batch.take());
        // These messages are older than any pending emit, so they must not wait behind a tuple for a slow bolt.
        if (!transfer.tryTransfer(batch, null)) {
            forward(batch);
        }
        if (size > 1 && !lane.isLogged) {
            lane.isLogged = true;
            Tuple tuple = batch.tuple;
            LoggerFactory.getLogger(AckSender.class)
                    .info(
                            "Batching {} from {}:{} to task {} while busy",
                            tuple.getSourceStreamId(),
                            tuple.getSourceComponent(),
                            tuple.getSourceTask(),
                            lane.receiver);
        }
    }

    private void forward(AddressedTuple tuple) {
        isBlocked = !transfer.tryTransfer(tuple, pendingEmits);
    }
}
