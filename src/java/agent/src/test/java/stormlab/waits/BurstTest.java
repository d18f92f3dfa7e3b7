package stormlab.waits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BurstTest {
    private static final long FOREVER_NANOS = Duration.ofDays(1).toNanos();

    private long nowNanos;
    private final Burst burst = Burst.startOnThread(() -> nowNanos);
    private final WakingQueue<Integer> queue = createQueue();
    private final CompletableFuture<Boolean> wasServed = new CompletableFuture<>();
    private final List<Thread> workers = new CopyOnWriteArrayList<>();
    private Thread reader;

    @AfterEach
    void forgetTheBurst() {
        Burst.startOnThread(System::nanoTime);
    }

    @Test
    void aShortBurstWakesTheReaderAtItsEnd() throws Exception {
        sendShortBursts();
        startDozing(null);
        queue.offer(1);
        queue.offer(2);
        assertFalse(wasServed.isDone());
        burst.end();
        assertTrue(wasServed.get());
    }

    @Test
    void aSenderThatSleepsAfterItsEmitsPostponesNothing() {
        sendShortBursts();
        for (int emit = 0; emit < 3 * Burst.SHORT_BURSTS_MIN; emit++) {
            assertEquals(emit == 0, burst.postpone(queue));
            nowNanos += Burst.SHORT_NANOS;
            burst.end();
            // Polls that emit nothing are no short bursts.
            for (int poll = 0; poll < Burst.SHORT_BURSTS_MIN; poll++) {
                burst.end();
            }
        }
    }

    @Test
    void aLongBurstWakesItsEarlierReaders() throws Exception {
        sendShortBursts();
        startDozing(null);
        queue.offer(1);
        nowNanos += Burst.SHORT_NANOS;
        assertFalse(burst.postpone(createQueue()));
        assertFalse(wasServed.get());
    }

    @Test
    void aLargeBurstWakesTheReaderAtOnce() throws Exception {
        sendShortBursts();
        startDozing(null);
        for (int value = 0; value < WakingQueue.POSTPONED_MAX; value++) {
            queue.offer(value);
        }
        assertFalse(wasServed.get());
    }

    @Test
    void theSenderDoesSharedWorkAndWakesTheReaderOnlyForTheRest() throws Exception {
        sendShortBursts();
        startDozing(() -> {
            workers.add(Thread.currentThread());
            queue.poll();
            return queue.isEmpty();
        });
        queue.offer(1);
        burst.end();
        assertSame(Thread.currentThread(), workers.getFirst());
        assertFalse(wasServed.isDone());

        queue.offer(2);
        queue.offer(3);
        burst.end();
        assertTrue(wasServed.get());
        reader.join();
        // The reader is no longer asleep, so the queue is its own.
        queue.serve();
        assertEquals(2, workers.size());
        assertEquals(3, queue.peek());
    }

    private void sendShortBursts() {
        for (int sent = 0; sent < Burst.SHORT_BURSTS_MIN; sent++) {
            assertFalse(burst.postpone(queue));
            burst.end();
        }
    }

    private void startDozing(BooleanSupplier sharedWork) {
        reader = Thread.ofPlatform().daemon().start(() -> {
            queue.poll();
            if (sharedWork != null) {
                queue.shareWork(sharedWork);
            }
            try {
                wasServed.complete(WakingQueue.doze(FOREVER_NANOS));
            } catch (InterruptedException thrown) {
                wasServed.completeExceptionally(thrown);
            }
        });
        while (reader.getState() != Thread.State.TIMED_WAITING) {
            Thread.yield();
        }
    }

    private static WakingQueue<Integer> createQueue() {
        WakingQueue<Integer> queue = new WakingQueue<>(1024);
        new WakingQueue.Overflow<>(2);
        return queue;
    }
}
