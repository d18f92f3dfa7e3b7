package stormlab.evidence;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import stormlab.channel.Json;

/** Finds the late tuples of one windowed task that were in order within their partition, and what overtook them. */
final class OrderWatch {
    /** The number of records for which a partition's order is remembered. Older late tuples are not judged. */
    private static final int RECORDS_MAX = 200_000;

    /** By Storm's watermark generator. */
    static final Map<Object, OrderWatch> ALL = new ConcurrentHashMap<>();

    private final long lagMs;

    /** By partition and record number: the timestamps that are later than those of all earlier records. */
    private final Map<String, TreeMap<Long, Long>> peaks = new HashMap<>();

    /** By input stream: the latest timestamp, and its partition. */
    private final Map<Object, Long> latestMs = new HashMap<>();

    private final Map<Object, String> leaders = new HashMap<>();
    private long count;
    private long behindMs;
    private String partition;
    private String leader;

    OrderWatch(long lagMs) {
        this.lagMs = lagMs;
    }

    synchronized void add(Object stream, String from, long number, long atMs, boolean isLate) {
        TreeMap<Long, Long> own = peaks.computeIfAbsent(from, key -> new TreeMap<>());
        Map.Entry<Long, Long> earlier = own.floorEntry(number);
        boolean isInOrder = earlier == null ? own.size() < RECORDS_MAX : earlier.getValue() <= atMs + lagMs;
        if (isLate && isInOrder && leaders.containsKey(stream)) {
            count++;
            if (latestMs.get(stream) - atMs > behindMs) {
                behindMs = latestMs.get(stream) - atMs;
                partition = from;
                leader = leaders.get(stream);
            }
        }
        if (atMs > latestMs.getOrDefault(stream, Long.MIN_VALUE)) {
            latestMs.put(stream, atMs);
            leaders.put(stream, from);
        }
        if (earlier == null || atMs > earlier.getValue()) {
            addPeak(own, number, atMs);
        }
    }

    /** Returns the {@code OvertakenTuples} of task-evidence.ts, or null if there are none. */
    synchronized Map<String, Object> describe() {
        return partition == null
                ? null
                : Json.object("count", count, "behindMs", (double) behindMs, "partition", partition, "leader", leader);
    }

    private static void addPeak(TreeMap<Long, Long> own, long number, long atMs) {
        own.put(number, atMs);
        Map.Entry<Long, Long> next = own.higherEntry(number);
        for (; next != null && next.getValue() <= atMs; next = own.higherEntry(number)) {
            own.remove(next.getKey());
        }
        if (own.size() > RECORDS_MAX) {
            own.pollFirstEntry();
        }
    }
}
