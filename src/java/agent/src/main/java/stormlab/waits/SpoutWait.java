package stormlab.waits;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.storm.policy.WaitStrategyProgressive;

/**
 * A {@code topology.spout.wait.strategy} that wakes less often. Storm pauses for a millisecond after each call of
 * {@code nextTuple} without an emit. This strategy merges the pauses of an idle spout: for example, 20 calls and then
 * 20 ms. So a spout that skips one line in each call is as fast as in Storm. An ack or a fail ends a merged pause.
 */
public class SpoutWait extends WaitStrategyProgressive {
    /** A pause lasts a tenth of the idle time, and at most 25 ms, as for a spout in TypeScript. */
    private static final int IDLE_TIME_PER_PAUSE = 10;

    private static final int PAUSE_MAX_MS = 25;

    private boolean hasUserLevels;
    private int owedMs;

    @Override
    public void prepare(Map<String, Object> conf, WaitSituation situation) {
        super.prepare(conf, situation);
        hasUserLevels = WaitLevels.differ(conf, "spout", 0, 0, 1);
    }

    @Override
    public int idle(int count) throws InterruptedException {
        if (hasUserLevels) {
            return super.idle(count);
        }
        Burst.ofThread().end();
        owedMs = count == 0 ? 1 : owedMs + 1;
        if (owedMs >= count / IDLE_TIME_PER_PAUSE) {
            pause(owedMs);
            owedMs = 0;
        }
        return Math.min(count + 1, PAUSE_MAX_MS * IDLE_TIME_PER_PAUSE);
    }

    void pause(int ms) throws InterruptedException {
        if (ms == 1) {
            // A busy spout gets its acks in batches, as in Storm.
            Thread.sleep(1);
        } else {
            WakingQueue.await(TimeUnit.MILLISECONDS.toNanos(ms));
        }
    }
}
