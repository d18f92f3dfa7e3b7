package stormlab.waits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class WakingQueueTest {
    private static final int ELEMENTS = 5000;
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final long FOREVER_NANOS = Duration.ofDays(1).toNanos();

    private final WakingQueue<Integer> queue = new WakingQueue<>(4);
    private final Queue<Integer> overflow = new WakingQueue.Overflow<>(2);

    @Test
    void anOfferWakesTheReader() {
        assertNoLostWakeUp(queue::offer);
    }

    @Test
    void aBatchWakesTheReader() {
        assertNoLostWakeUp(value -> queue.fill(() -> value, 1));
    }

    @Test
    void theOverflowWakesTheReader() {
        assertNoLostWakeUp(overflow::add);
    }

    @Test
    void anInterruptEndsTheWait() {
        assertTimeoutPreemptively(DEADLINE, () -> {
            queue.poll();
            Thread.currentThread().interrupt();
            assertThrows(InterruptedException.class, () -> WakingQueue.await(FOREVER_NANOS));
        });
    }

    /** Writes each element just as the reader goes to sleep, with no later write that could mask a lost wake-up. */
    private void assertNoLostWakeUp(IntConsumer write) {
        AtomicInteger read = new AtomicInteger();
        Thread writer = new Thread(() -> {
            for (int written = 0; written < ELEMENTS && !Thread.interrupted(); ) {
                if (read.get() == written) {
                    write.accept(written++);
                }
            }
        });
        writer.start();
        try {
            assertTimeoutPreemptively(DEADLINE, () -> {
                while (read.get() < ELEMENTS) {
                    Integer first = queue.poll();
                    Integer value = first == null ? overflow.poll() : first;
                    if (value == null) {
                        WakingQueue.await(FOREVER_NANOS);
                    } else {
                        assertEquals(read.getAndIncrement(), value.intValue());
                    }
                }
            });
        } finally {
            writer.interrupt();
        }
    }
}
