package stormlab.waits;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.storm.policy.WaitStrategyProgressive;

/** A {@code topology.bolt.wait.strategy} that blocks until a tuple arrives. Ticks arrive through the queue, too. */
public final class BoltWait extends WaitStrategyProgressive {
    /**
     * After working, a bolt first pauses without being woken, so that a busy bolt gets batches instead of a wake-up per
     * tuple.
     */
    private static final long BATCH_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

    /**
     * The maximum wait. If a bolt emits from its own thread into a full queue, the executor must retry that tuple, and
     * receives no wake-up for it.
     */
    private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private boolean hasUserLevels;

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
        if (count == 0) {
            LockSupport.parkNanos(BATCH_PAUSE_NANOS);
        } else {
            WakingQueue.await(TIMEOUT_NANOS);
        }
        return 1;
    }
}
