package stormlab.waits;

import java.util.Iterator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.apache.storm.shade.org.jctools.queues.MpscArrayQueue;
import org.apache.storm.shade.org.jctools.queues.MpscUnboundedArrayQueue;
import org.apache.storm.tuple.AddressedTuple;
import stormlab.acks.AckBatch;

/**
 * The queue inside Storm's JCQueue, which also wakes its one reader. Order and capacity are those of the superclass.
 *
 * <p>No wake-up is lost: the reader sets {@code sleeper} and then reads the producer index, while a writer advances
 * that index atomically and then reads {@code sleeper}. So at least one of them sees the other.
 *
 * <p>The reader gets an {@link AckBatch} as its single messages, and each of them counts towards the capacity.
 */
public final class WakingQueue<E> extends MpscArrayQueue<E> {
    /** This many elements are worth a wake-up of their own. */
    static final int POSTPONED_MAX = 32;

    /** The queue that each thread reads. Storm does not pass it to a wait strategy, but each thread has only one. */
    private static final ThreadLocal<WakingQueue<?>> OF_READER = new ThreadLocal<>();

    private static final ThreadLocal<WakingQueue<?>> LAST_CREATED = new ThreadLocal<>();

    private final AtomicReference<Thread> sleeper = new AtomicReference<>();
    private volatile int awaitedCount;
    private volatile boolean isDozing;

    /** True if the latest writer has waited for the end of its burst. */
    private volatile boolean isServed;

    /** Only for a reader that shares its work. It holds this lock except while it sleeps. */
    private final ReentrantLock turn = new ReentrantLock();

    private volatile BooleanSupplier sharedWork;
    private boolean hasReader;
    private Overflow<?> overflow;

    /** By how many the messages in the queued batches outnumber those batches. */
    private final AtomicInteger packedCount = new AtomicInteger();

    /** The batch that is being read. Other threads use its two counts only for estimates. */
    private Iterator<E> unpacking;

    private int unreadCount;
    private long unpackedCount;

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
            if (AckBatch.countMessages(value) > 1) {
                unpack(value).forEachRemaining(super::offer);
            } else {
                super.offer(value);
            }
            // When this queue grows, it writes its index without a fence. The atomic exchange in wake() provides the
            // fence.
            main.wake();
            return true;
        }
    }

    @Override
    public boolean offer(E value) {
        if (packedCount.get() > 0 && size() >= capacity()) {
            return false;
        }
        boolean isAdded = super.offer(value);
        int further = isAdded ? AckBatch.countMessages(value) - 1 : 0;
        if (further > 0) {
            packedCount.addAndGet(further);
        }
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
        if (unreadCount > 0) {
            unreadCount--;
            unpackedCount++;
            return unpacking.next();
        }
        E value = super.poll();
        int further = AckBatch.countMessages(value) - 1;
        if (further == 0) {
            return value;
        }
        packedCount.addAndGet(-further);
        unreadCount = further;
        unpacking = unpack(value);
        return unpacking.next();
    }

    @Override
    public int size() {
        // The reader may take a batch just before its writer has counted it.
        return super.size() + Math.max(0, packedCount.get()) + unreadCount;
    }

    @Override
    public boolean isEmpty() {
        return unreadCount == 0 && super.isEmpty();
    }

    /** The search for stuck calls takes this for the reader's progress. */
    @Override
    public long currentConsumerIndex() {
        return super.currentConsumerIndex() + unpackedCount;
    }

    /**
     * Lets writers run {@code work} at the end of a {@link Burst} instead of waking the reader, whose thread must call
     * this. The work reads this queue, must not block, and returns false if it has left something to the reader.
     */
    public void shareWork(BooleanSupplier work) {
        if (sharedWork == null) {
            turn.lock();
            sharedWork = work;
        }
    }

    /**
     * Blocks until the queue that this thread reads has an element, for at most this time. It may return sooner. A
     * thread that has read no such queue sleeps for a millisecond, as in Storm.
     */
    static void await(long timeoutNanos) throws InterruptedException {
        await(timeoutNanos, 1);
    }

    /** The same, but waits for {@code count} elements, or until the queue is half full. */
    static void await(long timeoutNanos, int count) throws InterruptedException {
        sleep(timeoutNanos, count, false);
    }

    /** A short wait, during which writers may postpone the wake-up. Returns true if the latest writer has done so. */
    static boolean doze(long timeoutNanos) throws InterruptedException {
        return sleep(timeoutNanos, 1, true);
    }

    /** Returns true if this thread has called {@link #shareWork}. */
    static boolean readerSharesWork() {
        WakingQueue<?> queue = OF_READER.get();
        return queue != null && queue.sharesWork();
    }

    boolean sharesWork() {
        return sharedWork != null;
    }

    /** Makes up for a postponed wake-up. */
    void serve() {
        isServed = true;
        if (!sharesWork() || !trySharedWork()) {
            wake();
        }
    }

    void wake() {
        LockSupport.unpark(sleeper.getAndSet(null));
    }

    private static boolean sleep(long timeoutNanos, int count, boolean isDoze) throws InterruptedException {
        WakingQueue<?> queue = OF_READER.get();
        if (queue == null) {
            Thread.sleep(1);
            return false;
        }
        queue.awaitedCount = Math.max(1, Math.min(count, queue.capacity() / 2));
        queue.isDozing = isDoze;
        queue.isServed = false;
        queue.sleeper.set(Thread.currentThread());
        if (queue.size() < queue.awaitedCount && queue.overflow.isEmpty()) {
            queue.park(timeoutNanos);
        }
        queue.sleeper.set(null);
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return queue.isServed;
    }

    private void park(long timeoutNanos) {
        if (sharesWork()) {
            turn.unlock();
        }
        LockSupport.parkNanos(timeoutNanos);
        if (sharesWork()) {
            turn.lock();
        }
    }

    private boolean trySharedWork() {
        if (!turn.tryLock()) {
            return false;
        }
        try {
            return sharedWork.getAsBoolean();
        } finally {
            turn.unlock();
        }
    }

    @SuppressWarnings("unchecked")
    private static <E> Iterator<E> unpack(E batch) {
        return (Iterator<E>) AckBatch.unpack((AddressedTuple) batch);
    }

    private void wakeIfSleeping() {
        if (sleeper.get() != null && (awaitedCount == 1 || size() >= awaitedCount) && !postponeWake()) {
            isServed = false;
            wake();
        }
    }

    private boolean postponeWake() {
        return isDozing
                && size() < Math.min(POSTPONED_MAX, capacity() / 2)
                && Burst.ofThread().postpone(this);
    }
}
