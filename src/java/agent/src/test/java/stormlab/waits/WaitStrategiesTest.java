package stormlab.waits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.policy.IWaitStrategy;
import org.apache.storm.policy.IWaitStrategy.WaitSituation;
import org.apache.storm.utils.Utils;
import org.junit.jupiter.api.Test;

class WaitStrategiesTest {
    private final Map<String, Object> conf = Utils.readDefaultConfig();
    private final List<Integer> pauses = new ArrayList<>();
    private final SpoutWait spout = new SpoutWait() {
        @Override
        void pause(int ms) {
            pauses.add(ms);
        }
    };

    @Test
    void anIdleSpoutPausesAsLongAsInStormButLessOften() throws InterruptedException {
        idle(spout, WaitSituation.SPOUT_WAIT, 10_000);
        assertEquals(10_000, pauses.stream().mapToInt(ms -> ms).sum(), 25);
        assertEquals(25, Collections.max(pauses).intValue());
        assertTrue(pauses.size() < 500);

        pauses.clear();
        idle(spout, WaitSituation.SPOUT_WAIT, 10);
        assertEquals(Collections.nCopies(10, 1), pauses, "after an emit");
    }

    @Test
    void aSpoutFollowsTheLevelsOfTheUser() throws InterruptedException {
        conf.put(Config.TOPOLOGY_SPOUT_WAIT_PROGRESSIVE_LEVEL1_COUNT, 3L);
        assertEquals(3, idle(spout, WaitSituation.SPOUT_WAIT, 4));
        assertTrue(pauses.isEmpty());
    }

    @Test
    void aBoltFollowsTheLevelsOfTheUser() throws InterruptedException {
        assertEquals(1, idle(new BoltWait(), WaitSituation.BOLT_WAIT, 4));
        conf.put(Config.TOPOLOGY_BOLT_WAIT_PROGRESSIVE_LEVEL2_COUNT, 2L);
        assertEquals(3, idle(new BoltWait(), WaitSituation.BOLT_WAIT, 4));
    }

    @Test
    void aSenderPausesOnlyAtLargeQueuesWithDefaultLevels() throws InterruptedException {
        assertEquals(1, idle(new BackPressureWait(), WaitSituation.BACK_PRESSURE_WAIT, 4));
        for (String key : List.of(
                Config.TOPOLOGY_WORKERS,
                Config.TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE,
                Config.TOPOLOGY_BACKPRESSURE_WAIT_PROGRESSIVE_LEVEL2_COUNT)) {
            Object usual = conf.put(key, 16L);
            assertEquals(4, idle(new BackPressureWait(), WaitSituation.BACK_PRESSURE_WAIT, 4), key);
            conf.put(key, usual);
        }
    }

    /** Returns the strategy's counter, which Storm's own strategy caps at the sum of its levels. */
    private int idle(IWaitStrategy strategy, WaitSituation situation, int calls) throws InterruptedException {
        strategy.prepare(conf, situation);
        int count = 0;
        for (int call = 0; call < calls; call++) {
            count = strategy.idle(count);
        }
        return count;
    }
}
