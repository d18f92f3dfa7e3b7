package stormlab.throughput;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.apache.storm.daemon.Task;
import org.apache.storm.generated.GlobalStreamId;
import org.apache.storm.stats.BoltExecutorStats;
import org.junit.jupiter.api.Test;

class CapacityTest {
    @Test
    void countsEveryTupleButRenewsTheGaugeThreeTimesASecond() {
        List<Long> renewals = new ArrayList<>();
        BoltExecutorStats stats = new BoltExecutorStats(20, 20) {
            @Override
            public void boltExecuteTuple(String component, String stream, long latencyMs, long secs, Task first) {
                renewals.add(secs);
            }
        };
        for (int sample = 0; sample < 20; sample++) {
            Capacity.record(stats, "split", "words", 4, sample / 10, null);
        }
        assertEquals(List.of(0L, 0L, 0L, 1L, 1L, 1L), renewals);
        var bolt = stats.renderStats().get_specific().get_bolt();
        var stream = new GlobalStreamId("split", "words");
        assertEquals(14 * 20, bolt.get_executed().get(":all-time").get(stream));
        assertEquals(4, bolt.get_execute_ms_avg().get(":all-time").get(stream));
    }
}
