package stormlab.throughput;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.storm.tuple.MessageId;
import org.junit.jupiter.api.Test;

class AnchorsTest {
    @Test
    void behavesAsStormsHashMap() {
        Random random = new Random(1);
        for (int run = 0; run < 500; run++) {
            Map<Long, Long> expected = new HashMap<>();
            Map<Long, Long> anchors = new Anchors();
            for (int step = 0; step < 6; step++) {
                assertEquals(describe(expected), describe(anchors));
                Long root = random.nextLong(3) << 40;
                assertEquals(expected.get(root), anchors.get(root));
                assertEquals(expected.put(root, (long) step), anchors.put(root, (long) step));
            }
        }
    }

    @Test
    void aProgramGetsAHashMapThatStaysPartOfTheId() throws IllegalAccessException {
        Anchors anchors = new Anchors();
        anchors.put(1L, 2L);
        MessageId id = MessageId.makeId(anchors);
        Map<Long, Long> exposed = Anchors.expose(anchors, id);
        assertSame(HashMap.class, exposed.getClass());
        assertEquals(Map.of(1L, 2L), exposed);
        assertSame(exposed, Anchors.read(id));
    }

    private static List<Object> describe(Map<Long, Long> map) {
        return List.of(map.toString(), map.hashCode(), map.size(), List.copyOf(map.keySet()));
    }
}
