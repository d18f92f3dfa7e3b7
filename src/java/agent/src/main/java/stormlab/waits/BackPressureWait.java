package stormlab.waits;

import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.policy.WaitStrategyProgressive;
import org.apache.storm.utils.ObjectReader;

/**
 * A {@code topology.backpressure.wait.strategy} that lets a large queue drain for a millisecond. Storm retries within
 * microseconds and finds room for a few tuples, so a sender that is held back takes processor time from its receiver.
 */
public final class BackPressureWait extends WaitStrategyProgressive {
    /** Storm's default for an executor's queue. No bolt empties it in a millisecond. */
    private static final int LARGE_QUEUE = 32_768;

    private boolean mayPause;

    @Override
    public void prepare(Map<String, Object> conf, WaitSituation situation) {
        super.prepare(conf, situation);
        // The queue that leads to other workers is small.
        mayPause = ObjectReader.getInt(conf.get(Config.TOPOLOGY_WORKERS), 1) == 1
                && ObjectReader.getInt(conf.get(Config.TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE), 0) >= LARGE_QUEUE
                && !WaitLevels.differ(conf, "backpressure", 1, 1000, 1);
    }

    @Override
    public int idle(int count) throws InterruptedException {
        if (!mayPause) {
            return super.idle(count);
        }
        Thread.sleep(1);
        return 1;
    }
}
