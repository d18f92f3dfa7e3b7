package stormlab.acks;

import static org.apache.storm.daemon.Acker.ACKER_ACK_STREAM_ID;
import static org.apache.storm.daemon.Acker.ACKER_FAIL_STREAM_ID;
import static org.apache.storm.daemon.Acker.ACKER_INIT_STREAM_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.storm.executor.ExecutorTransfer;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.objenesis.ObjenesisStd;
import stormlab.waits.WakingQueue;

class AckSenderTest {
    private static final int CAPACITY = 256;
    private static final int OLD_RECEIVER = 2;

    private final List<WakingQueue<AddressedTuple>> queues = new ArrayList<>();
    private final List<Queue<AddressedTuple>> overflows = new ArrayList<>();
    private final Queue<AddressedTuple> pending = new ArrayDeque<>();
    private final Transfer transfer = new ObjenesisStd().newInstance(Transfer.class);
    private long nowNanos;
    private final AckSender sender = new AckSender(task -> task != OLD_RECEIVER, () -> nowNanos, () -> {});

    /** Behaves as Storm's, for three receivers. */
    private static final class Transfer extends ExecutorTransfer {
        List<WakingQueue<AddressedTuple>> queues;
        int[] batchCounts;
        Runnable onTransfer;

        Transfer() {
            super(null, null);
        }

        @Override
        public boolean tryTransfer(AddressedTuple tuple, Queue<AddressedTuple> pending) {
            onTransfer.run();
            if ((pending == null || pending.isEmpty()) && queues.get(tuple.dest).offer(tuple)) {
                batchCounts[tuple.dest] += AckBatch.countMessages(tuple) > 1 ? 1 : 0;
                return true;
            }
            return pending != null && !pending.add(tuple);
        }
    }

    @BeforeEach
    void connect() {
        for (int receiver = 0; receiver < 3; receiver++) {
            queues.add(new WakingQueue<>(CAPACITY));
            overflows.add(new WakingQueue.Overflow<>(CAPACITY));
        }
        transfer.queues = queues;
        transfer.batchCounts = new int[3];
        transfer.onTransfer = () -> {};
    }

    @Test
    void eachReceiverGetsItsMessagesInOrderWhateverInterferes() {
        Random random = new Random(1);
        List<List<String>> sent = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<List<String>> received = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        int blocked = 0;
        for (long root = 0; root < 200_000; root++) {
            int receiver = random.nextInt(3);
            Tuple message = random.nextInt(200) == 0 ? Messages.of(ACKER_FAIL_STREAM_ID, root) : ack(root);
            sent.get(receiver).add(describe(message));
            blocked += sender.send(receiver, message, transfer, pending, random.nextInt(200) > 0) ? 0 : 1;
            switch (random.nextInt(300)) {
                case 0, 1, 2 -> received.get(receiver).addAll(drain(queues.get(receiver)));
                case 3, 4, 5 -> retryPending();
                case 6 -> sweepAfter(AckSender.PERIOD_NANOS);
                default -> {}
            }
        }
        sender.flush();
        do {
            retryPending();
            for (int receiver = 0; receiver < 3; receiver++) {
                received.get(receiver).addAll(drain(queues.get(receiver)));
            }
        } while (!pending.isEmpty());
        assertTrue(sent.equals(received));
        assertTrue(blocked > 1000 && transfer.batchCounts[0] > 100 && transfer.batchCounts[1] > 100);
        assertEquals(0, transfer.batchCounts[OLD_RECEIVER]);
    }

    @Test
    void aTaskThatSleepsAfterEachMessageIsNeverHeld() {
        for (long root = 0; root < 1000; root++) {
            send(ack(root));
            assertEquals(1, drain(queues.getFirst()).size());
            nowNanos += TimeUnit.MILLISECONDS.toNanos(1);
        }
    }

    @Test
    void aComponentsOwnThreadTransfersWithoutTheLock() {
        List<Boolean> wasLocked = new ArrayList<>();
        transfer.onTransfer = () -> wasLocked.add(Thread.holdsLock(sender));
        sender.send(0, ack(1), transfer, pending, false);
        assertEquals(List.of(false), wasLocked);
    }

    @Test
    void aSweepSendsWhatIsHeldAndEndsTheBatchesOfASlowTask() {
        becomeBusy();
        send(ack(1));
        assertEquals(0, queues.getFirst().size());
        sweepAfter(AckSender.PERIOD_NANOS);
        assertFalse(sender.isBusy());
        send(ack(2));
        assertEquals(List.of(describe(ack(1)), describe(ack(2))), drain(queues.getFirst()));
    }

    @Test
    void anAckWaitsOnlyBehindTheTuplesThatPrecedeIt() {
        becomeBusy();
        send(ack(1));
        pending.add(new AddressedTuple(1, Messages.of("words", "blocked")));
        send(ack(2));
        sender.flush();
        assertEquals(List.of(describe(ack(1))), drain(queues.getFirst()));
        assertEquals(2, pending.size());
    }

    @Test
    void aQueueIsFullAtTheSameNumberOfMessages() {
        becomeBusy();
        for (long root = 0; pending.isEmpty(); root++) {
            send(ack(root));
        }
        assertEquals(CAPACITY, queues.getFirst().size());
        long progress = queues.getFirst().currentConsumerIndex();
        queues.getFirst().poll();
        queues.getFirst().poll();
        assertEquals(CAPACITY - 2, queues.getFirst().size());
        assertEquals(progress + 2, queues.getFirst().currentConsumerIndex());
    }

    @Test
    void aBatchBeginsLikeItsFirstMessageAndIsUnpackedInTheOverflowToo() {
        List<Tuple> inits = Stream.of(1L, 2L, 3L)
                .map(root -> Messages.of(ACKER_INIT_STREAM_ID, root, -root, Messages.SENDER))
                .toList();
        AckBatch batch = new AckBatch();
        inits.forEach(batch::add);
        Tuple packed = batch.take();
        assertEquals(inits.getFirst().getValues(), packed.getValues().subList(0, 3));
        overflows.getFirst().add(new AddressedTuple(0, packed));
        assertEquals(3, overflows.getFirst().size());
        assertEquals(inits.stream().map(AckSenderTest::describe).toList(), drain(overflows.getFirst()));
    }

    private void becomeBusy() {
        for (int count = 0; count < AckSender.BUSY_MESSAGES; count++) {
            send(ack(0));
        }
        assertTrue(sender.isBusy());
        sender.flush();
        drain(queues.getFirst());
    }

    private void send(Tuple message) {
        sender.send(0, message, transfer, pending, true);
    }

    private void sweepAfter(long nanos) {
        nowNanos += nanos;
        sender.sweep();
    }

    private void retryPending() {
        while (!pending.isEmpty() && transfer.tryTransfer(pending.peek(), null)) {
            pending.remove();
        }
    }

    private static Tuple ack(long root) {
        return Messages.of(ACKER_ACK_STREAM_ID, root, ~root);
    }

    private static List<String> drain(Queue<AddressedTuple> queue) {
        return Stream.generate(queue::poll)
                .takeWhile(each -> each != null)
                .map(each -> describe(each.tuple))
                .toList();
    }

    private static String describe(Tuple tuple) {
        return tuple.getSourceComponent() + tuple.getSourceTask() + tuple.getSourceStreamId() + tuple.getValues();
    }
}
