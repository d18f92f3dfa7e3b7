package stormlab.watermarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class WindowEndsTest {
    @Test
    void includesTheEndOfAWindowAndSkipsEmptyOnes() {
        assertEquals(Arrays.asList(10L, 40L), list(new WindowEnds(10, 10, 0), 31, 10));
    }

    @Test
    void leavesOutSlidingWindowsThatTheWatermarkHasClosed() {
        assertEquals(Arrays.asList(30L, 40L, 50L), list(new WindowEnds(30, 10, 20), 5, 15, 25));
    }

    @Test
    void listsAThousandAtMost() {
        assertEquals(1000, list(new WindowEnds(86_400_000, 1, 0), 5).size());
    }

    private static List<Long> list(WindowEnds ends, long... times) {
        Arrays.stream(times).forEach(ends::add);
        return ends.list();
    }
}
