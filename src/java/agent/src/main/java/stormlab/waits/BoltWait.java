package stormlab.waits;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.storm.policy.WaitStrategyProgressive;

/** A {@code topology.bolt.wait.strategy} that blocks until a tuple arrives. Ticks arrive through the queue, too. */
public final class BoltWait extends WaitStrategyProgressive {
    /**
     * After working, a bolt first pauses without being woken, so that a busy bolt gets batches instead of a wake-up per
     * tuple. It skips the pause if it was woken for a whole {@link Burst}.
     */
    private static final long BATCH_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    /**
     * The maximum wait. If a bolt emits from its own thread into a full queue, the executor must retry that tuple, and
     * receives no wake-up for it.
     */
    private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Storm's own bolts, such as the acker, have no such threads. */
    private static final long SYSTEM_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A bolt dozes while its tuples arrive at least this often. A sender that blocks can delay them by as much. */
    private static final long DOZE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The senders do an acker's work, so nearly all of its wake-ups are the end of a doze. No bolt waits for it. */
    private static final long ACKER_DOZE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private boolean hasUserLevels;
    private long timeoutNanos;
    private boolean hasSteadyInput;
    private boolean needsPause = true;

    @Override
    public void prepare(Map<String, Object> conf, WaitSituation situation) {
        hasUserLevels = WaitLevels.differ(conf, "bolt", 1, 1000, 1);
        if (hasUserLevels) {
            super.prepare(conf, situation);
        }
    }

    @Override
    public int idle(int count) throws InterruptedException {
        if (hasUserLevels) {
            return super.idle(count);
        }
        Burst.ofThread().end();
        if (count == 0 && needsPause) {
            LockSupport.parkNanos(BATCH_PAUSE_NANOS);
        } else {
            awaitInput();
        }
        return 1;
    }

    private void awaitInput() throws InterruptedException {
        long startNanos = System.nanoTime();
        boolean isServed = false;
        if (hasSteadyInput) {
            isServed = WakingQueue.doze(WakingQueue.readerSharesWork() ? ACKER_DOZE_NANOS : DOZE_NANOS);
        } else {
            WakingQueue.await(findTimeoutNanos());
        }
        long waitedNanos = System.nanoTime() - startNanos;
        hasSteadyInput = isServed || waitedNanos < DOZE_NANOS;
        needsPause = !isServed || waitedNanos < BATCH_PAUSE_NANOS;
    }

    /** Only the name of the executor's thread tells a wait strategy its component. */
    private long findTimeoutNanos() {
        if (timeoutNanos == 0) {
            boolean isSystem = Thread.currentThread().getName().matches("Thread-\\d+-__(acker|system)-.*");
            timeoutNanos = isSystem ? SYSTEM_TIMEOUT_NANOS : TIMEOUT_NANOS;
        }
        return timeoutNanos;
    }
}
