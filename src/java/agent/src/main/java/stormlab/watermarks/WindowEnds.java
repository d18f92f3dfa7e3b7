package stormlab.watermarks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the windows that have a tuple and wait for the watermark. A window ends at a multiple of its slide, and
 * includes its end. Source: WatermarkTimeTriggerPolicy and TimeEvictionPolicy of Storm 2.8.
 */
final class WindowEnds {
    /** Must equal {@code windowEndsMax} in watermark-status.ts. */
    private static final int ENDS_MAX = 1000;

    private final long lengthMs;
    private final long slideMs;
    private final long watermarkMs;
    private final Map<Long, Long> lastByFirstEnd = new TreeMap<>();

    WindowEnds(long lengthMs, long slideMs, long watermarkMs) {
        this.lengthMs = lengthMs;
        this.slideMs = slideMs;
        this.watermarkMs = watermarkMs;
    }

    void add(long tupleMs) {
        long firstMs = (Math.floorDiv(Math.max(tupleMs - 1, watermarkMs), slideMs) + 1) * slideMs;
        lastByFirstEnd.merge(firstMs, tupleMs + lengthMs - 1, Math::max);
    }

    /** Returns the earliest window ends, in ascending order. */
    List<Long> list() {
        List<Long> ends = new ArrayList<>();
        long endMs = Long.MIN_VALUE;
        for (Map.Entry<Long, Long> range : lastByFirstEnd.entrySet()) {
            endMs = Math.max(endMs, range.getKey());
            for (; endMs <= range.getValue() && ends.size() < ENDS_MAX; endMs += slideMs) {
                ends.add(endMs);
            }
        }
        return ends;
    }
}
