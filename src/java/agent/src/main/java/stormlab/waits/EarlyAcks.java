package stormlab.waits;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.storm.Config;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.windowing.WindowLifecycleListener;

/**
 * Acks a tumbling window's tuples as soon as the bolt has processed it. Storm waits for the next window, so a worker
 * that is replaced in between would process the finished one again.
 */
final class EarlyAcks implements WindowLifecycleListener<Tuple> {
    private final WindowLifecycleListener<Tuple> listener;
    private final Set<Tuple> acked = Collections.newSetFromMap(new IdentityHashMap<>());

    EarlyAcks(WindowLifecycleListener<Tuple> listener) {
        this.listener = listener;
    }

    /** Returns true for a tumbling window on a cluster. */
    static boolean applies(Map<String, Object> conf) {
        return !"local".equals(conf.get(Config.STORM_CLUSTER_MODE))
                && (isSame(
                                conf,
                                Config.TOPOLOGY_BOLTS_WINDOW_LENGTH_COUNT,
                                Config.TOPOLOGY_BOLTS_SLIDING_INTERVAL_COUNT)
                        || isSame(
                                conf,
                                Config.TOPOLOGY_BOLTS_WINDOW_LENGTH_DURATION_MS,
                                Config.TOPOLOGY_BOLTS_SLIDING_INTERVAL_DURATION_MS));
    }

    @Override
    public void onActivation(List<Tuple> tuples, List<Tuple> added, List<Tuple> expired, Long endMs) {
        listener.onActivation(tuples, added, expired, endMs);
        listener.onExpiry(select(tuples, true));
    }

    @Override
    public void onExpiry(List<Tuple> tuples) {
        listener.onExpiry(select(tuples, false));
    }

    /** Returns the tuples that have not been acked yet, and remembers those that the window still holds. */
    private synchronized List<Tuple> select(List<Tuple> tuples, boolean areHeld) {
        List<Tuple> unacked = new ArrayList<>();
        for (Tuple tuple : tuples) {
            if (areHeld ? acked.add(tuple) : !acked.remove(tuple)) {
                unacked.add(tuple);
            }
        }
        return unacked;
    }

    private static boolean isSame(Map<String, Object> conf, String lengthKey, String slideKey) {
        return conf.get(lengthKey) != null && conf.get(lengthKey).equals(conf.get(slideKey));
    }
}
