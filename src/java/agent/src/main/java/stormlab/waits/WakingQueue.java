package stormlab.waits;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.storm.shade.org.jctools.queues.MpscArrayQueue;
import org.apache.storm.shade.org.jctools.queues.MpscUnboundedArrayQueue;

/**
 * The queue inside Storm's JCQueue, which also wakes its one reader. Order and capacity are those of the superclass.
 *
 * <p>No wake-up is lost: the reader sets {@code sleeper} and then reads the producer index, while a writer advances
 * that index atomically and then reads {@code sleeper}. So at least one of them sees the other.
 */
public final class WakingQueue<E> extends MpscArrayQueue<E> {
    /** The queue that each thread reads. Storm does not pass it to a wait strategy, but each thread has only one. */
    private static final ThreadLocal<WakingQueue<?>> OF_READER = new ThreadLocal<>();

    private static final ThreadLocal<WakingQueue<?>> LAST_CREATED = new ThreadLocal<>();

    private final AtomicReference<Thread> sleeper = new AtomicReference<>();
    private boolean hasReader;
    private Overflow<?> overflow;

    public WakingQueue(int capacity) {
        super(capacity);
        LAST_CREATED.set(this);
    }

    /** Takes the tuples of other workers while the main queue is full. JCQueue creates it right after that queue. */
    public static final class Overflow<E> extends MpscUnboundedArrayQueue<E> {
        private final WakingQueue<?> main = LAST_CREATED.get();

        public Overflow(int chunkSize) {
            super(chunkSize);
            main.overflow = this;
            LAST_CREATED.remove();
        }

        @Override
        public boolean offer(E value) {
            boolean isAdded = super.offer(value);
            // When this queue grows, it writes its index without a fence. The atomic exchange in wake() provides the
            // fence.
            main.wake();
            return isAdded;
        }
    }

    @Override
    public boolean offer(E value) {
        boolean isAdded = super.offer(value);
        wakeIfSleeping();
        return isAdded;
    }

    @Override
    public int fill(Supplier<E> values, int limit) {
        int count = super.fill(values, limit);
        wakeIfSleeping();
        return count;
    }

    @Override
    public E poll() {
        if (!hasReader) {
            hasReader = true;
            OF_READER.set(this);
        }
        return super.poll();
    }

    /**
     * Blocks until the queue that this thread reads has an element, for at most this time. It may return sooner. A
     * thread that has read no such queue sleeps for a millisecond, as in Storm.
     */
    static void await(long timeoutNanos) throws InterruptedException {
        WakingQueue<?> queue = OF_READER.get();
        if (queue == null) {
            Thread.sleep(1);
            return;
        }
        queue.sleeper.set(Thread.currentThread());
        if (queue.isEmpty() && queue.overflow.isEmpty()) {
            LockSupport.parkNanos(timeoutNanos);
        }
        queue.sleeper.set(null);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void wakeIfSleeping() {
        if (sleeper.get() != null) {
            wake();
        }
    }

    private void wake() {
        LockSupport.unpark(sleeper.getAndSet(null));
    }
}
